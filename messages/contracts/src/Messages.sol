// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

/// @notice The proof that a settlement must carry. There is no default: NONE is refused. OPENING: the chain
/// recomputes the ciphertext from the plaintext. QUORUM: additionally one signature of the key's quorum over all
/// outcomes, which proves that the quorum released them.
enum Proof {
    NONE,
    OPENING,
    QUORUM
}

/// @notice The outcome of one handle. MALFORMED: the ciphertext does not open under the right key. POLICY: the quorum
/// refuses to open it. Both need the quorum's attestation, whatever `Proof` the request asked for.
enum Status {
    NONE,
    OPENED,
    MALFORMED,
    POLICY
}

/// @notice The state of a request. REJECTED: settled, and no handle was opened.
enum State {
    NONE,
    PENDING,
    FULFILLED,
    REJECTED,
    EXPIRED
}

/// @notice The state of the callback. FAILED: it can be repeated with `retryCallback`. SKIPPED: the request named no
/// selector. RETRIED: it failed at first and succeeded since.
enum Callback {
    NONE,
    SUCCEEDED,
    FAILED,
    SKIPPED,
    RETRIED
}

/// @notice Options of a request, part of its digest.
/// @param proof the proof that a settlement must carry
/// @param callbackGasLimit gas that the callback is guaranteed to receive
/// @param deadline unix seconds; once the gateway's grace period after it is over, anyone may expire the request
/// @param refundTo account that may withdraw what was overpaid, and the fee of an expired request
struct Options {
    Proof proof;
    uint32 callbackGasLimit;
    uint64 deadline;
    address refundTo;
}

/// @notice The request as the event DecryptionRequested shows it. The settling account repeats it, and the gateway
/// checks it against the stored digest. (The handles come with the outcomes, in request order; they bind keyId.)
struct Request {
    address app;
    bytes32 keyId;
    bytes4 selector;
    Options options;
}

/// @notice The outcome of one handle, with its proof if it was opened.
/// @param handle the handle, in request order
/// @param status OPENED, MALFORMED or POLICY; for the last two all other fields are empty
/// @param inputId the identity that the ciphertext was made for
/// @param seed the encryption's seed, exactly 32 bytes
/// @param plaintext the message
/// @param c1 the ciphertext's first part, 96 bytes, compressed G2
/// @param restHash keccak256(c2 || c3). For a random number it is zero, as the seed is, and c1 is the quorum's signature
/// on inputId: x and y, 48 bytes each
struct Outcome {
    bytes32 handle;
    Status status;
    bytes32 inputId;
    bytes32 seed;
    bytes plaintext;
    bytes c1;
    bytes32 restHash;
}

/// @notice One entry of a batch.
struct Settlement {
    uint256 requestId;
    Request request;
    Outcome[] outcomes;
    bytes attestation;
}

/// @notice The signed part of an outcome; the outcomes digest is keccak256(abi.encode(Verdict[])).
struct Verdict {
    bytes32 handle;
    Status status;
    bytes32 plaintextHash;
}
