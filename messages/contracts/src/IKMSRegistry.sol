// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IAccessPolicy} from "./IAccessPolicy.sol";

/// @notice The state of a key. STAGED: announced, not usable yet. RETIRED: no new registrations; registered
/// ciphertexts can still be requested, and are opened while the parties hold their shares.
enum KeyStatus {
    NONE,
    STAGED,
    ACTIVE,
    RETIRED
}

/// @notice A key as governance announces it.
/// @param keyId permanent id of the key
/// @param mpk master public key, compressed G2, 96 bytes
/// @param mpkPoint the same point as EIP-2537 encodes it, 256 bytes
/// @param ceremony the ceremony in the key log that made the key; zero for a dealer's key (development)
/// @param proposer the account that proposed the ceremony; zero for a dealer's key
/// @param result the ceremony's result; zero for a dealer's key
/// @param certificate the master key's signature on `result`, EIP-2537 G1, 128 bytes
/// @param treasury account that receives the key's fees
/// @param feeRate wei per unit of gas that a request is charged for
struct KeyConfig {
    bytes32 keyId;
    bytes mpk;
    bytes mpkPoint;
    bytes32 ceremony;
    address proposer;
    bytes32 result;
    bytes certificate;
    address treasury;
    uint128 feeRate;
}

/// @notice A key as the registry stores it.
/// @param index the key's number from 1; gateways store it instead of the 32-byte id
/// @param activatableAt unix seconds from which governance may activate it
/// @param ceremony the ceremony in the key log that made the key; zero for a dealer's key
/// @param proposer the account that proposed the ceremony
/// @param mpk master public key, compressed, 96 bytes
/// @param mpkPoint the same in EIP-2537 form, 256 bytes
/// @param attestKey derived key of the gateway's attestations, compressed, 96 bytes
/// @param attestPoint the same in EIP-2537 form, 256 bytes
struct Key {
    bytes32 keyId;
    uint32 index;
    KeyStatus status;
    uint64 activatableAt;
    address treasury;
    uint128 feeRate;
    bytes32 ceremony;
    address proposer;
    bytes mpk;
    bytes mpkPoint;
    bytes attestKey;
    bytes attestPoint;
}

/// @notice A signature of a key's quorum on an id, as `verifyQuorum` takes it.
struct Attestation {
    bytes32 keyId;
    bytes32 id;
    bytes signature;
}

/// @title IKMSRegistry
/// @notice Keys and the verification of their quorum signatures. Which parties hold a key's shares changes without the
/// registry: the key log shows it.
interface IKMSRegistry is IAccessPolicy {
    event KeyStaged(
        bytes32 indexed keyId,
        bytes32 indexed ceremony,
        address proposer,
        bytes32 result,
        bytes mpk,
        uint64 activatableAt
    );
    event KeyActivated(bytes32 indexed keyId);
    event KeyRetired(bytes32 indexed keyId);
    event PairingGasChanged(uint64 pairingGas);
    event FeeChanged(bytes32 indexed keyId, address treasury, uint128 feeRate);

    /// @notice The key can be activated from the given time on.
    error GatewayKeyTooEarly(uint256 activatableAt);
    /// @notice The registry has this key.
    error GatewayKeyExists(bytes32 keyId);
    /// @notice The key's status forbids this: 0 unknown, 1 staged, 2 active, 3 retired.
    error GatewayKeyStatus(bytes32 keyId, KeyStatus status);
    /// @notice The key has a wrong form, or its points do not belong together.
    error GatewayKeyInvalid();
    /// @notice The key's parties have not signed this result of their ceremony.
    error GatewayCertificateInvalid(bytes32 result);
    /// @notice Checks of signatures would run out of gas.
    error GatewayPairingGasTooLow(uint256 pairingGas);

    /// @notice The contract in which parties make and refresh the keys.
    function keyLog() external view returns (address);

    /// @notice The key's index; reverts unless it is active.
    function activeIndexOf(bytes32 keyId) external view returns (uint32);

    /// @notice The key's index from 1, or zero where it is unknown.
    function indexOf(bytes32 keyId) external view returns (uint32);

    /// @notice The id behind an index, or zero.
    function keyIdAt(uint32 index) external view returns (bytes32);

    /// @notice The key's id and its price, wei per gas, for a gateway that stored the index.
    function priceAt(uint32 index) external view returns (bytes32 keyId, uint128 feeRate);

    /// @notice The account that receives the key's fees.
    function treasuryOf(bytes32 keyId) external view returns (address);

    /// @notice Everything stored for a key; an unknown key has status NONE.
    function keyOf(bytes32 keyId) external view returns (Key memory);

    /// @notice All keys ever staged, in order of their index.
    function keys() external view returns (Key[] memory);

    /// @notice Whether `attestation` (EIP-2537 G1, 128 bytes) is the quorum's signature on `id` under
    /// the key's attestation key. False also where less than `pairingGas` could be forwarded.
    function verifyQuorum(bytes32 keyId, bytes32 id, bytes calldata attestation) external view returns (bool);

    /// @notice Whether `number` is the random number of `id`: the hash of `signature` (G1, x and y of 48 bytes each), which
    /// is the quorum's. False also where less than `pairingGas` could be forwarded.
    function verifyNumber(bytes32 keyId, bytes32 id, bytes calldata signature, bytes32 number)
        external
        view
        returns (bool);

    /// @notice The index of the first attestation that verifyQuorum would refuse, or their number. If all are correct,
    /// this costs one pairing a key instead of two a signature; entries of one key should be neighbours.
    function firstInvalid(Attestation[] calldata attestations) external view returns (uint256);
}
