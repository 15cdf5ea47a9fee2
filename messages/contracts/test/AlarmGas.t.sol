// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {AlarmBase} from "./AlarmBase.sol";

/// @title AlarmGasTest
/// @notice The promise about the gas of alarms: whole transactions on cold slots (isolate = true). The figures contain
/// the callback, which emits one event.
contract AlarmGasTest is AlarmBase {
    function test_aCallCostsUnder90k() public {
        vm.deal(CALLER, 1); // it pays for gas, so it exists
        bytes memory longest = new bytes(256);
        for (uint256 i; i < longest.length; ++i) {
            longest[i] = 0xff;
        }
        bytes32 full = app.book{value: COINS + FEE}(dueAt, GAS, longest, FEE, OWNER);
        bytes32 plain = app.book{value: COINS + FEE}(dueAt, GAS, "", FEE, OWNER);
        vm.snapshotGasLastCall("book, no data");
        vm.warp(dueAt);
        assertTrue(ring(plain), "called");
        assertLe(vm.snapshotGasLastCall("ring, with coins, no data"), 90_000, "no data");
        assertTrue(ring(full), "called");
        assertLe(vm.snapshotGasLastCall("ring, with coins and 256 bytes"), 90_000, "256 bytes");
    }
}
