// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {Access, IAccessPolicy} from "../src/IAccessPolicy.sol";
import {IReadRule, MAY_READ} from "../src/IReadRule.sol";
import {Club} from "./apps/Club.sol";
import {Base} from "./Base.sol";

/// @title RulesTest
/// @notice An app decides by its own function who reads, and can harm nobody but its own users by it.
contract RulesTest is Base {
    address internal constant BOB = address(0xb0b);

    Club internal club;
    bytes32 internal handle;

    function setUp() public override {
        super.setUp();
        club = new Club(gateway);
        handle = club.register("salt", KEY_ID, seal("seed", "for members").ciphertext);
    }

    function test_anAppAdmitsAndRefusesReaders() public {
        assertAccess(address(club), handle, Access.ALLOWED);
        assertAccess(address(0), handle, Access.NOT_GRANTED); // who does not name the app has no right
        club.setRule(Club.Mood.RETURNS, 0, 32);
        assertAccess(address(club), handle, Access.NOT_DELEGATED);
        vm.prank(address(club));
        registry.delegate(BOB, address(club), clock());
        assertAccess(address(club), handle, Access.ALLOWED); // a delegation needs no rule
        vm.warp(clock() + 1);
        assertAccess(address(club), handle, Access.DELEGATION_EXPIRED);
        club.setRule(Club.Mood.RETURNS, MAY_READ, 32);
        assertAccess(address(club), handle, Access.ALLOWED);
    }

    /// @dev Those who lend an app a secret want it opened, and not shown to the app's members.
    function test_aRuleDecidesAboutNoSecretOfAnotherApp() public {
        (bytes32 lent,) = register("lent", 32);
        app.allow(lent, address(club));
        assertAccess(address(club), lent, Access.NOT_DELEGATED);
        assertAccess(address(app), lent, Access.NOT_DELEGATED); // which has no rule
        assertAccess(address(app), handle, Access.NOT_GRANTED);
    }

    function test_anyOtherAnswerRefuses() public {
        // Some wallets answer every unknown call with its selector.
        refuses(Club.Mood.RETURNS, IReadRule.mayRead.selector, 32);
        refuses(Club.Mood.RETURNS, bytes32(uint256(1)), 32);
        refuses(Club.Mood.RETURNS, MAY_READ, 0);
        refuses(Club.Mood.RETURNS, MAY_READ, 31);
        refuses(Club.Mood.RETURNS, MAY_READ, 64);
        refuses(Club.Mood.RETURNS, MAY_READ, 100_000);
        refuses(Club.Mood.REVERTS, MAY_READ, 32);
    }

    /// @dev A wallet with a secret of its own answers every call with a word of the call. An account may get such code
    /// after it has registered (EIP-7702).
    function test_aFallbackThatEchoesAdmitsNoReader() public {
        address wallet = address(0x3a11e7);
        bytes memory ciphertext = seal("seed", "private").ciphertext;
        vm.prank(wallet);
        bytes32 own = gateway.register(wallet, "salt", KEY_ID, ciphertext);
        for (uint8 offset; offset < 68; offset += 4) {
            // PUSH1 offset, CALLDATALOAD, and return the word.
            bytes memory echo = abi.encodePacked(hex"60", offset, hex"355f5260205ff3");
            vm.etch(wallet, echo);
            assertAccess(wallet, own, Access.NOT_DELEGATED);
            vm.etch(address(0xec40), echo);
            vm.etch(wallet, abi.encodePacked(hex"ef0100", address(0xec40)));
            (, bytes memory answer) = wallet.staticcall("");
            assertEq(answer.length, 32, "the delegated code runs");
            assertAccess(wallet, own, Access.NOT_DELEGATED);
        }
    }

    /// @dev So an answer cannot depend on the party that asks, or on the gas that its endpoint allows.
    function test_aRuleSeesOneCallerAndOneAmountOfGas() public {
        // Returns MAY_READ if the registry calls and 99,998 gas are left after GAS.
        vm.etch(
            address(club),
            abi.encodePacked(hex"5a6201869e1473", registry, hex"3314167f", MAY_READ, hex"025f5260205ff3")
        );
        for (uint256 i = 1; i <= 3; ++i) {
            vm.prank(address(uint160(0xca11e7 + i)));
            (Access[] memory access,,,) =
                registry.userAccess{gas: 10 ** i * 20_000}(BOB, address(club), one(handle), 0);
            assertTrue(access[0] == Access.ALLOWED, "access");
        }
    }

    /// @dev A rule may not change what it is asked about, nor ask about itself.
    function test_aRuleThatReentersRefuses() public {
        refuses(Club.Mood.GRANTS, MAY_READ, 32);
        assertEq(gateway.readableUntil(handle, BOB), 0, "granted nothing");
        refuses(Club.Mood.REENTERS, MAY_READ, 32);
    }

    /// @dev The other secrets of a read are decided all the same, and nodes serve the call: they allow 50 million gas.
    function test_aRuleThatBurnsItsGasCosts100kAHandle() public {
        (bytes32 own,) = register("own", 32);
        vm.prank(address(app));
        registry.delegate(BOB, address(app), type(uint64).max);
        club.setRule(Club.Mood.BURNS, MAY_READ, 32);
        bytes32[] memory handles = new bytes32[](16);
        for (uint256 i; i < 15; ++i) {
            handles[i] = handle;
        }
        handles[15] = own;
        uint256 before = gasleft();
        (Access[] memory access,,,) = registry.userAccess(BOB, address(club), handles, 0);
        assertLe(before - gasleft(), 1_900_000, "gas");
        assertTrue(access[0] == Access.NOT_DELEGATED && access[15] == Access.NOT_GRANTED, "access");
    }

    /// @dev An honest rule that runs out of gas would seem to refuse.
    function test_aCallWithTooLittleGasFailsInsteadOfRefusing() public {
        vm.expectRevert(IAccessPolicy.GatewayRuleGasMissing.selector);
        registry.userAccess{gas: 110_000}(BOB, address(club), one(handle), 0);
    }

    /// @dev Parties ask at their final block and at the newest one, so nothing may remain of an earlier answer.
    function test_eachBlockHasItsOwnAnswer() public {
        for (uint256 i; i < 4; ++i) {
            vm.roll(1001 + i);
            club.setRule(Club.Mood.RETURNS, i % 2 == 0 ? MAY_READ : bytes32(0), 32);
            assertAccess(address(club), handle, i % 2 == 0 ? Access.ALLOWED : Access.NOT_DELEGATED);
        }
    }

    function test_governanceStopsWhatARuleAdmits() public {
        vm.prank(GOVERNOR);
        registry.pause();
        assertAccess(address(club), handle, Access.PAUSED);
        deny(bytes32(uint256(uint160(BOB))));
        assertAccess(address(club), handle, Access.DENIED);
    }

    function refuses(Club.Mood mood, bytes32 word, uint256 length) internal {
        club.setRule(mood, word, length);
        assertAccess(address(club), handle, Access.NOT_DELEGATED);
    }

    function assertAccess(address delegator, bytes32 asked_, Access want) internal view {
        (Access[] memory access,,,) = registry.userAccess(BOB, delegator, one(asked_), 0);
        assertEq(uint256(access[0]), uint256(want), "access");
    }
}
