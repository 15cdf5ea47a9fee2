// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {AlarmContract} from "../src/AlarmContract.sol";
import {AlarmState} from "../src/IAlarm.sol";
import {Sleeper} from "./apps/Sleeper.sol";
import {Test} from "./Test.sol";

/// @title AlarmBase
/// @notice A deployed alarm contract, and an app that uses it.
abstract contract AlarmBase is Test {
    address internal constant GOVERNOR = address(0x607);
    address internal constant TREASURY = address(0x7ea5);
    address internal constant OWNER = address(0x0431);
    address internal constant CALLER = address(0xca11);
    uint64 internal constant DELAY = 2 days;
    uint32 internal constant GAS = 100_000;
    uint256 internal constant COINS = 1 ether;
    uint256 internal constant FEE = 190_000 gwei;

    AlarmContract internal alarms;
    Sleeper internal app;
    uint64 internal dueAt;

    function setUp() public {
        vm.warp(1_800_000_000);
        dueAt = clock() + 1 days;
        alarms = AlarmContract(create("AlarmContract.sol", abi.encode(GOVERNOR, DELAY, TREASURY, 1 gwei)));
        app = Sleeper(create("Sleeper.sol", abi.encode(alarms)));
    }

    function book() internal returns (bytes32) {
        return app.book{value: COINS + FEE}(dueAt, GAS, "wake up", FEE, OWNER);
    }

    /// @dev Books an alarm and lets its time come.
    function due(Sleeper.Mode mode) internal returns (bytes32 alarm) {
        app.set(mode);
        alarm = book();
        vm.warp(dueAt);
    }

    function ring(bytes32 alarm) internal returns (bool) {
        vm.prank(CALLER);
        return alarms.ring(alarm);
    }

    function assertState(bytes32 alarm, AlarmState want) internal view {
        assertEq(uint256(alarms.alarmOf(alarm).state), uint256(want), "state");
    }
}
