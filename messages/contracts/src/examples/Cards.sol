// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayClient, IGateway, Proof, Status} from "../GatewayClient.sol";

/// @title Cards
/// @notice Four players get five cards each and see only their own. A player who trusts his hand pays the stake once more.
/// Then the gateway shows these hands, with or without their players' help, and the most points win the pot. Each hand is a
/// number of its own, so a card can be dealt twice. docs/cards.md explains each step.
contract Cards is GatewayClient {
    /// @param hand the handle of the player's number
    /// @param points of the hand, once it is shown
    struct Seat {
        address player;
        bool stays;
        bool withdrawn;
        uint8 points;
        bytes32 hand;
    }

    uint256 public constant SEATS = 4;
    /// @notice How long the table waits for its players and the deal.
    uint64 public constant JOINING = 1 days;
    /// @notice How long the players have to look and decide. Several times what the chain needs to finalize the deal.
    uint64 public constant BETTING = 2 hours;
    /// @notice How long after that the hands are awaited. Long enough that an outage ends no game.
    uint64 public constant PATIENCE = 28 days;

    /// @dev The callback changes five slots and creates none.
    uint32 private constant CALLBACK_GAS = 120_000;

    /// @notice What a player's wallet shows when a page opens a session.
    string public constant name = "Cards";

    bytes32 public immutable keyId;
    /// @notice In wei.
    uint256 public immutable stake;

    Seat[] public seats;
    /// @notice Unix seconds from which all get their stakes back, unless the hands were shown before.
    uint64 public voidAt;
    /// @notice Unix seconds at which the betting ends; zero before the deal.
    uint64 public endsAt;
    uint64 private _joinedIn; // the block of the last player
    uint8 private _staying;
    uint8 private _most; // points of the best hand
    uint8 private _winners;

    event Shown(address indexed player, uint256 number, uint256 points);

    /// @notice The game is at another step.
    error CardsNotNow();
    /// @notice Joining and staying cost exactly the stake.
    error CardsStakeWrong();
    /// @notice This is not the seat of the account.
    error CardsNotYourSeat();
    /// @notice The seat has not won, and has nothing to take back now.
    error CardsNothingOwed();
    /// @notice The account refuses coins.
    error CardsTransferFailed();

    constructor(IGateway gateway_, bytes32 keyId_, uint256 stake_) GatewayClient(gateway_) {
        _requireNumbersAndRules();
        (keyId, stake, voidAt) = (keyId_, stake_, uint64(block.timestamp) + JOINING);
    }

    /// @notice Takes the next seat.
    function join() external payable returns (uint256 seat) {
        if (seats.length == SEATS || isVoid()) revert CardsNotNow();
        if (msg.value != stake) revert CardsStakeWrong();
        _joinedIn = uint64(block.number);
        seats.push(Seat(msg.sender, false, false, 0, 0));
        return seats.length - 1;
    }

    /// @notice Draws the hands, each for the eyes of its player. Anyone may call it, from the block after the last `join`:
    /// a reorg that changes the seats then changes the hands, too.
    function deal() external {
        if (seats.length != SEATS || block.number == _joinedIn || endsAt != 0 || isVoid()) {
            revert CardsNotNow();
        }
        endsAt = uint64(block.timestamp) + BETTING;
        voidAt = endsAt + PATIENCE;
        for (uint256 i; i < SEATS; ++i) {
            Seat storage seat = seats[i];
            seat.hand = _draw(seat.player, bytes32(i), keyId);
            gateway.allowRead(seat.hand, seat.player, voidAt);
        }
    }

    /// @notice Pays the stake once more. A player who does not has folded, and his hand is never shown.
    function stay(uint256 seat) external payable {
        if (seats[seat].player != msg.sender) revert CardsNotYourSeat();
        if (block.timestamp >= endsAt || seats[seat].stays) revert CardsNotNow();
        if (msg.value != stake) revert CardsStakeWrong();
        seats[seat].stays = true;
        ++_staying;
    }

    /// @notice Asks for the hands of all who stayed. Anyone may call it, and again if a request expired. msg.value is the
    /// gateway's fee; the gateway credits the caller with what exceeds it.
    function show() external payable returns (uint256 requestId) {
        if (endsAt == 0 || block.timestamp < endsAt || _winners != 0 || isVoid()) revert CardsNotNow();
        bytes32[] memory hands = new bytes32[](_staying);
        uint256 next;
        for (uint256 i; i < SEATS; ++i) {
            if (seats[i].stays) hands[next++] = seats[i].hand;
        }
        return _request(
            hands, this.shown.selector, _options(Proof.OPENING, CALLBACK_GAS, 1 hours, msg.sender), msg.value
        );
    }

    /// @notice The gateway's callback. It decides with all hands or not at all: otherwise a governor who denies the best
    /// hand would choose the winner.
    function shown(uint256, bytes32[] calldata, Status[] calldata statuses, bytes[] calldata plaintexts)
        external
        onlyGateway
    {
        if (_winners != 0 || isVoid()) return;
        for (uint256 i; i < statuses.length; ++i) {
            if (statuses[i] != Status.OPENED) return;
        }
        uint256 next;
        for (uint256 i; i < SEATS; ++i) {
            Seat storage seat = seats[i];
            if (!seat.stays) continue;
            uint256 number = uint256(bytes32(plaintexts[next++]));
            uint8 points = seat.points = pointsOf(number);
            if (points > _most) (_most, _winners) = (points, 0);
            if (points == _most) ++_winners;
            emit Shown(seat.player, number, points);
        }
    }

    /// @notice Pays a winner his part of the pot or, if the game is void, a player what he has paid.
    function withdraw(uint256 seat) external {
        if (seats[seat].player != msg.sender) revert CardsNotYourSeat();
        uint256 amount = owedTo(seat);
        if (amount == 0) revert CardsNothingOwed();
        seats[seat].withdrawn = true;
        (bool ok,) = msg.sender.call{value: amount}("");
        if (!ok) revert CardsTransferFailed();
    }

    /// @notice Wei that the player of a seat may withdraw now. Equal hands share the pot.
    function owedTo(uint256 seat) public view returns (uint256) {
        Seat storage at = seats[seat];
        if (at.withdrawn) return 0;
        if (isVoid()) return at.stays ? 2 * stake : stake;
        return _winners != 0 && at.points == _most ? (SEATS + _staying) * stake / _winners : 0;
    }

    /// @notice Whether the game has ended without a winner: the table stayed empty, all folded, or no hands came.
    function isVoid() public view returns (bool) {
        bool allFolded = endsAt != 0 && block.timestamp >= endsAt && _staying == 0;
        return _winners == 0 && (allFolded || block.timestamp >= voidAt);
    }

    /// @notice Card `place` (0 to 4) of the hand of a number: 13 * suit + rank, 0 to 51.
    function cardOf(uint256 number, uint256 place) public pure returns (uint8) {
        return uint8(uint256(keccak256(abi.encode(number, place))) % 52);
    }

    /// @notice The sum of a hand's cards. An ace counts 1, a king 13.
    function pointsOf(uint256 number) public pure returns (uint8 points) {
        for (uint256 place; place < 5; ++place) {
            points += cardOf(number, place) % 13 + 1;
        }
    }
}
