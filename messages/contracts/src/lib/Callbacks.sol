// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IGateway} from "../IGateway.sol";

/// @title Callbacks
/// @notice Calls a dApp. The settling account cannot starve the callback of gas, and the callback cannot make the
/// settlement fail.
library Callbacks {
    /// @notice Gas reserved for the gateway's work after the callback: a cold account, one slot, one event, the
    /// guard.
    uint256 internal constant RESERVE = 20_000;

    /// @notice Calls `target` with exactly `gasLimit`. Reverts if that much cannot be forwarded, since a call
    /// silently receives at most 63/64 of the remaining gas (EIP-150). Return data is never copied.
    function callExactly(address target, uint256 gasLimit, bytes memory data) internal returns (bool ok) {
        requireGas(gasLimit);
        assembly ("memory-safe") {
            ok := call(gasLimit, target, 0, add(data, 0x20), mload(data), 0, 0)
        }
    }

    /// @notice Calls `target` with 63/64 of all that is left, at least `gasLimit`.
    function callAtLeast(address target, uint256 gasLimit, bytes memory data) internal returns (bool ok) {
        requireGas(gasLimit);
        assembly ("memory-safe") {
            ok := call(gas(), target, 0, add(data, 0x20), mload(data), 0, 0)
        }
    }

    /// @notice Reverts unless a call that follows at once can receive `gasLimit`.
    function requireGas(uint256 gasLimit) internal view {
        uint256 left = gasleft();
        uint256 available = left > RESERVE ? (left - RESERVE) * 63 / 64 : 0;
        if (available < gasLimit) revert IGateway.GatewayCallbackGasMissing(available, gasLimit);
    }
}
