// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {MockAlarm} from "../../src/MockAlarm.sol";
import {MockGateway} from "../../src/MockGateway.sol";
import {OpenAuction, SealedBidAuction} from "../../src/examples/OpenAuction.sol";
import {Test} from "../Test.sol";

/// @dev With the mocks, as the author of a dApp would test it. SealedBidAuction.t.sol has the rules of bidding.
contract OpenAuctionTest is Test {
    address internal constant SELLER = address(0x5e11);
    uint256 internal constant BUDGET = 0.1 ether;

    MockGateway internal gateway;
    MockAlarm internal alarms;
    OpenAuction internal auction;

    function setUp() public {
        gateway = MockGateway(create("MockGateway.sol", ""));
        alarms = MockAlarm(create("MockAlarm.sol", ""));
        bytes memory code = bytes.concat(
            vm.getCode("OpenAuction.sol"),
            abi.encode(gateway, alarms, SELLER, keccak256("key"), clock() + 1 days, 1 ether, 1 ether)
        );
        uint256 value = BUDGET + 2 * alarms.feeOf(2_000_000);
        assembly ("memory-safe") {
            sstore(auction.slot, create(value, add(code, 0x20), mload(code)))
        }
    }

    /// @dev Equal deposits are the worst case: every bid has to be opened, in 32 rounds.
    function test_500BidsOpenThemselves() public {
        for (uint256 i; i < 500; ++i) {
            bid(i == 321 ? 9 ether : 1 ether + i);
        }
        ring();
        for (uint256 round = 1; round <= 32; ++round) {
            assertEq(auction.requestId(), round, "requested");
            assertTrue(gateway.fulfil(round), "opened");
        }
        assertEq(auction.winner(), bidder(321), "winner");
        auction.settle();
        auction.returnBudget();
        assertEq(SELLER.balance, 9 ether + BUDGET - 32 * gateway.price(), "price, and the rest of the budget");
        assertEq(address(auction).balance, 500 * 10 ether - 9 ether, "the deposits paid no fee");
    }

    function test_withoutABidTheBudgetGoesBack() public {
        vm.expectRevert(SealedBidAuction.NotDecided.selector);
        auction.returnBudget();
        ring();
        auction.returnBudget();
        assertEq(SELLER.balance, BUDGET, "budget");
    }

    /// @dev The results of the round before stay, and deposits are never used for a fee.
    function test_whenTheBudgetIsUsedUpAnyoneGoesOn() public {
        for (uint256 i; i < 17; ++i) {
            bid(1 ether + i);
        }
        gateway.setPrice(BUDGET);
        ring();
        assertTrue(gateway.fulfil(1), "opened");
        assertTrue(auction.requestId() == 0 && !auction.isDecided(), "it waits");
        auction.reveal{value: BUDGET}();
        gateway.fulfil(2);
        assertEq(auction.winner(), bidder(16), "winner");
    }

    function test_aStrangerWhoRevealsFirstSpoilsNothing() public {
        bid(2 ether);
        vm.warp(auction.closesAt());
        auction.reveal{value: gateway.price()}();
        ring();
        gateway.fulfil(1);
        assertEq(auction.winner(), bidder(0), "winner");
        assertEq(auction.budget(), BUDGET, "budget");
    }

    function test_ifTheAlarmNeverRingsAllComesBack() public {
        bid(2 ether);
        vm.warp(auction.closesAt() + 30 days + 1);
        auction.withdraw(0);
        assertEq(bidder(0).balance, 10 ether, "deposit");
        alarms.expire(auction.alarm());
        alarms.withdraw(SELLER);
        assertEq(SELLER.balance, BUDGET + 2 * alarms.feeOf(2_000_000), "budget and fee");
    }

    function test_ifNoBidIsEverOpenedAllComesBack() public {
        bid(2 ether);
        ring();
        vm.warp(auction.closesAt() + 30 days + 1);
        gateway.expireNow(1);
        auction.withdraw(0);
        auction.returnBudget();
        assertEq(bidder(0).balance, 10 ether, "deposit");
        assertEq(SELLER.balance, BUDGET, "budget, with the fee of the request");
    }

    function bidder(uint256 number) internal pure returns (address) {
        return address(uint160(0xb1d0 + number));
    }

    /// @dev The next bid, by an account of its own.
    function bid(uint256 amount) internal {
        address account = bidder(auction.bidCount());
        bytes memory ciphertext = gateway.encrypt(abi.encode(amount));
        vm.deal(account, 10 ether);
        vm.prank(account);
        auction.bid{value: 10 ether}(0, ciphertext);
    }

    function ring() internal {
        vm.warp(auction.closesAt());
        assertTrue(alarms.ring(auction.alarm()), "the alarm's callback");
    }
}
