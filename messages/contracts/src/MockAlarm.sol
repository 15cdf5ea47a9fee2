// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Alarms} from "./Alarms.sol";

/// @title MockAlarm
/// @notice An alarm contract for the tests of a dApp: the real rules, a fee rate of 1 gwei, and no governor. The test
/// sets the time with `vm.warp` and calls `ring`, which returns whether the callback succeeded.
contract MockAlarm is Alarms {
    constructor() {
        (treasury, feeRate) = (msg.sender, 1 gwei);
    }
}
