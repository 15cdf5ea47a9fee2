// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {Alarms} from "./Alarms.sol";
import {Governance} from "./Governance.sol";

/// @title AlarmContract
/// @notice Calls apps at the times that they booked. It needs neither keys nor the gateway contract, so it can be added
/// to any deployment. The governor sets the least fee of new alarms, and can neither stop an alarm nor take its coins.
contract AlarmContract is Alarms, Governance {
    event AlarmFeeChanged(address treasury, uint96 feeRate);

    /// @param governor_ account that governs
    /// @param delay_ seconds; zero is for development chains
    /// @param treasury_ account that receives the fees of failed calls
    /// @param feeRate_ the least fee, in wei per unit of gas
    constructor(address governor_, uint64 delay_, address treasury_, uint96 feeRate_)
        Governance(governor_, delay_)
    {
        _setFee(treasury_, feeRate_);
    }

    /// @notice Scheduled: sets the treasury and the fee rate.
    function setFee(address treasury_, uint96 feeRate_) external onlyScheduled {
        _setFee(treasury_, feeRate_);
    }

    function _argumentsOf(bytes4 selector) internal pure override returns (uint256) {
        return selector == this.setFee.selector ? 2 : super._argumentsOf(selector);
    }

    function _setFee(address treasury_, uint96 feeRate_) private {
        if (treasury_ == address(0)) revert GatewayAddressMissing();
        (treasury, feeRate) = (treasury_, feeRate_);
        emit AlarmFeeChanged(treasury_, feeRate_);
    }
}
