// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {GatewayClient} from "../../src/GatewayClient.sol";
import {Status} from "../../src/Messages.sol";
import {MockGateway} from "../../src/MockGateway.sol";
import {Raffle} from "../../src/examples/Raffle.sol";
import {Test} from "../Test.sol";

/// @notice As a dApp's own tests would: with the mock alone.
contract RaffleTest is Test {
    address internal constant ADA = address(0xada);
    address internal constant BLAISE = address(0xb1a);

    MockGateway internal mock;
    Raffle internal raffle;

    /// @dev Ada has tickets 0 and 2, Blaise has ticket 1.
    function setUp() public {
        mock = MockGateway(create("MockGateway.sol", ""));
        raffle = Raffle(create("Raffle.sol", abi.encode(mock, bytes32("key"), 1 ether, clock() + 1 hours)));
        buy(ADA);
        buy(BLAISE);
        buy(ADA);
    }

    function test_theNumberDecidesWhoGetsAll() public {
        uint256 id = closeAndDraw();
        mock.setNumber(raffle.number(), 3001);
        assertTrue(mock.fulfil(id), "callback");
        assertEq(raffle.winner(), BLAISE, "winner");
        getsNothing(ADA);
        gets(BLAISE, 3 ether);
        vm.warp(clock() + 365 days);
        getsNothing(ADA);
        vm.expectRevert(Raffle.RaffleNothingToDraw.selector);
        raffle.draw{value: 1 ether}();
    }

    function test_noBlockHasBothATicketAndTheDraw() public {
        vm.warp(raffle.closesAt() - 1);
        vm.expectRevert(Raffle.RafflePriceWrong.selector);
        raffle.buy{value: 2 ether}();
        vm.expectRevert(Raffle.RaffleNothingToDraw.selector);
        raffle.draw{value: 1 ether}();
        closeAndDraw();
        vm.expectRevert(Raffle.RaffleClosed.selector);
        raffle.buy{value: 1 ether}();
    }

    function test_askingAgainDrawsNoOtherNumber() public {
        mock.expireNow(closeAndDraw());
        bytes32 first = raffle.number();
        vm.roll(100);
        mock.reject(raffle.draw{value: 1 ether}(), Status.POLICY);
        assertEq(raffle.winner(), address(0), "a rejection decides nothing");
        mock.fulfil(raffle.draw{value: 1 ether}());
        assertEq(raffle.number(), first, "handle");
        assertEq(raffle.winner(), raffle.tickets(uint256(bytes32(mock.plaintextOf(first))) % 3), "winner");
    }

    function test_stakesComeBackIfNoNumberComes() public {
        vm.warp(raffle.closesAt() + raffle.PATIENCE() - 1);
        uint256 id = raffle.draw{value: 1 ether}();
        getsNothing(ADA);
        vm.warp(clock() + 1);
        gets(ADA, 2 ether);
        mock.fulfil(id);
        assertEq(raffle.winner(), address(0), "a late number decides nothing");
        gets(BLAISE, 1 ether);
    }

    function test_onlyTheGatewayDeliversANumber() public {
        vm.expectPartialRevert(GatewayClient.GatewayClientOnlyGateway.selector);
        raffle.drawn(1, new bytes32[](1), new Status[](1), new bytes[](1));
    }

    function buy(address buyer) internal {
        vm.deal(buyer, 1 ether);
        vm.prank(buyer);
        raffle.buy{value: 1 ether}();
    }

    function closeAndDraw() internal returns (uint256) {
        vm.warp(raffle.closesAt());
        return raffle.draw{value: 1 ether}();
    }

    function gets(address account, uint256 amount) internal {
        vm.prank(account);
        raffle.withdraw();
        assertEq(account.balance, amount, "paid");
        getsNothing(account);
    }

    function getsNothing(address account) internal {
        vm.expectRevert(Raffle.RaffleNothingOwed.selector);
        vm.prank(account);
        raffle.withdraw();
    }
}
