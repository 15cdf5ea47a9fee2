// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {Access} from "../src/IAccessPolicy.sol";
import {IGateway} from "../src/IGateway.sol";
import {Options, Outcome, Proof, Request, Status} from "../src/Messages.sol";
import {ForgeGateway} from "../src/ForgeGateway.sol";
import {RecordingApp} from "./apps/RecordingApp.sol";
import {Test} from "./Test.sol";
import {Vectors} from "./Vectors.sol";

contract ForgeGatewayTest is Test {
    ForgeGateway internal gateway = new ForgeGateway("key");
    RecordingApp internal app = new RecordingApp(gateway);
    address internal constant ADA = address(0xa);
    address internal constant BLAISE = address(0xb);

    function setUp() public {
        vm.deal(address(app), 10 ether);
    }

    /// @dev The npm package made the vector for the address that forge gives the first contract of a test.
    function test_encryptsAsTheNpmPackageDoes() public {
        assertEq(abi.encodePacked(address(gateway)), Vectors.GATEWAY, "address");
        assertEq(gateway.registry().keyOf("key").mpk, Vectors.MPK, "master key");
        address other = address(bytes20(hex"2222222222222222222222222222222222222222"));
        address owner = address(bytes20(hex"3333333333333333333333333333333333333333"));
        bytes memory ciphertext = gateway.encrypt(other, owner, Vectors.INPUT_SALT, Vectors.SEALED_MESSAGE);
        assertEq(ciphertext, Vectors.SEALED, "ciphertext");
    }

    function test_opensWhatWasEncryptedForTheApp() public {
        bytes memory ciphertext = gateway.encrypt(address(app), ADA, "salt", "hello");
        bytes32[] memory handles = new bytes32[](2);
        handles[0] = app.register(ADA, "salt", "key", ciphertext);
        handles[1] = app.register(BLAISE, "salt", "key", ciphertext); // copied
        assertTrue(gateway.fulfil(ask(handles, Proof.QUORUM)), "callback");
        (Status status, bytes memory plaintext) = app.seen(0);
        assertTrue(status == Status.OPENED, "opened");
        assertEq(plaintext, "hello", "plaintext");
        (status,) = app.seen(1);
        assertTrue(status == Status.MALFORMED, "the copy does not open");
    }

    function test_theGatewayRefusesAnotherPlaintext() public {
        bytes32[] memory handles = new bytes32[](1);
        handles[0] = app.register(ADA, "salt", "key", gateway.encrypt(address(app), ADA, "salt", "hello"));
        uint256 id = ask(handles, Proof.OPENING);
        Request memory request = gateway.requestOf(id);
        Outcome[] memory outcomes = gateway.outcomesOf(id);
        outcomes[0].plaintext = "jello";
        bytes memory attestation = gateway.attest(id, outcomes); // not even the quorum can change it
        vm.expectRevert(abi.encodeWithSelector(IGateway.GatewayOpeningInvalid.selector, handles[0]));
        gateway.settle(id, request, outcomes, attestation);
        assertTrue(gateway.reject(id, Status.POLICY), "callback");
    }

    function test_drawsANumberThatThePlayerReadsAndTheGatewayAccepts() public {
        bytes32[] memory handles = new bytes32[](1);
        vm.startPrank(address(app));
        handles[0] = gateway.draw(ADA, "salt", "key");
        gateway.allowRead(handles[0], ADA, clock());
        vm.stopPrank();
        bytes memory own = gateway.read(ADA, address(0), handles[0]);
        assertTrue(gateway.fulfil(ask(handles, Proof.OPENING)), "callback");
        (Status status, bytes memory shown) = app.seen(0);
        assertTrue(status == Status.OPENED && shown.length == 32, "opened");
        assertEq(shown, own, "number");
    }

    function test_onlyReadersRead() public {
        bytes32 handle = app.register(ADA, "salt", "key", gateway.encrypt(address(app), ADA, "salt", "hello"));
        assertEq(gateway.read(address(app), address(0), handle), "hello", "the app");
        vm.expectRevert(
            abi.encodeWithSelector(ForgeGateway.ForgeReadRefused.selector, handle, Access.NOT_GRANTED)
        );
        gateway.read(BLAISE, address(0), handle);
        vm.prank(address(app));
        gateway.allowRead(handle, BLAISE, clock() + 30 days);
        assertEq(gateway.read(BLAISE, address(0), handle), "hello", "for a month");
        vm.warp(clock() + 30 days + 1);
        vm.expectRevert(
            abi.encodeWithSelector(ForgeGateway.ForgeReadRefused.selector, handle, Access.GRANT_EXPIRED)
        );
        gateway.read(BLAISE, address(0), handle);
    }

    function ask(bytes32[] memory handles, Proof proof) internal returns (uint256) {
        Options memory o = Options(proof, 500_000, clock() + 1 hours, ADA);
        return app.requestPaying(handles, app.onDecrypted.selector, o, gateway.price());
    }
}
