// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {AlarmClient} from "../src/AlarmClient.sol";
import {Governance} from "../src/Governance.sol";
import {AlarmState, IAlarm} from "../src/IAlarm.sol";
import {IGateway} from "../src/IGateway.sol";
import {AlarmBase, Sleeper} from "./AlarmBase.sol";
import {Vm} from "./Test.sol";

contract AlarmContractTest is AlarmBase {
    /*//////////////////////////////////////////////////////////////
                                 BOOKING
    //////////////////////////////////////////////////////////////*/

    function test_theAppIsCalledOnceAtItsTimeAndTheCallerIsPaid() public {
        bytes32 alarm = book();
        vm.warp(dueAt - 1);
        vm.expectRevert(abi.encodeWithSelector(IAlarm.GatewayAlarmTooEarly.selector, dueAt));
        alarms.ring(alarm);
        vm.warp(dueAt);
        vm.recordLogs();
        assertTrue(ring(alarm), "succeeded");
        (bytes32 id, bytes memory data, uint256 coins, uint256 gas) =
            abi.decode(vm.getRecordedLogs()[0].data, (bytes32, bytes, uint256, uint256));
        assertEq(id, alarm, "id");
        assertEq(data, "wake up", "data");
        assertTrue(coins == COINS && address(app).balance == COINS, "coins");
        assertTrue(gas > GAS && gas < GAS + 2300, "the booked gas, and the stipend of a transfer");
        assertEq(CALLER.balance, FEE, "fee");
        assertEq(address(alarms).balance + alarms.waiting(), 0, "nothing is left");
        vm.expectPartialRevert(IAlarm.GatewayAlarmNotPending.selector);
        alarms.ring(alarm);
    }

    function test_aBookingNamesWhatIsWrong() public {
        uint64[3] memory times = [clock(), clock() + 90 days + 1, dueAt * 1000];
        for (uint256 i; i < times.length; ++i) {
            vm.expectPartialRevert(IAlarm.GatewayAlarmTimeInvalid.selector);
            alarms.book{value: FEE}(times[i], GAS, 0, "", OWNER);
        }
        vm.expectPartialRevert(IGateway.GatewayCallbackGasInvalid.selector);
        alarms.book{value: FEE}(dueAt, 0, 0, "", OWNER);
        vm.expectPartialRevert(IGateway.GatewayCallbackGasInvalid.selector);
        alarms.book{value: 1 ether}(dueAt, 5_000_001, 0, "", OWNER);
        vm.expectPartialRevert(IAlarm.GatewayAlarmDataTooLong.selector);
        alarms.book{value: FEE}(dueAt, GAS, 0, new bytes(257), OWNER);
        vm.expectRevert(IGateway.GatewayRefundAddressMissing.selector);
        alarms.book{value: FEE}(dueAt, GAS, 0, "", address(0));
        vm.expectRevert(abi.encodeWithSelector(IGateway.GatewayUnderpriced.selector, FEE, FEE + 1));
        alarms.book{value: FEE}(dueAt, GAS, 1, "", OWNER);
        alarms.book{value: FEE}(clock() + 90 days, GAS, 0, new bytes(256), OWNER);
    }

    /// @dev After a reorg another booking may have the same place. A node's transaction for the first must not ring it.
    function test_theIdCoversTheBooking() public {
        uint256 before = vm.snapshotState();
        bytes32 first = book();
        assertTrue(book() != first, "the same booking again");
        vm.revertToState(before);
        assertTrue(app.book{value: COINS + FEE}(dueAt, GAS - 1, "wake up", FEE, OWNER) != first, "other gas");
    }

    function test_onlyTheAppCancelsAndOnlyBeforeTheTime() public {
        (bytes32 alarm, bytes32 late) = (book(), book());
        vm.expectPartialRevert(IAlarm.GatewayAlarmOfAnotherApp.selector);
        alarms.cancelAlarm(alarm);
        app.cancel(alarm);
        alarms.withdraw(OWNER);
        assertEq(OWNER.balance, COINS + FEE, "coins and fee");
        assertEq(alarms.waiting(), 1, "waiting");
        vm.warp(dueAt);
        vm.expectPartialRevert(IAlarm.GatewayAlarmNotPending.selector);
        alarms.ring(alarm);
        vm.expectPartialRevert(IAlarm.GatewayAlarmTooLate.selector);
        app.cancel(late);
    }

    function test_withoutACallCoinsAndFeeComeBackAfter30Days() public {
        bytes32 alarm = book();
        vm.warp(dueAt + 30 days - 1);
        vm.expectPartialRevert(IAlarm.GatewayAlarmTooEarly.selector);
        alarms.expire(alarm);
        vm.warp(dueAt + 30 days);
        vm.expectPartialRevert(IAlarm.GatewayAlarmTooLate.selector);
        alarms.ring(alarm);
        alarms.expire(alarm);
        assertEq(alarms.creditOf(OWNER), COINS + FEE, "credit");
        vm.expectPartialRevert(IAlarm.GatewayAlarmNotPending.selector);
        alarms.expire(alarm);
    }

    function test_aFailedCallIsRepeatedWithMoreGas() public {
        bytes32 alarm = due(Sleeper.Mode.HUNGRY);
        assertFalse(ring(alarm), "the booked gas is too little");
        vm.expectPartialRevert(IAlarm.GatewayAlarmCallbackFailed.selector);
        alarms.ring{gas: 250_000}(alarm);
        vm.warp(dueAt + 30 days - 1);
        assertTrue(ring(alarm), "repeated");
        assertEq(address(app).balance, COINS, "coins");
        vm.expectPartialRevert(IAlarm.GatewayAlarmNotPending.selector);
        alarms.ring(alarm);
    }

    function test_theFeeRateChangesAfterItsAnnouncement() public {
        vm.expectRevert(Governance.GatewayOnlyScheduled.selector);
        alarms.setFee(OWNER, 2 gwei);
        bytes memory action = abi.encodeCall(alarms.setFee, (OWNER, 2 gwei));
        vm.startPrank(GOVERNOR);
        alarms.schedule(action);
        vm.warp(clock() + DELAY);
        alarms.execute(action);
        assertEq(alarms.feeOf(GAS), 2 * FEE, "fee");
    }

    function test_theMockHasTheSameRules() public {
        IAlarm mock = IAlarm(create("MockAlarm.sol", ""));
        app = Sleeper(create("Sleeper.sol", abi.encode(mock)));
        assertTrue(mock.ring(due(Sleeper.Mode.ACCEPT)), "called");
        assertEq(address(app).balance, COINS, "coins");
    }

    function test_anAppSaysThatADeploymentHasNoAlarms() public {
        vm.expectRevert(abi.encodeWithSelector(AlarmClient.AlarmClientNoAlarmContract.selector, address(0)));
        this.newApp(address(0));
    }

    /*//////////////////////////////////////////////////////////////
                                 ATTACKS
    //////////////////////////////////////////////////////////////*/

    /// @dev Whatever gas a caller gives, the transaction reverts or the app has had what it booked.
    function testFuzz_tooLittleGasSpoilsNothing(uint256 gas) public {
        app.set(Sleeper.Mode.HUNGRY);
        bytes32 alarm = app.book{value: COINS}(dueAt, 301_000, new bytes(256), COINS / 2, OWNER);
        vm.warp(dueAt);
        (bool ok,) =
            address(alarms).call{gas: bound(gas, 250_000, 420_000)}(abi.encodeCall(alarms.ring, alarm));
        assertState(alarm, ok ? AlarmState.RUNG : AlarmState.BOOKED);
    }

    function test_aCallFromWithinTheAppEarnsNothingAndIsRepeated() public {
        bytes32 alarm = due(Sleeper.Mode.ACCEPT);
        uint256 before = address(this).balance;
        app.callGuarded(abi.encodeCall(this.ringFromHere, alarm));
        assertState(alarm, AlarmState.FAILED);
        assertEq(address(this).balance + alarms.creditOf(address(this)), before, "no fee");
        assertTrue(ring(alarm), "repeated");
        assertEq(address(app).balance, COINS, "coins");
    }

    /// @dev The nodes' gas is paid for. The ledger takes a second end of a request for a fault of the chain.
    function test_anAppThatAlwaysFailsPaysTheFeeAndEndsOnce() public {
        bytes32 alarm = due(Sleeper.Mode.BURN);
        assertFalse(ring(alarm), "failed");
        vm.expectPartialRevert(IAlarm.GatewayAlarmCallbackFailed.selector);
        alarms.ring{gas: 1_000_000}(alarm);
        vm.warp(dueAt + 30 days);
        vm.recordLogs();
        alarms.expire(alarm);
        Vm.Log[] memory logs = vm.getRecordedLogs();
        assertTrue(logs.length == 1 && logs[0].topics[0] == IAlarm.AlarmAbandoned.selector, "no AlarmEnded");
        alarms.withdraw(OWNER);
        alarms.withdrawFees();
        assertEq(OWNER.balance, COINS, "coins");
        assertEq(TREASURY.balance, FEE, "fee");
        assertEq(address(alarms).balance + alarms.waiting(), 0, "nothing is left");
    }

    function test_returnDataCostsTheCallerNothing() public {
        bytes32 alarm = due(Sleeper.Mode.BOMB);
        assertFalse(ring(alarm), "failed");
        // The app pays 28,500 gas for the memory. A copy would cost as much again, and 9,400 more.
        assertLe(vm.lastCallGas().gasTotalUsed, 95_000, "gas");
    }

    function test_anAppCannotHaveItsCoinsTwice() public {
        book(); // coins of another alarm
        bytes32 alarm = due(Sleeper.Mode.REENTER);
        assertTrue(ring(alarm), "all its calls were refused");
        assertEq(address(alarms).balance, COINS + FEE, "the other alarm's");
    }

    function test_anAccountThatRefusesCoinsHoldsUpNothing() public {
        bytes32 alarm = app.book{value: COINS + FEE}(dueAt, GAS, "", FEE, address(app));
        bytes32 other = book();
        app.cancel(alarm);
        vm.expectPartialRevert(IGateway.GatewayTransferFailed.selector);
        alarms.withdraw(address(app));
        assertEq(alarms.creditOf(address(app)), COINS + FEE, "the credit stays");
        vm.warp(dueAt);
        assertTrue(alarms.ring(other), "this test takes no coins either");
        assertEq(alarms.creditOf(address(this)), FEE, "its fee");
    }

    /// @dev An alarm calls the account that booked it, with one selector, so no other contract can be called in its name.
    function test_anAppIsCalledForItsOwnAlarmsOnly() public {
        vm.expectPartialRevert(AlarmClient.AlarmClientOnlyAlarms.selector);
        app.onAlarm(0, "");
        vm.deal(OWNER, FEE);
        vm.prank(OWNER);
        bytes32 alarm =
            alarms.book{value: FEE}(dueAt, GAS, 0, abi.encodeCall(app.onAlarm, (0, "")), address(app));
        vm.warp(dueAt);
        vm.recordLogs();
        ring(alarm);
        assertEq(vm.getRecordedLogs().length, 1, "only AlarmRung");
    }

    function test_aFloodOfAlarmsRaisesTheFee() public {
        uint32[4] memory counts = [uint32(4095), 4096, 65_536, 131_072];
        uint256[4] memory surcharges = [uint256(0), 0.000001 ether, 0.065535 ether, 4294.967295 ether];
        for (uint256 i; i < counts.length; ++i) {
            vm.store(address(alarms), 0, bytes32(uint256(counts[i])));
            assertEq(alarms.waiting(), counts[i], "waiting");
            assertEq(alarms.feeOf(GAS), FEE + surcharges[i], "fee");
        }
    }

    function ringFromHere(bytes32 alarm) external {
        alarms.ring(alarm);
    }

    function newApp(address alarms_) external {
        create("Sleeper.sol", abi.encode(alarms_));
    }
}
