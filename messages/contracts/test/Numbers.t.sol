// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {GatewayClient} from "../src/GatewayClient.sol";
import {GatewayContract} from "../src/GatewayContract.sol";
import {Access} from "../src/IAccessPolicy.sol";
import {IGateway} from "../src/IGateway.sol";
import {IKMSRegistry} from "../src/IKMSRegistry.sol";
import {KMSRegistry} from "../src/KMSRegistry.sol";
import {Options, Outcome, Proof, Request, State, Status} from "../src/Messages.sol";
import {Digests} from "../src/lib/Digests.sol";
import {Base, Sealed} from "./Base.sol";
import {Vm} from "./Test.sol";
import {Vectors} from "./Vectors.sol";

/// @title NumbersTest
/// @notice A handle has one number. No account can choose it, draw it again or keep it from being drawn.
contract NumbersTest is Base {
    /// @dev Names and numbers are those of the npm package vetkeys, which Go is tested against, too.
    function test_vectors() public {
        string memory json = vm.readFile("../../crypto/vetkd/testdata/numbers.json");
        address at = address(bytes20(Vectors.GATEWAY));
        vm.etch(at, address(gateway).code);
        KMSRegistry keys = newRegistry(at, address(this), 0);
        keys.stageKey(config(KEY_ID));
        vm.setBlockhash(block.number - 1, bytes32(vm.parseJsonBytes(json, ".parent")));
        uint256 i;
        for (; vm.keyExistsJson(json, string.concat(".numbers[", vm.toString(i), "]")); ++i) {
            vm.prank(address(bytes20(vm.parseJsonBytes(json, ".app"))));
            bytes32 handle = GatewayContract(at)
                .draw(address(bytes20(vm.parseJsonBytes(json, ".owner"))), bytes32(i), KEY_ID);
            assertEq(handle, bytes32(field(json, i, "handle")), "handle");
            (bytes32 id, bytes32 number) = (bytes32(field(json, i, "id")), bytes32(field(json, i, "number")));
            assertTrue(keys.verifyNumber(KEY_ID, id, field(json, i, "signature"), number), "number");
            assertFalse(keys.verifyNumber("unknown", id, field(json, i, "signature"), number), "unknown key");
        }
        assertEq(i, 4, "vectors");
    }

    function test_aNumberReachesTheAppWithEitherProof() public {
        for (uint256 i; i < 2; ++i) {
            Outcome memory outcome = drawn(bytes32(i));
            (uint256 id, Request memory request) = ask(one(outcome), i == 0 ? Proof.OPENING : Proof.QUORUM);
            gateway.settle(id, request, one(outcome), i == 0 ? bytes("") : attest(id, request, one(outcome)));
            (Status status, bytes memory number) = app.seen(0);
            assertTrue(status == Status.OPENED && app.lastId() == id, "opened");
            assertEq(number, outcome.plaintext, "number");
            assertTrue(gateway.verifyOpening(KEY_ID, outcome), "for apps that fetch results themselves");
        }
    }

    function test_oneRequestOpensSecretsAndNumbers() public {
        Outcome[] memory outcomes = new Outcome[](2);
        (bytes32 handle, Sealed memory s) = register("secret", 32);
        (outcomes[0], outcomes[1]) = (opened(handle, "secret", s), drawn("number"));
        callbackGas = 400_000;
        (uint256 id, Request memory request) = ask(outcomes, Proof.OPENING);
        gateway.settle(id, request, outcomes, "");
        (, bytes memory number) = app.seen(1);
        assertEq(number, outcomes[1].plaintext, "number");
    }

    /// @dev Not even with the quorum's attestation.
    function test_aChosenNumberIsRefused() public {
        Outcome memory right = drawn("salt");
        (uint256 id, Request memory request) = ask(one(right), Proof.QUORUM);
        Outcome[] memory wrong = new Outcome[](9);
        for (uint256 i; i < wrong.length; ++i) {
            wrong[i] = numberOf(right.handle, right.inputId, "kmsgateway/random/v1");
        }
        wrong[0].plaintext = abi.encode(7);
        wrong[1].plaintext = bytes.concat(right.plaintext, hex"00");
        wrong[2] = numberOf(right.handle, right.inputId, "kmsgateway/attest/v1"); // another purpose
        wrong[3] = numberOf(right.handle, right.inputId, "kmsgateway/decrypt/v1");
        wrong[4] = numberOf(right.handle, drawn("other").inputId, "kmsgateway/random/v1"); // another identity
        wrong[5] = drawn("third");
        (wrong[5].handle, wrong[5].inputId) = (right.handle, right.inputId);
        wrong[6].c1 = new bytes(96); // infinity
        wrong[7].c1 = bytes.concat(right.c1, hex"00");
        wrong[8].c1[95] ^= 0x01; // no point, but it has the same compressed form and so the same hash
        for (uint256 i; i < wrong.length; ++i) {
            bytes memory attestation = attest(id, request, one(wrong[i]));
            vm.expectRevert(abi.encodeWithSelector(IGateway.GatewayOpeningInvalid.selector, right.handle));
            gateway.settle(id, request, one(wrong[i]), attestation);
        }
    }

    /// @dev A quorum can sign any identity, and still cannot deliver a wrong plaintext.
    function test_aSecretCannotBeSettledAsANumber() public {
        (uint256 id, Request memory request, Outcome[] memory outcomes) = pending("secret", 32, Proof.OPENING);
        outcomes[0] = numberOf(outcomes[0].handle, outcomes[0].inputId, "kmsgateway/random/v1");
        vm.expectPartialRevert(IGateway.GatewayOpeningInvalid.selector);
        gateway.settle(id, request, outcomes, "");
    }

    function test_askingAgainGivesTheSameNumber() public {
        Outcome memory outcome = drawn("salt");
        (uint256 id, Request memory request) = ask(one(outcome), Proof.OPENING);
        vm.warp(clock() + 1 days);
        vm.roll(2000);
        gateway.expire(id, request, one(outcome.handle));
        for (uint256 i; i < 2; ++i) {
            (id, request) = ask(one(outcome), Proof.OPENING);
            gateway.settle(id, request, one(outcome), "");
            (, bytes memory number) = app.seen(0);
            assertEq(number, outcome.plaintext, "number");
        }
    }

    /// @dev A number that became known before a deep reorg is worthless after it.
    function test_anotherHistoryHasAnotherNumber() public {
        uint256 before = vm.snapshotState();
        vm.setBlockhash(block.number - 1, "one history");
        bytes32 first = drawn("salt").inputId;
        vm.revertToState(before);
        vm.setBlockhash(block.number - 1, "another");
        assertTrue(drawn("salt").inputId != first, "identity");
    }

    function test_aSaltDrawsOnceInABlock() public {
        bytes32 handle = drawn("salt").handle;
        vm.expectRevert(abi.encodeWithSelector(IGateway.GatewayAlreadyDrawn.selector, handle));
        vm.prank(address(app));
        gateway.draw(OWNER, "salt", KEY_ID);
        assertTrue(gateway.draw(OWNER, "salt", KEY_ID) != handle, "another app has its own numbers");
    }

    /// @dev A player knows the salt of the coming draw, and registers a secret under it in the same app.
    function test_aSecretNeitherObstructsADrawNorSharesItsIdentity() public {
        bytes32 mixed = keccak256(abi.encode(bytes32("salt"), KEY_ID, blockhash(block.number - 1)));
        register(mixed, 32);
        assertTrue(drawn("salt").inputId != gateway.inputIdOf(address(app), OWNER, mixed), "identity");
    }

    function test_aNumberIsAsPrivateAsASecret() public {
        bytes32 handle = drawn("salt").handle;
        Options memory o = options(Proof.OPENING);
        vm.expectPartialRevert(IGateway.GatewayAclDenied.selector);
        gateway.requestDecryption{value: 1 ether}(one(handle), 0, o);
        (Access[] memory access,,,) = registry.userAccess(OWNER, address(0), one(handle), 0);
        assertTrue(access[0] == Access.NOT_GRANTED, "not even its owner");
        vm.prank(address(app));
        gateway.allowRead(handle, OWNER, clock());
        (access,,,) = registry.userAccess(OWNER, address(0), one(handle), 0);
        assertTrue(access[0] == Access.ALLOWED, "the reader");
    }

    function test_theEventAndTheInfoDescribeASecretWithoutCiphertext() public {
        vm.recordLogs();
        bytes32 handle = gateway.draw(OWNER, "salt", KEY_ID);
        Vm.Log memory log = vm.getRecordedLogs()[0];
        assertEq(log.topics[0], IGateway.CiphertextRegistered.selector, "event");
        (bytes32 id,,, bytes memory ciphertext) = abi.decode(log.data, (bytes32, bytes32, bytes32, bytes));
        assertEq(handle, Digests.handle(id, KEY_ID, 0, 0, 0), "handle");
        assertEq(ciphertext, "", "ciphertext");
        (address by, bytes32 keyId, uint64 since, uint256 length) = gateway.infoOf(handle);
        assertTrue(by == address(this) && keyId == KEY_ID && since == block.number && length == 32, "info");
    }

    function test_theFeeCoversThePairing() public {
        (bytes32 secret,) = register("secret", 32);
        uint256 fee = gateway.estimateFee(one(drawn("salt").handle), options(Proof.OPENING));
        assertEq(fee, gateway.estimateFee(one(secret), options(Proof.OPENING)) + 115_000 * FEE_RATE, "fee");
    }

    function test_aRetiredKeyDrawsNoMoreAndStillOpens() public {
        Outcome memory outcome = drawn("salt");
        enact(abi.encodeCall(registry.retireKey, (KEY_ID)));
        vm.expectPartialRevert(IKMSRegistry.GatewayKeyStatus.selector);
        gateway.draw(OWNER, "later", KEY_ID);
        (uint256 id, Request memory request) = ask(one(outcome), Proof.OPENING);
        gateway.settle(id, request, one(outcome), "");
        assertTrue(stateOf(id) == State.FULFILLED, "fulfilled");
    }

    /// @dev The key log stands for a gateway of version 1: it has no such function either.
    function test_appsRefuseAnOldDeploymentWithTheReason() public {
        bytes memory refusal = abi.encodeWithSelector(
            GatewayClient.GatewayDeploymentTooOld.selector,
            "this gateway was deployed before random numbers and rules: use a new deployment"
        );
        string[3] memory apps = ["Raffle.sol", "Cards.sol", "MemberNotes.sol:MemberNotes"];
        for (uint256 i; i < apps.length; ++i) {
            vm.expectRevert(refusal);
            this.deployOn(apps[i], address(keyLog));
        }
    }

    function deployOn(string calldata artifact, address at) external {
        create(artifact, abi.encode(at, 1, 1, 1));
    }

    function ask(Outcome[] memory outcomes, Proof proof)
        internal
        returns (uint256 id, Request memory request)
    {
        request = asked(options(proof));
        id = app.request(handlesOf(outcomes), request.selector, request.options);
    }

    function field(string memory json, uint256 i, string memory key) internal pure returns (bytes memory) {
        return vm.parseJsonBytes(json, string.concat(".numbers[", vm.toString(i), "].", key));
    }
}
