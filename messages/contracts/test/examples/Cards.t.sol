// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {IGateway} from "../../src/IGateway.sol";
import {Status} from "../../src/Messages.sol";
import {MockGateway} from "../../src/MockGateway.sol";
import {Cards} from "../../src/examples/Cards.sol";
import {Test} from "../Test.sol";

/// @notice As a dApp's own tests would: with the mock alone.
contract CardsTest is Test {
    MockGateway internal mock;
    Cards internal cards;

    function setUp() public {
        mock = MockGateway(create("MockGateway.sol", ""));
        cards = Cards(create("Cards.sol", abi.encode(mock, bytes32("key"), 1 ether)));
    }

    function test_eachPlayerSeesHisOwnHandOnly() public {
        deal([30, 31, 32, 33]);
        for (uint256 i; i < 4; ++i) {
            bytes32 hand = handOf(i);
            assertEq(cards.pointsOf(uint256(bytes32(mock.read(player(i), address(0), hand)))), 30 + i, "own");
            vm.expectPartialRevert(IGateway.GatewayAclDenied.selector);
            mock.read(player(i + 1), address(0), hand);
            assertFalse(mock.isAllowed(hand, player(i)), "a player cannot have his hand published early");
        }
    }

    function test_theBestHandThatStayedWinsAndFoldedOnesStayHidden() public {
        deal([30, 50, 40, 20]);
        stay(0);
        stay(2);
        stay(3);
        assertTrue(mock.fulfil(show()), "callback");
        (,,, uint8 points,) = cards.seats(1);
        assertEq(points, 0, "folded");
        vm.warp(clock() + 365 days);
        payOut([0, 0, 7, 0]);
    }

    function test_equalHandsShareThePot() public {
        deal([40, 30, 40, 20]);
        for (uint256 i; i < 4; ++i) {
            stay(i);
        }
        (uint256 first, uint256 second) = (show(), show());
        assertTrue(mock.fulfil(first) && mock.fulfil(second), "callbacks");
        payOut([4, 0, 4, 0]);
    }

    function test_handsAreDealtOnceAndAfterTheBlockOfTheLastPlayer() public {
        seat(4);
        vm.expectRevert(Cards.CardsNotNow.selector);
        cards.join{value: 1 ether}();
        vm.expectRevert(Cards.CardsNotNow.selector);
        cards.deal();
        vm.roll(100);
        cards.deal();
        vm.roll(101);
        vm.expectRevert(Cards.CardsNotNow.selector);
        cards.deal();
    }

    function test_bettingEndsBeforeHandsAreShown() public {
        deal([30, 31, 32, 33]);
        stay(0);
        vm.expectRevert(Cards.CardsNotYourSeat.selector);
        cards.stay{value: 1 ether}(1);
        vm.warp(cards.endsAt() - 1);
        vm.expectRevert(Cards.CardsNotNow.selector);
        cards.show{value: 1 ether}();
        show();
        vm.expectRevert(Cards.CardsNotNow.selector);
        stay(1);
    }

    function test_aDeniedHandMakesNoWinnerAndStakesComeBack() public {
        deal([50, 30, 20, 20]);
        stay(0);
        stay(1);
        Status[] memory statuses = new Status[](2);
        (statuses[0], statuses[1]) = (Status.POLICY, Status.OPENED);
        mock.answer(show(), statuses);
        vm.warp(cards.voidAt() - 1);
        payOut([0, 0, 0, 0]);
        uint256 late = cards.show{value: 1 ether}();
        vm.warp(clock() + 1);
        mock.fulfil(late);
        payOut([2, 2, 1, 1]);
    }

    function test_stakesComeBackIfAllFold() public {
        deal([30, 31, 32, 33]);
        vm.warp(cards.endsAt());
        payOut([1, 1, 1, 1]);
    }

    function test_stakesComeBackIfTheTableStaysEmpty() public {
        seat(3);
        vm.warp(cards.voidAt());
        assertEq(cards.owedTo(2), 1 ether, "owed");
        vm.expectRevert(Cards.CardsNotNow.selector);
        cards.join{value: 1 ether}();
    }

    function player(uint256 i) internal pure returns (address) {
        return address(uint160(0xa00 + i));
    }

    function handOf(uint256 i) internal view returns (bytes32 hand) {
        (,,,, hand) = cards.seats(i);
    }

    function seat(uint256 players) internal {
        for (uint256 i; i < players; ++i) {
            vm.deal(player(i), 2 ether);
            vm.prank(player(i));
            cards.join{value: 1 ether}();
        }
    }

    /// @dev Deals hands with these points.
    function deal(uint8[4] memory points) internal {
        seat(4);
        vm.roll(100);
        cards.deal();
        for (uint256 i; i < 4; ++i) {
            uint256 number;
            while (cards.pointsOf(number) != points[i]) ++number;
            mock.setNumber(handOf(i), number);
        }
    }

    function stay(uint256 i) internal {
        vm.prank(player(i));
        cards.stay{value: 1 ether}(i);
    }

    function show() internal returns (uint256) {
        vm.warp(cards.endsAt());
        return cards.show{value: 1 ether}();
    }

    /// @dev Each player can withdraw so many coins, once.
    function payOut(uint8[4] memory coins) internal {
        for (uint256 i; i < 4; ++i) {
            uint256 before = player(i).balance;
            vm.startPrank(player(i));
            if (coins[i] != 0) cards.withdraw(i);
            vm.expectRevert(Cards.CardsNothingOwed.selector);
            cards.withdraw(i);
            vm.stopPrank();
            assertEq(player(i).balance - before, uint256(coins[i]) * 1 ether, "paid");
        }
    }
}
