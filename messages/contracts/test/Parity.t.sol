// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {GatewayContract} from "../src/GatewayContract.sol";
import {IGateway} from "../src/IGateway.sol";
import {MockGateway} from "../src/MockGateway.sol";
import {Callback, Options, Outcome, Proof, Request, State, Status} from "../src/Messages.sol";
import {RecordingApp} from "./apps/RecordingApp.sol";
import {Base} from "./Base.sol";

/// @title ParityTest
/// @notice The same calls have the same results on MockGateway and on the real gateway. Otherwise a dApp that passes its
/// tests could fail on a chain.
contract ParityTest is Base {
    MockGateway internal mock = new MockGateway();
    RecordingApp internal mocked;

    /// @dev A gateway with the limits of the mock.
    function setUp() public override {
        super.setUp();
        address predicted = vm.computeCreateAddress(address(this), vm.getNonce(address(this)) + 1);
        registry = newRegistry(predicted, GOVERNOR, 0);
        bytes memory arguments = abi.encode(registry, mock.grace(), mock.minLifetime());
        gateway = GatewayContract(create("GatewayContract.sol", arguments));
        stage(KEY_ID);
        vm.prank(GOVERNOR);
        registry.activateKey(KEY_ID);
        app = newApp();
        mocked = RecordingApp(payable(create("RecordingApp.sol", abi.encode(mock))));
        vm.deal(address(mocked), 1000 ether);
    }

    /// @dev Accepted with the same fee and credit, or refused with the same error.
    function testFuzz_aRequestHasTheSameResult(
        uint8 proof,
        bool callback,
        uint32 gasLimit,
        uint32 lifetime,
        bool refund,
        uint8 payment
    ) public {
        bytes memory ciphertext = mock.encrypt("hello");
        bytes32[] memory handles = one(app.register(OWNER, "salt", KEY_ID, ciphertext));
        bytes32[] memory mockHandles = one(mocked.register(OWNER, "salt", KEY_ID, ciphertext));
        Options memory o = Options(
            Proof(proof % 3),
            gasLimit % 5_000_002,
            clock() + uint64(payment % 2 == 0 ? lifetime % 2 hours : lifetime % 31 days),
            refund ? address(0xbeef) : address(0)
        );
        mock.setPrice(gateway.estimateFee(handles, o));
        uint256 value = mock.price() * (payment % 4); // too little, exact, too much
        bytes4 selector = callback ? app.onDecrypted.selector : bytes4(0);
        (bool ok, bytes memory result) =
            address(app).call(abi.encodeCall(app.requestPaying, (handles, selector, o, value)));
        (bool mockOk, bytes memory mockResult) =
            address(mocked).call(abi.encodeCall(app.requestPaying, (mockHandles, selector, o, value)));
        assertTrue(ok == mockOk, "accepted");
        assertEq(mockResult, result, "id or error");
        assertEq(statusOf(mock, 1), statusOf(gateway, 1), "status");
        assertEq(mock.creditOf(o.refundTo), gateway.creditOf(o.refundTo), "credit");
    }

    function test_aCallbackHasTheSameResult() public {
        (uint256 id, Request memory request, Outcome[] memory outcomes) = pending("salt", 32, Proof.OPENING);
        mock.setPrice(gateway.estimateFee(handlesOf(outcomes), request.options));
        bytes memory ciphertext = mock.encrypt(outcomes[0].plaintext);
        bytes32 handle = mocked.register(OWNER, "salt", KEY_ID, ciphertext);
        mocked.request(one(handle), request.selector, request.options);
        app.setMood(RecordingApp.Mood.REVERTS);
        mocked.setMood(RecordingApp.Mood.REVERTS);
        gateway.settle(id, request, outcomes, "");
        mock.fulfil(id);
        assertEq(statusOf(mock, id), statusOf(gateway, id), "failed");
        app.setMood(RecordingApp.Mood.GLAD);
        mocked.setMood(RecordingApp.Mood.GLAD);
        Status[] memory statuses = new Status[](1);
        bytes[] memory plaintexts = new bytes[](1);
        (statuses[0], plaintexts[0]) = (Status.OPENED, outcomes[0].plaintext);
        gateway.retryCallback(id, request, handlesOf(outcomes), statuses, plaintexts);
        mock.retry(id);
        assertEq(statusOf(mock, id), statusOf(gateway, id), "retried");
        (, bytes memory seen) = app.seen(0);
        (, bytes memory mockSeen) = mocked.seen(0);
        assertEq(mockSeen, seen, "delivered");
    }

    function test_aDrawHasTheSameResult() public {
        IGateway[2] memory both = [IGateway(mock), gateway];
        for (uint256 i; i < 2; ++i) {
            assertEq(both[i].version(), 2, "version");
            bytes32 handle = both[i].draw(OWNER, "salt", KEY_ID);
            (address by, bytes32 keyId,, uint256 length) = both[i].infoOf(handle);
            assertTrue(by == address(this) && keyId == KEY_ID && length == 32, "info");
            vm.expectRevert(abi.encodeWithSelector(IGateway.GatewayAlreadyDrawn.selector, handle));
            both[i].draw(OWNER, "salt", KEY_ID);
        }
    }

    function statusOf(IGateway which, uint256 id) internal view returns (bytes memory) {
        (State state, Status reason, Callback callback, uint64 deadline, uint256 fee) = which.statusOf(id);
        return abi.encode(state, reason, callback, deadline, fee);
    }
}
