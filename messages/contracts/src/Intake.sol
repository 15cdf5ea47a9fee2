// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {ACL} from "./ACL.sol";
import {Treasury} from "./Treasury.sol";
import {IKMSRegistry} from "./IKMSRegistry.sol";
import {IGateway} from "./IGateway.sol";
import {Callback, Options, Proof, Request, State, Status} from "./Messages.sol";
import {Ciphertexts} from "./lib/Ciphertexts.sol";
import {Digests} from "./lib/Digests.sol";
import {Limits} from "./lib/Limits.sol";
import {Numbers} from "./lib/Numbers.sol";

/// @title Intake
/// @notice Registers ciphertexts and random numbers, and accepts decryption requests.
abstract contract Intake is ACL, Treasury {
    /*//////////////////////////////////////////////////////////////
                                 PRICES
    //////////////////////////////////////////////////////////////*/

    /// @dev Gas that a request is charged for, multiplied by the key's fee rate; measured in test/Gas.t.sol.
    uint256 internal constant SETTLE_GAS = 70_000;
    uint256 internal constant HANDLE_GAS = 45_000;
    uint256 internal constant QUORUM_GAS = 150_000;
    uint256 internal constant BYTE_GAS = 25;
    /// @dev For a handle whose proof is a signature, besides HANDLE_GAS.
    uint256 internal constant SIGNATURE_GAS = 115_000;

    /*//////////////////////////////////////////////////////////////
                                 STORAGE
    //////////////////////////////////////////////////////////////*/

    /// @dev `digest` becomes keccak256(request digest, outcomes digest) if the callback failed, and zero once nothing
    /// can follow.
    struct Pending {
        bytes32 digest;
        State state;
        Status reason;
        Callback callback;
        uint32 keyIndex;
        uint64 deadline;
        uint128 fee;
    }

    /// @inheritdoc IGateway
    uint256 public constant version = 2;

    /// @inheritdoc IGateway
    uint64 public immutable grace;

    /// @inheritdoc IGateway
    uint64 public immutable minLifetime;

    /// @inheritdoc IGateway
    uint256 public requestCount;

    /// @inheritdoc IGateway
    mapping(bytes32 inputId => bytes32) public handleOf;

    /// @dev app (160 bits) | key index (32) | block (48) | plaintext length (15) | signatures in its proof (1). Packed by
    /// hand: the compiler would write the slot once per field.
    mapping(bytes32 handle => uint256) private _infos;
    mapping(uint256 requestId => Pending) internal _requests;

    constructor(IKMSRegistry registry_, uint64 grace_, uint64 minLifetime_) Treasury(registry_) {
        Limits.checkLifetime(minLifetime_, 1);
        (grace, minLifetime) = (grace_, minLifetime_);
    }

    /*//////////////////////////////////////////////////////////////
                               CIPHERTEXTS
    //////////////////////////////////////////////////////////////*/

    /// @inheritdoc IGateway
    function register(address owner, bytes32 salt, bytes32 keyId, bytes calldata ciphertext)
        external
        returns (bytes32 handle)
    {
        if (!Ciphertexts.isWellFormed(ciphertext)) revert GatewayMalformedCiphertext();
        bytes32 inputId = inputIdOf(msg.sender, owner, salt);
        if (handleOf[inputId] != 0) revert GatewayAlreadyRegistered(inputId);
        handle = Ciphertexts.handleOf(inputId, keyId, ciphertext);
        handleOf[inputId] = handle;
        _infos[handle] = _pack(keyId, ciphertext.length - Ciphertexts.OVERHEAD, 0);
        emit CiphertextRegistered(handle, msg.sender, owner, inputId, salt, keyId, ciphertext);
    }

    /// @inheritdoc IGateway
    function draw(address owner, bytes32 salt, bytes32 keyId) public virtual returns (bytes32) {
        (bytes32 mixed, bytes32 id, bytes32 handle) = Numbers.names(owner, salt, keyId);
        if (_infos[handle] != 0) revert GatewayAlreadyDrawn(handle);
        _infos[handle] = _pack(keyId, Numbers.SIZE, 1);
        emit CiphertextRegistered(handle, msg.sender, owner, id, mixed, keyId, msg.data[:0]);
        return handle;
    }

    /// @inheritdoc IGateway
    function inputIdOf(address app, address owner, bytes32 salt) public view returns (bytes32) {
        return Digests.inputId(address(this), app, owner, salt);
    }

    /// @inheritdoc IGateway
    function infoOf(bytes32 handle) external view returns (address, bytes32, uint64, uint256) {
        (address app, uint32 keyIndex, uint64 registeredAt, uint256 length) = _unpack(_infos[handle]);
        return (app, registry.keyIdAt(keyIndex), registeredAt, length);
    }

    function _registrantOf(bytes32 handle) internal view override returns (address) {
        return address(uint160(_infos[handle]));
    }

    /*//////////////////////////////////////////////////////////////
                                REQUESTS
    //////////////////////////////////////////////////////////////*/

    /// @inheritdoc IGateway
    function requestDecryption(bytes32[] calldata handles, bytes4 selector, Options calldata options)
        public
        payable
        virtual
        returns (uint256 requestId)
    {
        Limits.checkOptions(selector, options, minLifetime);
        (uint32 keyIndex, uint256 units, uint64[] memory registeredAt) = _inspect(handles);
        _checkAccess(handles);
        (bytes32 keyId, uint256 price) = _price(keyIndex, units, options);
        if (msg.value < price) revert GatewayUnderpriced(msg.value, price);
        _credit(options.refundTo, msg.value - price);
        _openAccount(keyIndex);
        requestId = ++requestCount;
        bytes32 digest = Digests.request(msg.sender, handles, selector, options);
        // No supply of any coin reaches 2^128 wei.
        _requests[requestId] = Pending({
            digest: digest,
            state: State.PENDING,
            reason: Status.NONE,
            callback: Callback.NONE,
            keyIndex: keyIndex,
            deadline: options.deadline,
            fee: uint128(price)
        });
        emit DecryptionRequested(
            requestId, msg.sender, keyId, digest, handles, registeredAt, selector, options, price
        );
    }

    /// @inheritdoc IGateway
    function bumpFee(uint256 requestId) external payable {
        Pending storage pending = _requests[requestId];
        if (pending.state != State.PENDING) revert GatewayNotPending(requestId, pending.state);
        pending.fee += uint128(msg.value);
        emit FeeBumped(requestId, pending.fee);
    }

    /// @inheritdoc IGateway
    function expire(uint256 requestId, Request calldata request, bytes32[] calldata handles) external {
        Pending storage pending = _requests[requestId];
        if (pending.state != State.PENDING) revert GatewayNotPending(requestId, pending.state);
        if (!_isOver(pending)) revert GatewayTooEarly(requestId, uint256(pending.deadline) + grace + 1);
        if (_digestOf(request, handles) != pending.digest) revert GatewayRequestMismatch(requestId);
        _expire(requestId, request.options.refundTo);
    }

    /// @inheritdoc IGateway
    function estimateFee(bytes32[] calldata handles, Options calldata options)
        external
        view
        returns (uint256 price)
    {
        (uint32 keyIndex, uint256 units,) = _inspect(handles);
        (, price) = _price(keyIndex, units, options);
    }

    /// @inheritdoc IGateway
    function statusOf(uint256 requestId) external view returns (State, Status, Callback, uint64, uint256) {
        Pending memory pending = _requests[requestId];
        return (pending.state, pending.reason, pending.callback, pending.deadline, pending.fee);
    }

    /*//////////////////////////////////////////////////////////////
                                INTERNALS
    //////////////////////////////////////////////////////////////*/

    /// @dev Whether the request can no longer be settled, only expired.
    function _isOver(Pending storage pending) internal view returns (bool) {
        return block.timestamp > uint256(pending.deadline) + grace;
    }

    /// @dev The caller has checked the request's digest and that its time is over.
    function _expire(uint256 requestId, address refundTo) internal {
        Pending storage pending = _requests[requestId];
        bytes32 digest = pending.digest;
        pending.state = State.EXPIRED;
        delete pending.digest;
        _credit(refundTo, pending.fee);
        emit DecryptionExpired(requestId, digest);
    }

    function _digestOf(Request calldata request, bytes32[] memory handles) internal pure returns (bytes32) {
        return Digests.request(request.app, handles, request.selector, request.options);
    }

    /// @dev `units` is the gas that the handles are charged for.
    function _inspect(bytes32[] calldata handles)
        private
        view
        returns (uint32 keyIndex, uint256 units, uint64[] memory registeredAt)
    {
        uint256 count = handles.length;
        if (count == 0 || count > Limits.MAX_HANDLES) revert GatewayHandleCount(count);
        registeredAt = new uint64[](count);
        uint256 size;
        for (uint256 i; i < count; ++i) {
            uint256 info = _infos[handles[i]];
            (address app, uint32 index, uint64 since, uint256 length) = _unpack(info);
            if (app == address(0)) revert GatewayUnknownHandle(handles[i]);
            if (i == 0) keyIndex = index;
            else if (index != keyIndex) revert GatewayMixedKeys(handles[i]);
            unchecked {
                size += length;
                units += HANDLE_GAS + length * BYTE_GAS + (info >> 255) * SIGNATURE_GAS;
            }
            registeredAt[i] = since;
        }
        if (size > Limits.MAX_PLAINTEXT_BYTES) revert GatewayTooLarge(size);
    }

    /// @dev Reverts unless the key is active.
    function _pack(bytes32 keyId, uint256 length, uint256 signatures) private view returns (uint256) {
        uint256 keyIndex = registry.activeIndexOf(keyId);
        return uint160(msg.sender) | keyIndex << 160 | block.number << 192 | length << 240 | signatures << 255;
    }

    function _unpack(uint256 info) private pure returns (address, uint32, uint64, uint256) {
        return (address(uint160(info)), uint32(info >> 160), uint48(info >> 192), info >> 240 & 0x7fff);
    }

    function _checkAccess(bytes32[] calldata handles) private view {
        for (uint256 i; i < handles.length; ++i) {
            bytes32 handle = handles[i];
            if (!isAllowed(handle, msg.sender) && !isAllowedForDecryption(handle)) {
                revert GatewayAclDenied(handle, msg.sender);
            }
        }
    }

    function _price(uint32 keyIndex, uint256 units, Options calldata options)
        private
        view
        returns (bytes32 keyId, uint256 price)
    {
        units += SETTLE_GAS + options.callbackGasLimit;
        if (options.proof == Proof.QUORUM) units += QUORUM_GAS;
        uint128 feeRate;
        (keyId, feeRate) = registry.priceAt(keyIndex);
        price = units * feeRate;
    }
}
