// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

/// @notice BOOKED: waits for its time, or for its first call. FAILED: the app reverted, and the call can be repeated.
/// RUNG: the call has succeeded. ENDED: it never will, and the coins were credited to `refundTo`.
enum AlarmState {
    NONE,
    BOOKED,
    FAILED,
    RUNG,
    ENDED
}

/// @notice An alarm as the contract keeps it.
/// @param app the contract that booked it and is called
/// @param dueAt unix seconds; the call is possible from then on, for 30 days
/// @param callbackGas gas of the first call
/// @param coins wei that the call brings
/// @param fee wei for the account that makes the first call
/// @param refundTo is credited with what is left if the alarm ends without a successful call
/// @param data is passed to the app
struct Alarm {
    address app;
    uint40 dueAt;
    uint24 callbackGas;
    AlarmState state;
    uint128 coins;
    uint128 fee;
    address refundTo;
    bytes data;
}

/// @notice What an app implements.
interface IAlarmApp {
    /// @notice Receives the call that the app booked, with its coins. Only the alarm contract may call it.
    function onAlarm(bytes32 alarm, bytes calldata data) external payable;
}

/// @title IAlarm
/// @notice Calls an app once, at a time that the app chose. Each alarm emits either AlarmRung or AlarmEnded, once.
interface IAlarm {
    event AlarmBooked(
        bytes32 indexed alarm,
        address indexed app,
        uint64 dueAt,
        uint32 callbackGas,
        uint256 coins,
        uint256 fee
    );
    /// @notice The first call was made.
    event AlarmRung(bytes32 indexed alarm, address indexed caller, bool callbackSucceeded);
    /// @notice The alarm was cancelled, or 30 days passed without a call.
    event AlarmEnded(bytes32 indexed alarm);
    /// @notice A call succeeded after the first had failed.
    event AlarmRepeated(bytes32 indexed alarm);
    /// @notice The first call had failed, and none succeeded within the 30 days.
    event AlarmAbandoned(bytes32 indexed alarm);

    /// @notice The time of an alarm is in unix seconds, after that of the block and at most 90 days ahead.
    error GatewayAlarmTimeInvalid(uint256 dueAt, uint256 earliest, uint256 latest);
    /// @notice The data of an alarm has at most 256 bytes. Keep more in the app, under the alarm's id.
    error GatewayAlarmDataTooLong(uint256 length);
    /// @notice The alarm has rung or ended, or does not exist.
    error GatewayAlarmNotPending(bytes32 alarm, AlarmState state);
    /// @notice This is possible from the given time on.
    error GatewayAlarmTooEarly(uint256 possibleAt);
    /// @notice This was possible before the given time.
    error GatewayAlarmTooLate(uint256 possibleBefore);
    /// @notice Only the app that booked an alarm may cancel it.
    error GatewayAlarmOfAnotherApp(bytes32 alarm, address app);
    /// @notice The app reverted again.
    error GatewayAlarmCallbackFailed(bytes32 alarm);

    /// @notice Books one call of `onAlarm` of msg.sender. msg.value is `coins` and the fee, which is at least
    /// `feeOf(callbackGas)`. The nodes make the call only while the fee covers its gas, so pay more for a distant time.
    /// @param dueAt unix seconds, after the time of this block and at most 90 days ahead
    /// @param callbackGas gas that `onAlarm` receives, 1 to 5,000,000
    /// @param coins wei that the call brings
    /// @param data for `onAlarm`, at most 256 bytes; public
    /// @param refundTo the app itself if it takes coins, or another account; see `withdraw`
    function book(uint64 dueAt, uint32 callbackGas, uint256 coins, bytes calldata data, address refundTo)
        external
        payable
        returns (bytes32 alarm);

    /// @notice Calls the app. Anyone may, from `dueAt` on and for 30 days. The first call has exactly the booked gas. If
    /// it succeeds, msg.sender gets the fee. If not, the treasury gets it, and the call can be repeated until it
    /// succeeds, with all gas that is left.
    /// @return succeeded whether the app accepted the call; a repetition reverts instead of returning false
    function ring(bytes32 alarm) external returns (bool succeeded);

    /// @notice Ends an alarm of msg.sender before its time. Coins and fee are credited to its `refundTo`.
    function cancelAlarm(bytes32 alarm) external;

    /// @notice Ends an alarm without a successful call 30 days after its time. The coins are credited to its `refundTo`,
    /// and the fee too if no call was made. Anyone may call it.
    function expire(bytes32 alarm) external;

    /// @notice Sends an account its credit. Anyone may call it.
    function withdraw(address account) external;

    /// @notice What an account can withdraw, wei.
    function creditOf(address account) external view returns (uint256);

    /// @notice The least fee of a new alarm, wei. It rises while many thousand alarms wait.
    function feeOf(uint32 callbackGas) external view returns (uint256);

    /// @notice An alarm. One that does not exist has the state NONE.
    function alarmOf(bytes32 alarm) external view returns (Alarm memory);
}
