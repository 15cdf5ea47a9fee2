// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {AlarmClient, IAlarm} from "../../src/AlarmClient.sol";

/// @notice An app that books alarms and answers them as a test says. It takes no plain transfer.
contract Sleeper is AlarmClient {
    enum Mode {
        ACCEPT,
        REVERT,
        BURN, // uses all its gas
        BOMB, // reverts with 100 kB
        REENTER, // rings, cancels and expires the alarm that calls it
        HUNGRY // needs 300,000 gas
    }

    event Woken(bytes32 alarm, bytes data, uint256 coins, uint256 gas);

    Mode public mode;
    bool private _guarded;

    constructor(IAlarm alarms_) AlarmClient(alarms_) {}

    function set(Mode mode_) external {
        mode = mode_;
    }

    function book(uint64 dueAt, uint32 gas, bytes calldata data, uint256 fee, address refundTo)
        external
        payable
        returns (bytes32)
    {
        return _book(dueAt, gas, data, msg.value, fee, refundTo);
    }

    function cancel(bytes32 alarm) external {
        alarms.cancelAlarm(alarm);
    }

    /// @dev Calls msg.sender while its reentrancy guard is closed.
    function callGuarded(bytes calldata data) external {
        _guarded = true;
        (bool ok,) = msg.sender.call(data);
        require(ok);
        _guarded = false;
    }

    function _onAlarm(bytes32 alarm, bytes calldata data) internal override {
        uint256 gas = gasleft();
        require(!_guarded && mode != Mode.REVERT && (mode != Mode.HUNGRY || gas > 300_000));
        if (mode == Mode.BURN) {
            assembly {
                invalid()
            }
        }
        if (mode == Mode.BOMB) {
            assembly ("memory-safe") {
                revert(mload(0x40), 100000)
            }
        }
        if (mode == Mode.REENTER) {
            bytes4[3] memory selectors =
                [IAlarm.ring.selector, IAlarm.cancelAlarm.selector, IAlarm.expire.selector];
            for (uint256 i; i < selectors.length; ++i) {
                (bool ok,) = address(alarms).call(abi.encodeWithSelector(selectors[i], alarm));
                require(!ok);
            }
        }
        emit Woken(alarm, data, msg.value, gas);
    }
}
