// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IGateway} from "./IGateway.sol";
import {Options, Proof, State, Status} from "./Messages.sol";
import {Reasons} from "./lib/Reasons.sol";

/// @title GatewayClient
/// @notice Base of a dApp that keeps encrypted values: registers ciphertexts, requests decryptions and decodes
/// results. A callback has the signature `f(uint256 requestId, bytes32[] calldata handles, Status[] calldata
/// statuses, bytes[] calldata plaintexts)` and the modifier `onlyGateway`.
///
/// The encrypting user chose the plaintext: decode it with the functions below, which never revert, and check its range
/// before you calculate with it. One value that makes the callback revert blocks the others of its request.
///
/// Anyone may settle a request, also a contract that yours is just calling. So a callback must not share with functions
/// that call other accounts:
/// - their reentrancy guard. The callback would revert. Its results are not lost: anyone can deliver them with
///   `gateway.retryCallback` in a later transaction.
/// - state that they leave half changed during the call.
/// A callback that only stores results, and leaves payments to other functions, needs no guard.
abstract contract GatewayClient {
    /// @notice The only caller of callbacks.
    IGateway public immutable gateway;

    /// @notice A callback was called by another account than the gateway.
    error GatewayClientOnlyGateway(address caller);

    /// @notice The gateway contract was deployed before it had random numbers and rules, and contracts cannot be changed.
    /// Ask its operators for the address of a new deployment.
    error GatewayDeploymentTooOld(string reason);

    /// @param gateway_ the gateway of this chain
    constructor(IGateway gateway_) {
        gateway = gateway_;
    }

    /// @dev Required for every callback: without it, anyone could deliver any plaintext.
    modifier onlyGateway() {
        if (msg.sender != address(gateway)) revert GatewayClientOnlyGateway(msg.sender);
        _;
    }

    /*//////////////////////////////////////////////////////////////
                                REQUESTING
    //////////////////////////////////////////////////////////////*/

    /// @dev Registers a ciphertext that `owner` made for this app and `salt`. Authenticate the owner first; usually
    /// it is msg.sender.
    function _register(address owner, bytes32 salt, bytes32 keyId, bytes calldata ciphertext)
        internal
        returns (bytes32 handle)
    {
        return gateway.register(owner, salt, keyId, ciphertext);
    }

    /// @dev Draws a random number, which is then used as a secret of 32 bytes: `_request` publishes it, and
    /// `gateway.allowRead` shows it to one account. Close whatever it decides in an earlier block, draw once, keep the
    /// handle, and return the stakes if no number comes: docs/numbers.md says why.
    function _draw(address owner, bytes32 salt, bytes32 keyId) internal returns (bytes32 handle) {
        _requireNumbersAndRules();
        return gateway.draw(owner, salt, keyId);
    }

    /// @dev Reverts on a deployment that has neither. Call it in the constructor of an app that needs one of them, so that
    /// the app takes no stakes or secrets that it cannot serve.
    function _requireNumbersAndRules() internal view {
        try gateway.version() {}
        catch {
            revert GatewayDeploymentTooOld("this gateway was deployed before random numbers and rules: use a new deployment");
        }
    }

    /// @dev Requests the plaintexts, which become public soon after: first close whatever they decide. Reverts if
    /// `value` is below `gateway.estimateFee(handles, options)`, and names the amount. What exceeds it is credited to
    /// options.refundTo.
    function _request(bytes32[] memory handles, bytes4 selector, Options memory options, uint256 value)
        internal
        returns (uint256 requestId)
    {
        return gateway.requestDecryption{value: value}(handles, selector, options);
    }

    /// @dev Options with a deadline `lifetime` seconds from now, or later where this chain takes longer to finalize a
    /// request; an expired request's fee goes to `refundTo`. Reckon with 110,000 gas for each new storage slot of the
    /// callback, its price from the fork Amsterdam on (EIP-8037).
    function _options(Proof proof, uint32 callbackGasLimit, uint64 lifetime, address refundTo)
        internal
        view
        returns (Options memory)
    {
        uint64 least = gateway.minLifetime();
        if (lifetime < least) lifetime = least;
        return Options(proof, callbackGasLimit, uint64(block.timestamp) + lifetime, refundTo);
    }

    /// @dev The handle that `owner` registered through this app under `salt`, or zero.
    function _handleOf(address owner, bytes32 salt) internal view returns (bytes32) {
        return gateway.handleOf(gateway.inputIdOf(address(this), owner, salt));
    }

    /// @dev Explains why a request did not open everything that it asked for; empty if it did, or still may.
    function _reasonOf(uint256 requestId) internal view returns (string memory) {
        (State state, Status reason,,,) = gateway.statusOf(requestId);
        return Reasons.textOf(state, reason);
    }

    /*//////////////////////////////////////////////////////////////
                              SAFE DECODING
    //////////////////////////////////////////////////////////////*/

    /// @dev Decodes a plaintext of exactly 32 bytes. `ok` is false for any other length and for a handle that was not
    /// opened.
    function _asBytes32(Status status, bytes calldata plaintext)
        internal
        pure
        returns (bool ok, bytes32 value)
    {
        if (status != Status.OPENED || plaintext.length != 32) return (false, 0);
        return (true, bytes32(plaintext));
    }

    /// @dev As `_asBytes32`, read as a number.
    function _asUint256(Status status, bytes calldata plaintext)
        internal
        pure
        returns (bool ok, uint256 value)
    {
        bytes32 word;
        (ok, word) = _asBytes32(status, plaintext);
        value = uint256(word);
    }

    /// @dev As `_asBytes32`, false also where the upper 12 bytes are not zero.
    function _asAddress(Status status, bytes calldata plaintext)
        internal
        pure
        returns (bool ok, address value)
    {
        (bool isWord, uint256 word) = _asUint256(status, plaintext);
        if (!isWord || word > type(uint160).max) return (false, address(0));
        return (true, address(uint160(word)));
    }

    /// @dev As `_asBytes32`, false also where the number is neither 0 nor 1.
    function _asBool(Status status, bytes calldata plaintext) internal pure returns (bool ok, bool value) {
        (bool isWord, uint256 word) = _asUint256(status, plaintext);
        if (!isWord || word > 1) return (false, false);
        return (true, word == 1);
    }
}
