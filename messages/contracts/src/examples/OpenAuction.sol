// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {AlarmClient, IAlarm} from "../AlarmClient.sol";
import {IGateway, SealedBidAuction} from "./SealedBidAuction.sol";

/// @title OpenAuction
/// @notice A sealed-bid auction that opens itself. An alarm requests the first round of bids at the closing time, and
/// each round requests the next. The seller's budget pays for all of it. If the alarm does not come, the budget runs out
/// or a request expires, anyone can go on with `reveal`. After 30 days without a decision all deposits are returned.
contract OpenAuction is SealedBidAuction, AlarmClient {
    /// @param reason the error of `reveal`, such as GatewayUnderpriced if the budget is used up
    event RoundNotRequested(bytes reason);

    /// @dev Takes 16 of 500 bids and requests them.
    uint32 private constant REQUEST_GAS = 2_000_000;
    /// @dev The alarm's fee is a multiple of the least, since gas may cost more at the closing time.
    uint256 private constant FEE_MULTIPLE = 2;

    /// @notice The alarm that opens the auction.
    bytes32 public immutable alarm;
    /// @notice Wei for the next rounds. Until the alarm has rung, the alarm contract holds the seller's part.
    uint256 public budget;

    /// @dev msg.value is the alarm's fee and the budget. `closesAt_` is at most 90 days ahead. The other parameters are
    /// those of SealedBidAuction.
    constructor(
        IGateway gateway_,
        IAlarm alarms_,
        address seller_,
        bytes32 keyId_,
        uint64 closesAt_,
        uint96 reservePrice_,
        uint96 minimumDeposit_
    )
        payable
        SealedBidAuction(gateway_, seller_, keyId_, closesAt_, reservePrice_, minimumDeposit_)
        AlarmClient(alarms_)
    {
        uint256 fee = FEE_MULTIPLE * alarms_.feeOf(REQUEST_GAS);
        alarm = _book(closesAt_, REQUEST_GAS, "", msg.value, fee, seller_);
    }

    /// @notice Adds to the budget.
    receive() external payable {
        budget += msg.value;
    }

    /// @notice Sends the seller the rest of the budget, once the auction is decided or given up. Anyone may call it.
    function returnBudget() external {
        if (!isDecided() && !_isAbandoned()) revert NotDecided();
        _collectCredit();
        uint256 amount = budget;
        if (amount == 0) revert NothingDue();
        delete budget;
        _send(seller, amount);
    }

    function _onAlarm(bytes32, bytes calldata) internal override {
        budget += msg.value;
        if (requestId == 0 && !isDecided()) _onUndecided();
    }

    /// @dev Requests the next round. A failure must not undo the callback, which has opened the round before.
    function _onUndecided() internal override {
        uint256 offered = budget;
        try this.reveal{value: offered}() {
            budget -= offered;
            _collectCredit();
        } catch (bytes memory reason) {
            emit RoundNotRequested(reason);
        }
    }

    function _callbackGas() internal view override returns (uint32) {
        return super._callbackGas() + (_canBeBeaten() ? REQUEST_GAS : 0);
    }

    /// @dev The gateway credits what exceeds a fee, and the fee of a request that expired. It arrives in `receive`.
    function _collectCredit() private {
        if (gateway.creditOf(address(this)) != 0) gateway.withdraw();
    }
}
