// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IAlarm, IAlarmApp} from "./IAlarm.sol";

/// @title AlarmClient
/// @notice Base of a dApp that has itself called at a time. The call never comes early, but it may come late: compare
/// with block.timestamp whatever must end at that time.
///
/// Anyone may ring an alarm that is due, also while your contract calls another one. So `_onAlarm` must not rely on state
/// that such a function leaves half changed, nor share its reentrancy guard. If it reverts, anyone can repeat it with
/// `alarms.ring` for 30 days.
abstract contract AlarmClient is IAlarmApp {
    /// @notice The only caller of `onAlarm`.
    IAlarm public immutable alarms;

    /// @notice An alarm came from another account than the alarm contract.
    error AlarmClientOnlyAlarms(address caller);
    /// @notice There is no alarm contract at this address. The gateway's operators add one with `gateway chain deploy
    /// --alarm-for`.
    error AlarmClientNoAlarmContract(address alarms);

    /// @param alarms_ the alarm contract that the gateway's nodes serve
    constructor(IAlarm alarms_) {
        if (address(alarms_).code.length == 0) revert AlarmClientNoAlarmContract(address(alarms_));
        alarms = alarms_;
    }

    /// @inheritdoc IAlarmApp
    function onAlarm(bytes32 alarm, bytes calldata data) external payable {
        if (msg.sender != address(alarms)) revert AlarmClientOnlyAlarms(msg.sender);
        _onAlarm(alarm, data);
    }

    /// @dev Books a call of `_onAlarm`. `value` is taken from this contract's balance: `fee` for the account that makes
    /// the call, at least `alarms.feeOf(callbackGas)`, and the rest comes back with the call. If no call succeeds, because
    /// of `alarms.cancelAlarm` or after 30 days, `refundTo` is credited.
    function _book(
        uint64 dueAt,
        uint32 callbackGas,
        bytes memory data,
        uint256 value,
        uint256 fee,
        address refundTo
    ) internal returns (bytes32 alarm) {
        return alarms.book{value: value}(dueAt, callbackGas, value > fee ? value - fee : 0, data, refundTo);
    }

    /// @dev Receives the call, once. msg.value is its coins.
    function _onAlarm(bytes32 alarm, bytes calldata data) internal virtual;
}
