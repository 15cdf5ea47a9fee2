// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Heap} from "@openzeppelin/contracts/utils/structs/Heap.sol";
import {GatewayClient, IGateway, Options, Proof, State, Status} from "../GatewayClient.sol";

/// @title SealedBidAuction
/// @notice First-price auction whose bids stay secret until it closes. A bid is a 32-byte amount in wei, encrypted;
/// the public deposit sent with it is its upper bound. Any number of bids is accepted. They are opened in rounds of 16,
/// largest deposits first, until no sealed bid could beat the best one; the others stay secret. To delay the decision by
/// a round, an attacker must lock 16 deposits that exceed the best bid.
/// The auction needs Proof.QUORUM: with OPENING alone, a bidder with a malformed ciphertext could decide whether to
/// open the bid after seeing the others.
contract SealedBidAuction is GatewayClient {
    using Heap for Heap.Uint256Heap;
    using SafeCast for uint256;

    event BidPlaced(uint256 indexed bid, address indexed bidder, bytes32 indexed handle, uint256 deposit);
    event RevealRequested(uint256 indexed requestId, uint256 bids);
    event BidVoid(uint256 indexed bid, Status status);
    event AuctionDecided(address indexed winner, uint256 price);
    event AuctionSettled(address indexed winner, uint256 price);

    error AuctionClosed();
    error AuctionStillOpen();
    error AuctionAbandoned();
    error PricesInvalid(uint256 reservePrice, uint256 minimumDeposit);
    error DepositTooSmall(uint256 deposit, uint256 minimum);
    error BidSizeWrong();
    error BidInPlay();
    error RevealPending();
    error AlreadyDecided();
    error NotDecided();
    error NothingDue();
    error TransferFailed();

    struct Bid {
        address bidder;
        uint96 deposit;
        bytes32 handle;
    }

    /// @dev The most that one request opens.
    uint256 private constant ROUND = 16;
    /// @dev 136 bytes of overhead and a 32-byte amount: equal lengths reveal nothing.
    uint256 private constant CIPHERTEXT_BYTES = 168;
    uint64 private constant LIFETIME = 1 hours;
    /// @dev Time after which an undecided auction is given up: the key may be lost.
    uint64 private constant GIVE_UP_AFTER = 30 days;

    /// @notice The seller.
    address public immutable seller;
    /// @notice The key that bids are encrypted under.
    bytes32 public immutable keyId;
    /// @notice Unix seconds. Bids are accepted before this time and opened after it.
    uint64 public immutable closesAt;
    /// @notice The least valid bid, wei.
    uint96 public immutable reservePrice;
    /// @notice The least deposit, wei. The more it exceeds the reserve price, the less a deposit tells about its bid.
    uint96 public immutable minimumDeposit;

    /// @notice All bids in the order in which they were placed. The deposit is zero once it was withdrawn.
    Bid[] public bids;
    /// @dev Ranks of the bids that no round has taken, the lowest first. A larger deposit ranks lower, then an earlier
    /// bid.
    Heap.Uint256Heap private _sealed;
    /// @dev The bids of the last round.
    uint32[] private _round;
    /// @notice The request that opens the last round; zero before it and once its bids are opened.
    uint256 public requestId;

    /// @notice The best bid so far, wei; the price once the auction is decided.
    uint96 public price;
    /// @dev One more than the number of the best bid, zero while no bid was valid.
    uint32 private _best;
    /// @notice Whether the price was paid.
    bool public settled;

    /// @param gateway_ the gateway of this chain
    /// @param seller_ account that receives the price
    /// @param keyId_ an active key
    /// @param closesAt_ unix seconds
    /// @param reservePrice_ wei, not zero
    /// @param minimumDeposit_ wei, at least the reserve price
    constructor(
        IGateway gateway_,
        address seller_,
        bytes32 keyId_,
        uint64 closesAt_,
        uint96 reservePrice_,
        uint96 minimumDeposit_
    ) GatewayClient(gateway_) {
        if (reservePrice_ == 0 || minimumDeposit_ < reservePrice_) {
            revert PricesInvalid(reservePrice_, minimumDeposit_);
        }
        (seller, keyId, closesAt) = (seller_, keyId_, closesAt_);
        (reservePrice, minimumDeposit) = (reservePrice_, minimumDeposit_);
    }

    /*//////////////////////////////////////////////////////////////
                                BIDDING
    //////////////////////////////////////////////////////////////*/

    /// @notice Places a bid of at most msg.value, encrypted for this app, msg.sender and `salt`. Returns its number.
    function bid(bytes32 salt, bytes calldata ciphertext) external payable returns (uint256 number) {
        if (block.timestamp >= closesAt) revert AuctionClosed();
        if (msg.value < minimumDeposit) revert DepositTooSmall(msg.value, minimumDeposit);
        if (ciphertext.length != CIPHERTEXT_BYTES) revert BidSizeWrong();
        bytes32 handle = _register(msg.sender, salt, keyId, ciphertext);
        number = bids.length;
        bids.push(Bid(msg.sender, msg.value.toUint96(), handle));
        _sealed.insert(_rankOf(number));
        emit BidPlaced(number, msg.sender, handle, msg.value);
    }

    /// @notice How many bids there are.
    function bidCount() external view returns (uint256) {
        return bids.length;
    }

    /*//////////////////////////////////////////////////////////////
                               REVELATION
    //////////////////////////////////////////////////////////////*/

    /// @notice Requests the next round of bids once the auction has closed, or the last round again if its request
    /// expired. Anyone may call it, until the auction is decided. msg.value is the fee; the gateway credits msg.sender
    /// with what exceeds it.
    function reveal() external payable {
        if (block.timestamp < closesAt) revert AuctionStillOpen();
        if (_isAbandoned()) revert AuctionAbandoned();
        if (requestId == 0) {
            if (isDecided()) revert AlreadyDecided();
            _takeRound();
        } else {
            (State state,,,,) = gateway.statusOf(requestId);
            if (state != State.EXPIRED) revert RevealPending();
        }
        bytes32[] memory handles = new bytes32[](_round.length);
        for (uint256 i; i < handles.length; ++i) {
            handles[i] = bids[_round[i]].handle;
        }
        Options memory options = _options(Proof.QUORUM, _callbackGas(), LIFETIME, msg.sender);
        requestId = _request(handles, this.bidsOpened.selector, options, msg.value);
        emit RevealRequested(requestId, handles.length);
    }

    /// @notice The gateway's callback. A bid is void if it was not opened, is not a 32-byte amount, is below the reserve
    /// price or exceeds its deposit. Of equal bids the one with the larger deposit wins, then the earlier one.
    function bidsOpened(uint256, bytes32[] calldata, Status[] calldata statuses, bytes[] calldata plaintexts)
        external
        onlyGateway
    {
        if (_isAbandoned()) revert AuctionAbandoned();
        delete requestId;
        (uint96 highest, uint32 best) = (price, _best);
        for (uint256 i; i < statuses.length; ++i) {
            uint32 number = _round[i];
            (bool ok, uint256 amount) = _asUint256(statuses[i], plaintexts[i]);
            if (!ok || amount < reservePrice || amount > bids[number].deposit) {
                emit BidVoid(number, statuses[i]);
            } else if (amount > highest) {
                (highest, best) = (uint96(amount), number + 1);
            }
        }
        (price, _best) = (highest, best);
        if (isDecided()) emit AuctionDecided(winner(), highest);
        else _onUndecided();
    }

    /// @notice Whether the auction has closed and no sealed bid can beat the best one.
    function isDecided() public view returns (bool) {
        return block.timestamp >= closesAt && requestId == 0 && !_canBeBeaten();
    }

    /// @notice The highest bidder once the auction is decided; zero before, and if no bid was valid.
    function winner() public view returns (address) {
        return _best != 0 && isDecided() ? bids[_best - 1].bidder : address(0);
    }

    /*//////////////////////////////////////////////////////////////
                                  MONEY
    //////////////////////////////////////////////////////////////*/

    /// @notice Pays the seller once the auction is decided. Anyone may call it.
    function settle() external {
        if (!isDecided()) revert NotDecided();
        if (settled || _best == 0) revert NothingDue();
        settled = true;
        emit AuctionSettled(winner(), price);
        _send(seller, price);
    }

    /// @notice Returns a deposit to its bidder as soon as the bid cannot win, and what exceeds the price to the winner.
    /// Anyone may call it. If the auction is not decided within 30 days of its close, all deposits are returned.
    function withdraw(uint256 number) external {
        Bid storage entry = bids[number];
        uint256 amount = entry.deposit;
        bool leads = number + 1 == _best;
        if (isDecided()) {
            if (leads && amount != 0) amount -= price;
        } else if (!_isAbandoned() && (leads || _isInPlay(number))) {
            revert BidInPlay();
        }
        if (amount == 0) revert NothingDue();
        delete entry.deposit;
        _send(entry.bidder, amount);
    }

    function _send(address to, uint256 amount) internal {
        (bool ok,) = to.call{value: amount}("");
        if (!ok) revert TransferFailed();
    }

    /*//////////////////////////////////////////////////////////////
                                INTERNALS
    //////////////////////////////////////////////////////////////*/

    /// @dev Called when a round was opened and another is needed.
    function _onUndecided() internal virtual {}

    /// @dev Gas for `bidsOpened` of the round that was just taken.
    function _callbackGas() internal view virtual returns (uint32) {
        return 300_000;
    }

    /// @dev Takes the sealed bids with the largest deposits, as far as they can beat the best bid.
    function _takeRound() private {
        delete _round;
        while (_round.length < ROUND && _canBeBeaten()) {
            _round.push(uint32(_sealed.pop()));
        }
    }

    /// @dev Whether a bid that no round has taken may exceed the best one. An equal bid would lose.
    function _canBeBeaten() internal view returns (bool) {
        return _sealed.length() != 0 && type(uint96).max - (_sealed.peek() >> 160) > price;
    }

    /// @dev Whether a bid that does not lead can still win an undecided auction.
    function _isInPlay(uint256 number) private view returns (bool) {
        if (bids[number].deposit <= price) return false;
        uint256 firstUnopened = requestId == 0 ? _sealed.peek() : _rankOf(_round[0]);
        return _rankOf(number) >= firstUnopened;
    }

    /// @dev The deposit's complement (96 bits) | the bid's number (160).
    function _rankOf(uint256 number) private view returns (uint256) {
        return uint256(type(uint96).max - bids[number].deposit) << 160 | number;
    }

    function _isAbandoned() internal view returns (bool) {
        return block.timestamp > closesAt + GIVE_UP_AFTER && !isDecided();
    }
}
