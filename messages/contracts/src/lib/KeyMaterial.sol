// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {KeyConfig} from "../IKMSRegistry.sol";
import {BLS} from "./BLS.sol";
import {DataContract} from "./DataContract.sol";
import {Numbers} from "./Numbers.sol";

/// @title KeyMaterial
/// @notice What never changes of a key, as the code of a contract: the keys of attestations and of numbers and the master
/// key, each compressed (96 bytes) and as a point (256), then ceremony (32) and proposer (20).
library KeyMaterial {
    /// @notice Offsets of the keys.
    uint256 internal constant ATTEST = 0;
    uint256 internal constant NUMBERS = 352;
    uint256 internal constant MASTER = 704;

    uint256 private constant ORIGIN = 1056;

    /// @notice Derives the gateway's keys from the master key and stores all. Reverts unless that is a point of the group.
    function write(KeyConfig calldata config, address gateway) internal returns (address material) {
        bytes memory point = config.mpkPoint;
        return DataContract.write(
            bytes.concat(
                _derive(point, gateway, "kmsgateway/attest/v1"),
                _derive(point, gateway, Numbers.CONTEXT),
                config.mpk,
                point,
                config.ceremony,
                bytes20(config.proposer)
            )
        );
    }

    /// @notice The compressed key at an offset, and its point; empty if `material` is zero.
    function keyAt(address material, uint256 offset)
        internal
        view
        returns (bytes memory key, bytes memory point)
    {
        if (material == address(0)) return (key, point);
        key = DataContract.read(material, offset, BLS.G2_COMPRESSED);
        point = DataContract.read(material, offset + BLS.G2_COMPRESSED, 256);
    }

    /// @notice The ceremony that made the key, and the account that proposed it.
    function originOf(address material) internal view returns (bytes32 ceremony, address proposer) {
        ceremony = bytes32(DataContract.read(material, ORIGIN, 32));
        proposer = address(bytes20(DataContract.read(material, ORIGIN + 32, 20)));
    }

    function _derive(bytes memory master, address gateway, bytes memory context)
        private
        view
        returns (bytes memory)
    {
        bytes memory point = BLS.derive(master, abi.encodePacked(block.chainid, gateway), context);
        return bytes.concat(BLS.compressed(point), point);
    }
}
