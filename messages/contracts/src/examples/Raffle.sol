// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayClient, IGateway, Proof, Status} from "../GatewayClient.sol";

/// @title Raffle
/// @notice One ticket wins what all have cost. Neither a buyer nor the deployer can choose it. If no number comes,
/// everybody gets the price back. docs/raffle.md explains each step.
contract Raffle is GatewayClient {
    /// @notice How long after the closing a number is awaited. Long enough that an outage ends no raffle.
    uint64 public constant PATIENCE = 28 days;

    /// @dev One new storage slot, also at the prices of Amsterdam.
    uint32 private constant CALLBACK_GAS = 130_000;

    /// @notice Fixed here: a caller who could choose among keys could choose among numbers.
    bytes32 public immutable keyId;
    /// @notice In wei.
    uint256 public immutable ticketPrice;
    /// @notice Unix seconds. Tickets are sold before, and the number is drawn from then on: never in one block.
    uint64 public immutable closesAt;

    /// @notice The buyer of each ticket.
    address[] public tickets;
    /// @notice Wei that an account has paid and not taken back.
    mapping(address buyer => uint256) public paidBy;
    /// @notice The handle of the number; zero before the draw.
    bytes32 public number;
    /// @notice Zero until the number has come.
    address public winner;

    event Won(address indexed winner, uint256 ticket);

    /// @notice Tickets are sold until closesAt.
    error RaffleClosed();
    /// @notice A ticket costs exactly ticketPrice.
    error RafflePriceWrong();
    /// @notice The raffle is open, has no tickets, has its winner, or has waited too long.
    error RaffleNothingToDraw();
    /// @notice The account has not won, and has nothing to take back now.
    error RaffleNothingOwed();
    /// @notice The account refuses coins.
    error RaffleTransferFailed();

    constructor(IGateway gateway_, bytes32 keyId_, uint256 ticketPrice_, uint64 closesAt_)
        GatewayClient(gateway_)
    {
        _requireNumbersAndRules();
        (keyId, ticketPrice, closesAt) = (keyId_, ticketPrice_, closesAt_);
    }

    /// @notice Buys one ticket. It cannot be sold or returned: nodes know the number before this contract does.
    function buy() external payable {
        if (block.timestamp >= closesAt) revert RaffleClosed();
        if (msg.value != ticketPrice) revert RafflePriceWrong();
        tickets.push(msg.sender);
        paidBy[msg.sender] += msg.value;
    }

    /// @notice Asks for the number. Anyone may call it, and again if a request expired: the number stays the same.
    /// msg.value is the gateway's fee; the gateway credits the caller with what exceeds it.
    function draw() external payable returns (uint256 requestId) {
        if (block.timestamp < closesAt || tickets.length == 0 || winner != address(0) || isVoid()) {
            revert RaffleNothingToDraw();
        }
        if (number == 0) number = _draw(address(this), 0, keyId);
        bytes32[] memory handles = new bytes32[](1);
        handles[0] = number;
        return _request(
            handles,
            this.drawn.selector,
            _options(Proof.OPENING, CALLBACK_GAS, 1 hours, msg.sender),
            msg.value
        );
    }

    /// @notice The gateway's callback. It only stores, so no account can make it fail.
    function drawn(uint256, bytes32[] calldata, Status[] calldata statuses, bytes[] calldata plaintexts)
        external
        onlyGateway
    {
        (bool ok, uint256 value) = _asUint256(statuses[0], plaintexts[0]);
        if (!ok || winner != address(0) || isVoid()) return;
        uint256 ticket = value % tickets.length;
        winner = tickets[ticket];
        emit Won(winner, ticket);
    }

    /// @notice Pays the winner the prize or, if the raffle is void, a buyer the price of all his tickets.
    function withdraw() external {
        uint256 amount = paidBy[msg.sender];
        if (amount == 0 || (msg.sender != winner && !isVoid())) revert RaffleNothingOwed();
        if (msg.sender == winner) amount = tickets.length * ticketPrice;
        delete paidBy[msg.sender];
        (bool ok,) = msg.sender.call{value: amount}("");
        if (!ok) revert RaffleTransferFailed();
    }

    /// @notice Whether no number has come in time. A later one changes nothing.
    function isVoid() public view returns (bool) {
        return winner == address(0) && block.timestamp >= uint256(closesAt) + PATIENCE;
    }
}
