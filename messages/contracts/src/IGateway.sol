// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IACL} from "./IACL.sol";
import {IKMSRegistry} from "./IKMSRegistry.sol";
import {Callback, Options, Outcome, Request, Settlement, State, Status} from "./Messages.sol";

/// @title IGateway
/// @notice Registers ciphertexts, accepts decryption requests and settles them.
interface IGateway is IACL {
    /*//////////////////////////////////////////////////////////////
                                 EVENTS
    //////////////////////////////////////////////////////////////*/

    event CiphertextRegistered(
        bytes32 indexed handle,
        address indexed app,
        address indexed owner,
        bytes32 inputId,
        bytes32 salt,
        bytes32 keyId,
        bytes ciphertext
    );
    event DecryptionRequested(
        uint256 indexed requestId,
        address indexed app,
        bytes32 indexed keyId,
        bytes32 requestDigest,
        bytes32[] handles,
        uint64[] registeredAt,
        bytes4 selector,
        Options options,
        uint256 fee
    );
    event DecryptionFulfilled(
        uint256 indexed requestId,
        bytes32 requestDigest,
        bytes32 outcomesDigest,
        Status reason,
        bool callbackSucceeded
    );
    event DecryptionRejected(
        uint256 indexed requestId,
        bytes32 requestDigest,
        bytes32 outcomesDigest,
        Status reason,
        bool callbackSucceeded
    );
    event DecryptionExpired(uint256 indexed requestId, bytes32 requestDigest);
    event SettlementSkipped(uint256 indexed requestId, State state);
    event CallbackRetried(uint256 indexed requestId);
    event FeeBumped(uint256 indexed requestId, uint256 fee);
    event Withdrawn(address indexed account, uint256 amount);
    event FeesWithdrawn(bytes32 indexed keyId, address indexed treasury, uint256 amount);

    /*//////////////////////////////////////////////////////////////
                                 ERRORS
    //////////////////////////////////////////////////////////////*/

    /// @notice The ciphertext is not one that `encryptFor` makes.
    error GatewayMalformedCiphertext();
    /// @notice The app has registered a ciphertext of this owner and salt. Encrypt again: each has a new salt.
    error GatewayAlreadyRegistered(bytes32 inputId);
    /// @notice The app has drawn a number with this owner and salt in this block. Take another salt for each draw.
    error GatewayAlreadyDrawn(bytes32 handle);
    /// @notice Nobody has registered a ciphertext with this handle.
    error GatewayUnknownHandle(bytes32 handle);
    /// @notice The account may not use this handle. Its app grants access with `allow`.
    error GatewayAclDenied(bytes32 handle, address account);
    /// @notice A request has 1 to 16 handles.
    error GatewayHandleCount(uint256 count);
    /// @notice The plaintexts of a request would be too long together. Split it.
    error GatewayTooLarge(uint256 plaintextBytes);
    /// @notice The handle belongs to another key than the first one. Request those of each key together.
    error GatewayMixedKeys(bytes32 handle);
    /// @notice The request has neither of the two kinds of proof.
    error GatewayProofMissing();
    /// @notice The callback may not have so much gas.
    error GatewayCallbackGasInvalid(uint256 limit);
    /// @notice The request would be open for too short or too long.
    error GatewayLifetimeInvalid(uint256 lifetime, uint256 least, uint256 most);
    /// @notice `refundTo`, which gets the fee back if there is no result, is zero.
    error GatewayRefundAddressMissing();
    /// @notice The request needs a higher fee: send what `estimateFee` returns.
    error GatewayUnderpriced(uint256 paid, uint256 needed);
    /// @notice The request has its outcome, or does not exist.
    error GatewayNotPending(uint256 requestId, State state);
    /// @notice The arguments are not those of the request. Its event has them.
    error GatewayRequestMismatch(uint256 requestId);
    /// @notice The request has expired. Its fee can be withdrawn.
    error GatewayTooLate(uint256 requestId);
    /// @notice The request can still be settled. It can be expired from the given time on.
    error GatewayTooEarly(uint256 requestId, uint256 notBefore);
    /// @notice The plaintext is not what was encrypted.
    error GatewayOpeningInvalid(bytes32 handle);
    /// @notice The outcome of this handle has a form that no result has.
    error GatewayOutcomeInvalid(bytes32 handle);
    /// @notice The signature is not that of the threshold of parties.
    error GatewayAttestationInvalid(uint256 requestId);
    /// @notice The transaction has too little gas for the callback. Send more.
    error GatewayCallbackGasMissing(uint256 available, uint256 needed);
    /// @notice The callback of this request has not failed.
    error GatewayNothingToRetry(uint256 requestId);
    /// @notice The callback reverted again. Call it from the gateway in a simulation to see why.
    error GatewayCallbackFailed(uint256 requestId);
    /// @notice The account has no coins here.
    error GatewayNothingToWithdraw(address account);
    /// @notice The account refuses coins. Choose another one.
    error GatewayTransferFailed(address account);
    /// @notice The registry belongs to another gateway.
    error GatewayRegistryMismatch(address registry);

    /*//////////////////////////////////////////////////////////////
                               CIPHERTEXTS
    //////////////////////////////////////////////////////////////*/

    /// @notice Registers a ciphertext; msg.sender becomes its app and must have authenticated `owner`.
    /// @param owner the user that the ciphertext's identity names
    /// @param salt 32 fresh random bytes, one per encryption
    /// @param keyId an active key of the registry
    /// @param ciphertext header, c1, c2, c3: 136 to 1160 bytes
    /// @return handle id of the ciphertext
    function register(address owner, bytes32 salt, bytes32 keyId, bytes calldata ciphertext)
        external
        returns (bytes32 handle);

    /// @notice Registers 32 random bytes, as a secret without a ciphertext; msg.sender becomes its app. A request publishes
    /// the number, and `allowRead` shows it to one account. Close whatever it decides in an earlier block.
    /// @param owner the account that may ask who has read the number
    /// @param salt any value that the app uses for one draw only
    /// @param keyId an active key of the registry
    /// @return handle id of the number. Keep it: each further draw is another number.
    function draw(address owner, bytes32 salt, bytes32 keyId) external returns (bytes32 handle);

    /// @notice The identity to encrypt to. It can be computed before anything is on chain.
    function inputIdOf(address app, address owner, bytes32 salt) external view returns (bytes32);

    /// @notice The handle registered under an identity, or zero.
    function handleOf(bytes32 inputId) external view returns (bytes32);

    /// @notice What the gateway stores for a handle; app is zero if the handle is unknown.
    function infoOf(bytes32 handle)
        external
        view
        returns (address app, bytes32 keyId, uint64 registeredAt, uint256 plaintextBytes);

    /*//////////////////////////////////////////////////////////////
                                REQUESTS
    //////////////////////////////////////////////////////////////*/

    /// @notice Requests the plaintexts of 1 to 16 handles of one key, together at most 8 KB. Credits options.refundTo
    /// with what msg.value exceeds the fee.
    /// @param handles msg.sender may use each, unless anyone may request its decryption
    /// @param selector function of msg.sender (uint256 requestId, bytes32[] handles, Status[] statuses, bytes[]
    /// plaintexts), or zero for no callback
    /// @return requestId sequential from 1
    function requestDecryption(bytes32[] calldata handles, bytes4 selector, Options calldata options)
        external
        payable
        returns (uint256 requestId);

    /// @notice The fee in wei that `requestDecryption` requires for these arguments now.
    function estimateFee(bytes32[] calldata handles, Options calldata options) external view returns (uint256);

    /// @notice Adds msg.value to the fee of a pending request that is reported as UNDERPRICED, since gas costs more
    /// than the key's fee rate. Nothing of it is credited unless the request expires.
    function bumpFee(uint256 requestId) external payable;

    /// @notice The state of a request. Once it is settled, `reason` is OPENED if every handle was opened, otherwise
    /// the status of the first one that was not. The events show the same value.
    function statusOf(uint256 requestId)
        external
        view
        returns (State state, Status reason, Callback callback, uint64 deadline, uint256 fee);

    /// @notice Ends a request that was not settled by deadline + grace and credits its fee to refundTo.
    function expire(uint256 requestId, Request calldata request, bytes32[] calldata handles) external;

    /// @notice The number of requests so far, which is also the id of the last one.
    function requestCount() external view returns (uint256);

    /*//////////////////////////////////////////////////////////////
                               SETTLEMENT
    //////////////////////////////////////////////////////////////*/

    /// @notice Verifies the proofs of one request, then calls the app. Anyone may call it.
    /// @param attestation a G1 point as EIP-2537 encodes it (128 bytes), or empty if none is needed
    function settle(
        uint256 requestId,
        Request calldata request,
        Outcome[] calldata outcomes,
        bytes calldata attestation
    ) external;

    /// @notice Settles several requests. Skips those that are no longer pending or were replaced in a reorg, expires
    /// those whose deadline + grace is over (only their handles are checked then), and reverts on a false proof.
    function settleMany(Settlement[] calldata settlements) external;

    /// @notice Repeats a failed callback with all gas that the caller sends, at least callbackGasLimit. Reverts if it
    /// fails again, and can succeed once. The arguments are those of the callback.
    function retryCallback(
        uint256 requestId,
        Request calldata request,
        bytes32[] calldata handles,
        Status[] calldata statuses,
        bytes[] calldata plaintexts
    ) external;

    /// @notice Whether an outcome is a correct opening of its handle under `keyId`, for dApps that fetch results
    /// themselves.
    function verifyOpening(bytes32 keyId, Outcome calldata outcome) external view returns (bool);

    /// @notice The message that the quorum signs for these outcomes.
    function attestationId(uint256 requestId, bytes32 requestDigest, bytes32 keyId, bytes32 outcomesDigest)
        external
        view
        returns (bytes32);

    /*//////////////////////////////////////////////////////////////
                                  MONEY
    //////////////////////////////////////////////////////////////*/

    /// @notice Wei that `account` may withdraw.
    function creditOf(address account) external view returns (uint256);

    /// @notice Fees in wei that a key has earned and its treasury has not withdrawn.
    function feesOf(bytes32 keyId) external view returns (uint256);

    /// @notice Sends msg.sender its credit.
    function withdraw() external;

    /// @notice Sends a key's fees to its treasury. Anyone may call it.
    function withdrawFees(bytes32 keyId) external;

    /// @notice What this deployment can do: 2 has random numbers and rules (IReadRule). Version 1 lacks this function.
    function version() external pure returns (uint256);

    /// @notice The registry of keys.
    function registry() external view returns (IKMSRegistry);

    /// @notice Seconds after the deadline during which a settlement is still accepted.
    function grace() external view returns (uint64);

    /// @notice Seconds between a request and its deadline at least. The parties serve final requests only, so a
    /// request that ends before it is final could only expire.
    function minLifetime() external view returns (uint64);
}
