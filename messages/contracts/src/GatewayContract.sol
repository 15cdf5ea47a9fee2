// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {IGateway} from "./IGateway.sol";
import {Attestation, IKMSRegistry} from "./IKMSRegistry.sol";
import {Intake} from "./Intake.sol";
import {Callback, Outcome, Proof, Request, Settlement, State, Status} from "./Messages.sol";
import {Callbacks} from "./lib/Callbacks.sol";
import {Digests} from "./lib/Digests.sol";
import {KnownAnswers} from "./lib/KnownAnswers.sol";
import {Checked, Outcomes} from "./lib/Outcomes.sol";

/// @title GatewayContract
/// @notice Settles decryption requests: verifies the proofs itself, then calls the app. It has no owner and no proxy.
contract GatewayContract is Intake, ReentrancyGuardTransient {
    /// @dev A settlement whose state is written and whose app is not called yet.
    struct Accepted {
        bytes32 requestDigest;
        Checked checked;
    }

    /// @param registry_ a registry that was deployed for this address
    /// @param grace_ seconds after a deadline during which a settlement is still accepted
    /// @param minLifetime_ seconds, longer than this chain takes to finalize a block
    constructor(IKMSRegistry registry_, uint64 grace_, uint64 minLifetime_)
        Intake(registry_, grace_, minLifetime_)
    {
        if (registry_.gateway() != address(this)) revert GatewayRegistryMismatch(address(registry_));
        KnownAnswers.checkOpening();
    }

    /*//////////////////////////////////////////////////////////////
                               SETTLEMENT
    //////////////////////////////////////////////////////////////*/

    /// @inheritdoc IGateway
    function settle(
        uint256 requestId,
        Request calldata request,
        Outcome[] calldata outcomes,
        bytes calldata attestation
    ) external nonReentrant {
        Pending storage pending = _requests[requestId];
        if (pending.state != State.PENDING) revert GatewayNotPending(requestId, pending.state);
        if (_isOver(pending)) revert GatewayTooLate(requestId);
        bytes32[] memory handles = Outcomes.handlesOf(outcomes);
        if (_digestOf(request, handles) != pending.digest) revert GatewayRequestMismatch(requestId);
        Accepted memory accepted = _accept(requestId, request, handles, outcomes);
        if (_needsQuorum(request, accepted.checked)) {
            Attestation memory signed = _attestationOf(requestId, request, accepted, attestation);
            if (!registry.verifyQuorum(signed.keyId, signed.id, signed.signature)) {
                revert GatewayAttestationInvalid(requestId);
            }
        }
        _finish(requestId, request, accepted);
    }

    /// @inheritdoc IGateway
    function settleMany(Settlement[] calldata settlements) external nonReentrant {
        // Settlements that wait until all attestations are verified together.
        uint256[] memory waiting = new uint256[](settlements.length);
        Accepted[] memory accepted = new Accepted[](settlements.length);
        Attestation[] memory attestations = new Attestation[](settlements.length);
        uint256 count;
        for (uint256 i; i < settlements.length; ++i) {
            Settlement calldata entry = settlements[i];
            Pending storage pending = _requests[entry.requestId];
            bytes32[] memory handles = Outcomes.handlesOf(entry.outcomes);
            if (pending.state != State.PENDING || _digestOf(entry.request, handles) != pending.digest) {
                emit SettlementSkipped(entry.requestId, pending.state);
            } else if (_isOver(pending)) {
                _expire(entry.requestId, entry.request.options.refundTo);
            } else {
                Accepted memory current = _accept(entry.requestId, entry.request, handles, entry.outcomes);
                if (_needsQuorum(entry.request, current.checked)) {
                    attestations[count] =
                        _attestationOf(entry.requestId, entry.request, current, entry.attestation);
                    (waiting[count], accepted[count]) = (i, current);
                    ++count;
                } else {
                    _finish(entry.requestId, entry.request, current);
                }
            }
        }
        if (count == 0) return;
        assembly ("memory-safe") {
            mstore(attestations, count)
        }
        uint256 invalid = registry.firstInvalid(attestations);
        if (invalid != count) revert GatewayAttestationInvalid(settlements[waiting[invalid]].requestId);
        for (uint256 i; i < count; ++i) {
            Settlement calldata entry = settlements[waiting[i]];
            _finish(entry.requestId, entry.request, accepted[i]);
        }
    }

    /// @inheritdoc IGateway
    function retryCallback(
        uint256 requestId,
        Request calldata request,
        bytes32[] calldata handles,
        Status[] calldata statuses,
        bytes[] calldata plaintexts
    ) external nonReentrant {
        Pending storage pending = _requests[requestId];
        if (pending.callback != Callback.FAILED) revert GatewayNothingToRetry(requestId);
        if (statuses.length != handles.length || plaintexts.length != handles.length) {
            revert GatewayRequestMismatch(requestId);
        }
        bytes32 outcomesDigest = Outcomes.digestOf(handles, statuses, plaintexts);
        if (_retryDigest(_digestOf(request, handles), outcomesDigest) != pending.digest) {
            revert GatewayRequestMismatch(requestId);
        }
        pending.callback = Callback.RETRIED;
        delete pending.digest;
        emit CallbackRetried(requestId);
        bytes memory data = abi.encodeWithSelector(request.selector, requestId, handles, statuses, plaintexts);
        if (!Callbacks.callAtLeast(request.app, request.options.callbackGasLimit, data)) {
            revert GatewayCallbackFailed(requestId);
        }
    }

    /*//////////////////////////////////////////////////////////////
                                  VIEWS
    //////////////////////////////////////////////////////////////*/

    /// @inheritdoc IGateway
    function verifyOpening(bytes32 keyId, Outcome calldata outcome) external view returns (bool) {
        return outcome.status == Status.OPENED && Outcomes.opens(registry, keyId, outcome, outcome.plaintext);
    }

    /// @inheritdoc IGateway
    function attestationId(uint256 requestId, bytes32 requestDigest, bytes32 keyId, bytes32 outcomesDigest)
        public
        view
        returns (bytes32)
    {
        return Digests.attestation(address(this), requestId, requestDigest, keyId, outcomesDigest);
    }

    /*//////////////////////////////////////////////////////////////
                                INTERNALS
    //////////////////////////////////////////////////////////////*/

    /// @dev Verifies the openings and writes the state. The caller has checked the request's digest, and verifies the
    /// attestation before it calls the app.
    function _accept(
        uint256 requestId,
        Request calldata request,
        bytes32[] memory handles,
        Outcome[] calldata outcomes
    ) private returns (Accepted memory accepted) {
        Pending storage pending = _requests[requestId];
        Checked memory checked = Outcomes.check(registry, request.keyId, handles, outcomes);
        accepted = Accepted(pending.digest, checked);
        pending.state = checked.opened == 0 ? State.REJECTED : State.FULFILLED;
        pending.reason = checked.reason;
        delete pending.digest;
        _creditKey(pending.keyIndex, pending.fee);
    }

    function _needsQuorum(Request calldata request, Checked memory checked) private pure returns (bool) {
        return request.options.proof == Proof.QUORUM || checked.opened != checked.handles.length;
    }

    /// @dev What the quorum must have signed. Without an opening, nothing else binds keyId to the request.
    function _attestationOf(
        uint256 requestId,
        Request calldata request,
        Accepted memory accepted,
        bytes calldata signature
    ) private view returns (Attestation memory) {
        if (registry.indexOf(request.keyId) != _requests[requestId].keyIndex) {
            revert GatewayAttestationInvalid(requestId);
        }
        bytes32 id = attestationId(requestId, accepted.requestDigest, request.keyId, accepted.checked.digest);
        return Attestation(request.keyId, id, signature);
    }

    /// @dev Calls the app.
    function _finish(uint256 requestId, Request calldata request, Accepted memory accepted) private {
        Pending storage pending = _requests[requestId];
        Checked memory checked = accepted.checked;
        bool ok = true;
        Callback callback = Callback.SKIPPED;
        if (request.selector != 0) {
            bytes memory data = abi.encodeWithSelector(
                request.selector, requestId, checked.handles, checked.statuses, checked.plaintexts
            );
            ok = Callbacks.callExactly(request.app, request.options.callbackGasLimit, data);
            callback = ok ? Callback.SUCCEEDED : Callback.FAILED;
        }
        pending.callback = callback;
        if (!ok) pending.digest = _retryDigest(accepted.requestDigest, checked.digest);
        if (checked.opened == 0) {
            emit DecryptionRejected(requestId, accepted.requestDigest, checked.digest, checked.reason, ok);
        } else {
            emit DecryptionFulfilled(requestId, accepted.requestDigest, checked.digest, checked.reason, ok);
        }
    }

    function _retryDigest(bytes32 requestDigest, bytes32 outcomesDigest) private pure returns (bytes32) {
        return keccak256(abi.encode(requestDigest, outcomesDigest));
    }
}
