// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IGateway} from "../IGateway.sol";
import {IKMSRegistry} from "../IKMSRegistry.sol";
import {Outcome, Status, Verdict} from "../Messages.sol";
import {Digests} from "./Digests.sol";
import {Numbers} from "./Numbers.sol";
import {Opening} from "./Opening.sol";

/// @notice Outcomes with verified openings, in the form that the callback receives.
/// @param handles the handles, in request order
/// @param statuses the outcome of each handle
/// @param plaintexts the messages, empty for handles that were not opened
/// @param digest the outcomes digest, which the quorum signs
/// @param reason OPENED, or the status of the first handle that was not opened
/// @param opened number of opened handles
struct Checked {
    bytes32[] handles;
    Status[] statuses;
    bytes[] plaintexts;
    bytes32 digest;
    Status reason;
    uint256 opened;
}

/// @title Outcomes
/// @notice Verifies the outcomes of a settlement.
library Outcomes {
    /// @notice The handles of the outcomes, for the request digest.
    function handlesOf(Outcome[] calldata outcomes) internal pure returns (bytes32[] memory handles) {
        handles = new bytes32[](outcomes.length);
        for (uint256 i; i < outcomes.length; ++i) {
            handles[i] = outcomes[i].handle;
        }
    }

    /// @notice Verifies every opening. Reverts on a false one, and on a rejection that carries data.
    function check(
        IKMSRegistry registry,
        bytes32 keyId,
        bytes32[] memory handles,
        Outcome[] calldata outcomes
    ) internal view returns (Checked memory checked) {
        uint256 count = outcomes.length;
        checked.handles = handles;
        checked.statuses = new Status[](count);
        checked.plaintexts = new bytes[](count);
        checked.reason = Status.OPENED;
        Verdict[] memory verdicts = new Verdict[](count);
        for (uint256 i; i < count; ++i) {
            Outcome calldata outcome = outcomes[i];
            bytes memory plaintext = outcome.plaintext;
            if (outcome.status == Status.OPENED) {
                if (!opens(registry, keyId, outcome, plaintext)) {
                    revert IGateway.GatewayOpeningInvalid(handles[i]);
                }
                ++checked.opened;
            } else if (outcome.status == Status.NONE || plaintext.length != 0) {
                revert IGateway.GatewayOutcomeInvalid(handles[i]);
            } else if (checked.reason == Status.OPENED) {
                checked.reason = outcome.status;
            }
            checked.statuses[i] = outcome.status;
            checked.plaintexts[i] = plaintext;
            verdicts[i] = Verdict(handles[i], outcome.status, keccak256(plaintext));
        }
        checked.digest = Digests.outcomes(verdicts);
    }

    /// @notice Whether the outcome belongs to its handle under `keyId` and is a correct opening. The handle binds
    /// key, identity, c1, c2 || c3 and the plaintext's length.
    /// @dev Only here does the gateway tell a random number from a secret: no ciphertext hashes to zero.
    function opens(IKMSRegistry registry, bytes32 keyId, Outcome calldata outcome, bytes memory plaintext)
        internal
        view
        returns (bool)
    {
        bytes memory c1 = outcome.c1;
        if (outcome.restHash == 0) {
            if (outcome.handle != Digests.handle(outcome.inputId, keyId, 0, 0, 0)) return false;
            return plaintext.length == Numbers.SIZE
                && registry.verifyNumber(keyId, outcome.inputId, c1, bytes32(plaintext));
        }
        bytes32 handle =
            Digests.handle(outcome.inputId, keyId, keccak256(c1), outcome.restHash, plaintext.length);
        return handle == outcome.handle && Opening.isValid(outcome.seed, plaintext, c1);
    }

    /// @notice The outcomes digest, computed from the arguments of the callback.
    function digestOf(bytes32[] memory handles, Status[] memory statuses, bytes[] memory plaintexts)
        internal
        pure
        returns (bytes32)
    {
        Verdict[] memory verdicts = new Verdict[](handles.length);
        for (uint256 i; i < handles.length; ++i) {
            verdicts[i] = Verdict(handles[i], statuses[i], keccak256(plaintexts[i]));
        }
        return Digests.outcomes(verdicts);
    }
}
