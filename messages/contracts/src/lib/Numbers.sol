// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {BLS} from "./BLS.sol";
import {Digests} from "./Digests.sol";

/// @title Numbers
/// @notice Random numbers. An identity has exactly one valid signature of the quorum, and the number is its hash.
library Numbers {
    /// @notice Bytes of a number.
    uint256 internal constant SIZE = 32;

    /// @notice The context from which the key of a gateway's numbers is derived.
    bytes internal constant CONTEXT = "kmsgateway/random/v1";

    bytes32 private constant TAG = keccak256("kmsgateway/number/v1");

    /// @dev The pads of HMAC (RFC 2104).
    bytes32 private constant INNER = 0x3636363636363636363636363636363636363636363636363636363636363636;
    bytes32 private constant OUTER = 0x5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c;

    /// @notice The names of the number that msg.sender draws from this gateway in this block.
    /// @return mixed the salt with the key and the previous block, so that another history has another number
    /// @return id what the quorum signs. No secret has this identity, so a registration cannot obstruct a draw.
    /// @return handle as that of a ciphertext whose hashes are zero
    function names(address owner, bytes32 salt, bytes32 keyId)
        internal
        view
        returns (bytes32 mixed, bytes32 id, bytes32 handle)
    {
        mixed = keccak256(abi.encode(salt, keyId, blockhash(block.number - 1)));
        id = keccak256(abi.encode(TAG, Digests.inputId(address(this), msg.sender, owner, mixed)));
        handle = Digests.handle(id, keyId, 0, 0, 0);
    }

    /// @notice The number of a valid signature, as VrfOutput of the npm package vetkeys computes it: HKDF-SHA256 (RFC 5869)
    /// of signature, key and identity, each after its length.
    /// @param signature EIP-2537 G1, 128 bytes
    /// @param key compressed G2, 96 bytes
    function hash(bytes memory signature, bytes memory key, bytes32 id) internal pure returns (bytes32) {
        bytes memory input =
            abi.encodePacked(uint64(48), BLS.compressedG1(signature), uint64(96), key, uint64(32), id);
        return _hmac(_hmac(0, input), "ic-vetkd-bls12-381-g2-vrf\x01");
    }

    /// @dev HMAC-SHA256 with a key of 32 bytes.
    function _hmac(bytes32 key, bytes memory message) private pure returns (bytes32) {
        bytes32 inner = sha256(abi.encodePacked(key ^ INNER, INNER, message));
        return sha256(abi.encodePacked(key ^ OUTER, OUTER, inner));
    }
}
