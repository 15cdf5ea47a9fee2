// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Alarm, AlarmState, IAlarm, IAlarmApp} from "./IAlarm.sol";
import {IGateway} from "./IGateway.sol";
import {Callbacks} from "./lib/Callbacks.sol";

/// @title Alarms
/// @notice All rules of alarms. AlarmContract adds a governor, MockAlarm a fixed fee rate.
/// @dev There is no reentrancy guard, since an app may book or ring alarms in its callback. An alarm has its next state
/// before any account is called.
abstract contract Alarms is IAlarm {
    /*//////////////////////////////////////////////////////////////
                                 STORAGE
    //////////////////////////////////////////////////////////////*/

    uint256 private constant MAX_AHEAD = 90 days;
    uint256 private constant GIVE_UP_AFTER = 30 days;
    /// @dev As that of a request.
    uint256 private constant MAX_CALLBACK_GAS = 5_000_000;
    /// @dev The call reads the data from storage, and RING_GAS covers this much.
    uint256 private constant MAX_DATA = 256;
    /// @dev A call besides the callback's limit; measured in test/AlarmGas.t.sol.
    uint256 private constant RING_GAS = 90_000;
    /// @dev The nodes keep each waiting alarm in memory. So the fee has a surcharge that doubles with every CROWD of them:
    /// 65,536 alarms lock 268 coins, twice as many 17 million. A fixed limit would let one account take all places.
    uint256 private constant CROWD = 4096;
    uint256 private constant SURCHARGE = 0.000001 ether;

    /// @notice How many alarms wait for their first call.
    uint32 public waiting;
    uint64 private _booked;
    /// @notice Fees of failed calls that the treasury has not withdrawn, wei.
    /// @dev In the slot of `waiting`, so that a failed call needs no new slot.
    uint128 public fees;

    /// @notice The account that receives the fees of failed calls.
    address public treasury;
    /// @notice The least fee, in wei per unit of gas.
    uint96 public feeRate;

    /// @inheritdoc IAlarm
    mapping(address account => uint256 amount) public creditOf;

    mapping(bytes32 alarm => Alarm) private _alarms;

    /*//////////////////////////////////////////////////////////////
                                 BOOKING
    //////////////////////////////////////////////////////////////*/

    /// @inheritdoc IAlarm
    function book(uint64 dueAt, uint32 callbackGas, uint256 coins, bytes calldata data, address refundTo)
        external
        payable
        returns (bytes32 alarm)
    {
        if (dueAt <= block.timestamp || dueAt > block.timestamp + MAX_AHEAD) {
            revert GatewayAlarmTimeInvalid(dueAt, block.timestamp + 1, block.timestamp + MAX_AHEAD);
        }
        if (callbackGas == 0 || callbackGas > MAX_CALLBACK_GAS) {
            revert IGateway.GatewayCallbackGasInvalid(callbackGas);
        }
        if (data.length > MAX_DATA) revert GatewayAlarmDataTooLong(data.length);
        if (refundTo == address(0)) revert IGateway.GatewayRefundAddressMissing();
        uint256 price = coins + feeOf(callbackGas);
        if (msg.value < price) revert IGateway.GatewayUnderpriced(msg.value, price);
        uint256 fee = msg.value - coins;
        // The id covers the whole booking: after a reorg, a transaction for this alarm rings no other.
        alarm =
            keccak256(abi.encode(block.chainid, address(this), ++_booked, msg.sender, msg.value, msg.data));
        ++waiting;
        // No supply of any coin reaches 2^128 wei.
        _alarms[alarm] = Alarm({
            app: msg.sender,
            dueAt: uint40(dueAt),
            callbackGas: uint24(callbackGas),
            state: AlarmState.BOOKED,
            coins: uint128(coins),
            fee: uint128(fee),
            refundTo: refundTo,
            data: data
        });
        emit AlarmBooked(alarm, msg.sender, dueAt, callbackGas, coins, fee);
    }

    /// @inheritdoc IAlarm
    function cancelAlarm(bytes32 alarm) external {
        Alarm storage entry = _pending(alarm);
        if (msg.sender != entry.app) revert GatewayAlarmOfAnotherApp(alarm, entry.app);
        if (block.timestamp >= entry.dueAt) revert GatewayAlarmTooLate(entry.dueAt);
        _end(alarm, entry);
    }

    /// @inheritdoc IAlarm
    function expire(bytes32 alarm) external {
        Alarm storage entry = _pending(alarm);
        uint256 endsAt = entry.dueAt + GIVE_UP_AFTER;
        if (block.timestamp < endsAt) revert GatewayAlarmTooEarly(endsAt);
        _end(alarm, entry);
    }

    /*//////////////////////////////////////////////////////////////
                                 CALLING
    //////////////////////////////////////////////////////////////*/

    /// @inheritdoc IAlarm
    /// @dev The fee of a failed call goes neither to the caller, who could make it fail from within the app, nor back to
    /// the app, which could burn the nodes' gas for free.
    function ring(bytes32 alarm) external returns (bool succeeded) {
        Alarm storage entry = _pending(alarm);
        uint256 dueAt = entry.dueAt;
        if (block.timestamp < dueAt) revert GatewayAlarmTooEarly(dueAt);
        if (block.timestamp >= dueAt + GIVE_UP_AFTER) revert GatewayAlarmTooLate(dueAt + GIVE_UP_AFTER);
        bool repeats = entry.state == AlarmState.FAILED;
        entry.state = AlarmState.RUNG;
        if (repeats) {
            if (!_call(alarm, entry, type(uint256).max)) revert GatewayAlarmCallbackFailed(alarm);
            emit AlarmRepeated(alarm);
            return true;
        }
        --waiting;
        succeeded = _call(alarm, entry, entry.callbackGas);
        emit AlarmRung(alarm, msg.sender, succeeded);
        uint128 fee = entry.fee;
        if (succeeded) {
            // The gas that a transfer brings is enough for an account without code.
            (bool paid,) = msg.sender.call{value: fee, gas: 0}("");
            if (!paid) creditOf[msg.sender] += fee;
        } else {
            entry.state = AlarmState.FAILED;
            fees += fee;
        }
    }

    /*//////////////////////////////////////////////////////////////
                                  MONEY
    //////////////////////////////////////////////////////////////*/

    /// @inheritdoc IAlarm
    function withdraw(address account) external {
        uint256 amount = creditOf[account];
        delete creditOf[account];
        _send(account, amount);
    }

    /// @notice Sends the treasury the fees of failed calls. Anyone may call it.
    function withdrawFees() external {
        uint256 amount = fees;
        delete fees;
        _send(treasury, amount);
    }

    /// @inheritdoc IAlarm
    function feeOf(uint32 callbackGas) public view returns (uint256) {
        return feeRate * (RING_GAS + callbackGas) + (SURCHARGE << waiting / CROWD) - SURCHARGE;
    }

    /// @inheritdoc IAlarm
    function alarmOf(bytes32 alarm) external view returns (Alarm memory) {
        return _alarms[alarm];
    }

    /*//////////////////////////////////////////////////////////////
                                INTERNALS
    //////////////////////////////////////////////////////////////*/

    /// @dev Reverts unless a call may still succeed.
    function _pending(bytes32 alarm) private view returns (Alarm storage entry) {
        entry = _alarms[alarm];
        AlarmState state = entry.state;
        if (state != AlarmState.BOOKED && state != AlarmState.FAILED) {
            revert GatewayAlarmNotPending(alarm, state);
        }
    }

    /// @dev Calls the app with at least the booked gas, and at most `gasLimit`. Return data is never copied.
    function _call(bytes32 alarm, Alarm storage entry, uint256 gasLimit) private returns (bool ok) {
        bytes memory data = abi.encodeCall(IAlarmApp.onAlarm, (alarm, entry.data));
        (address app, uint256 coins) = (entry.app, entry.coins);
        Callbacks.requireGas(entry.callbackGas);
        assembly ("memory-safe") {
            ok := call(gasLimit, app, coins, add(data, 0x20), mload(data), 0, 0)
        }
    }

    function _end(bytes32 alarm, Alarm storage entry) private {
        bool called = entry.state == AlarmState.FAILED;
        entry.state = AlarmState.ENDED;
        creditOf[entry.refundTo] += called ? entry.coins : entry.coins + entry.fee;
        if (called) {
            emit AlarmAbandoned(alarm);
        } else {
            --waiting;
            emit AlarmEnded(alarm);
        }
    }

    function _send(address to, uint256 amount) private {
        if (amount == 0) revert IGateway.GatewayNothingToWithdraw(to);
        emit IGateway.Withdrawn(to, amount);
        (bool ok,) = to.call{value: amount}("");
        if (!ok) revert IGateway.GatewayTransferFailed(to);
    }
}
