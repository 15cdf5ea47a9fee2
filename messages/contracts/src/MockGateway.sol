// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {ACL} from "./ACL.sol";
import {IGateway} from "./IGateway.sol";
import {IKMSRegistry} from "./IKMSRegistry.sol";
import {Callback, Options, Outcome, Proof, Request, Settlement, State, Status} from "./Messages.sol";
import {Ciphertexts} from "./lib/Ciphertexts.sol";
import {Digests} from "./lib/Digests.sol";
import {Limits} from "./lib/Limits.sol";
import {Numbers} from "./lib/Numbers.sol";
import {Opening} from "./lib/Opening.sol";
import {Rules} from "./lib/Rules.sol";

/// @title MockGateway
/// @notice A gateway for the tests of a dApp: no cryptography, no KMS, any chain. `encrypt` makes ciphertexts that
/// hold the plaintext in clear, and the test decides the result with `fulfil`, `reject`, `answer` or `expireNow`, and
/// repeats a failed callback with `retry`. Random numbers are hashes of their handles, unless it calls `setNumber`.
/// Handles, ACL, limits, fees and the callback's signature are those of the real gateway.
contract MockGateway is ACL, IGateway {
    struct Info {
        address app;
        bytes32 keyId;
        uint64 registeredAt;
        bool foreign; // encrypted for another app, owner or salt
        bytes ciphertext;
    }

    struct Taken {
        address app;
        bytes4 selector;
        Options options;
        bytes32[] handles;
        State state;
        Status reason;
        Callback callback;
        uint256 fee;
        Status[] statuses;
    }

    error MockUnsupported();

    uint256 public constant version = 2;
    uint64 public constant grace = 10 minutes;
    /// @dev Longer than Ethereum takes to finalize a block, as on most chains.
    uint64 public constant minLifetime = 30 minutes;
    uint256 public requestCount;
    /// @notice Fee in wei that `requestDecryption` requires. It is not zero, so that a test finds a dApp that pays none.
    uint256 public price = 0.0001 ether;
    mapping(bytes32 inputId => bytes32) public handleOf;
    mapping(address account => uint256) public creditOf;
    mapping(bytes32 keyId => uint256) public feesOf;
    mapping(bytes32 handle => Info) private _infos;
    mapping(uint256 requestId => Taken) private _requests;

    /*//////////////////////////////////////////////////////////////
                            WHAT A TEST DRIVES
    //////////////////////////////////////////////////////////////*/

    /// @notice A ciphertext of `plaintext` that opens wherever it is registered.
    function encrypt(bytes calldata plaintext) external pure returns (bytes memory) {
        return _ciphertext(0, plaintext);
    }

    /// @notice Encrypts for one app, owner and salt, as `encryptFor` of the npm package and `ForgeGateway.encrypt`. If the app
    /// registers it with others, it does not open.
    function encrypt(address app, address owner, bytes32 salt, bytes calldata plaintext)
        external
        view
        returns (bytes memory)
    {
        return _ciphertext(inputIdOf(app, owner, salt), plaintext);
    }

    /// @notice Sets the fee.
    function setPrice(uint256 price_) external {
        price = price_;
    }

    /// @notice Chooses the random number of a handle that the app has drawn.
    function setNumber(bytes32 handle, uint256 number) public {
        if (_infos[handle].app == address(0)) revert GatewayUnknownHandle(handle);
        _infos[handle].ciphertext = _ciphertext(0, abi.encode(number));
    }

    /// @notice Opens all handles, but those that were encrypted for another app, owner or salt are MALFORMED. Returns whether
    /// the callback succeeded.
    function fulfil(uint256 requestId) external returns (bool) {
        return answer(requestId, _all(requestId, Status.OPENED));
    }

    /// @notice Rejects all handles for `reason` (MALFORMED or POLICY).
    function reject(uint256 requestId, Status reason) external returns (bool) {
        return answer(requestId, _all(requestId, reason));
    }

    /// @notice Settles the request with the given outcome for each handle.
    function answer(uint256 requestId, Status[] memory statuses) public returns (bool ok) {
        Taken storage taken = _pending(requestId);
        if (block.timestamp > _lastOf(taken)) revert GatewayTooLate(requestId);
        (taken.state, taken.reason, taken.statuses) = (State.REJECTED, Status.OPENED, statuses);
        for (uint256 i; i < statuses.length; ++i) {
            if (statuses[i] == Status.OPENED) taken.state = State.FULFILLED;
            else if (taken.reason == Status.OPENED) taken.reason = statuses[i];
        }
        feesOf[_infos[taken.handles[0]].keyId] += taken.fee;
        bytes memory data = _callbackOf(requestId);
        ok = true;
        if (taken.selector != 0) (ok,) = taken.app.call{gas: taken.options.callbackGasLimit}(data);
        taken.callback = taken.selector == 0 ? Callback.SKIPPED : ok ? Callback.SUCCEEDED : Callback.FAILED;
        bytes32 digest = _digestOf(taken);
        if (taken.state == State.FULFILLED) emit DecryptionFulfilled(requestId, digest, 0, taken.reason, ok);
        else emit DecryptionRejected(requestId, digest, 0, taken.reason, ok);
    }

    /// @notice Repeats a failed callback, as anyone can with the real gateway's `retryCallback`.
    function retry(uint256 requestId) external {
        Taken storage taken = _requests[requestId];
        if (taken.callback != Callback.FAILED) revert GatewayNothingToRetry(requestId);
        taken.callback = Callback.RETRIED;
        emit CallbackRetried(requestId);
        (bool ok,) = taken.app.call(_callbackOf(requestId));
        if (!ok) revert GatewayCallbackFailed(requestId);
    }

    /// @notice Expires the request, whatever the block time is.
    function expireNow(uint256 requestId) public {
        Taken storage taken = _pending(requestId);
        taken.state = State.EXPIRED;
        creditOf[taken.options.refundTo] += taken.fee;
        emit DecryptionExpired(requestId, _digestOf(taken));
    }

    /// @notice The plaintext of a registered mock ciphertext.
    function plaintextOf(bytes32 handle) public view returns (bytes memory plaintext) {
        bytes storage ciphertext = _infos[handle].ciphertext;
        plaintext = new bytes(ciphertext.length - Ciphertexts.OVERHEAD);
        for (uint256 i; i < plaintext.length; ++i) {
            plaintext[i] = ciphertext[Ciphertexts.OVERHEAD + i];
        }
    }

    /// @notice The plaintext for `reader`, as `ForgeGateway.read`. `delegator` is zero, or the app if its rule is to decide
    /// (IReadRule): the mock knows no other delegations.
    function read(address reader, address delegator, bytes32 handle) external view returns (bytes memory) {
        bool ok = delegator == address(0) || delegator == reader
            ? this.readableUntil(handle, reader) >= block.timestamp
            : delegator == _infos[handle].app && Rules.admits(delegator, reader, handle);
        if (!ok) revert GatewayAclDenied(handle, reader);
        if (_infos[handle].foreign) revert GatewayOpeningInvalid(handle);
        return plaintextOf(handle);
    }

    /*//////////////////////////////////////////////////////////////
                          WHAT A DAPP CALLS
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
        bytes32 madeFor = bytes32(ciphertext[Ciphertexts.OVERHEAD - 32:]);
        bool foreign = madeFor != 0 && madeFor != inputId;
        _infos[handle] = Info(msg.sender, keyId, uint64(block.number), foreign, ciphertext);
        emit CiphertextRegistered(handle, msg.sender, owner, inputId, salt, keyId, ciphertext);
    }

    /// @inheritdoc IGateway
    function draw(address owner, bytes32 salt, bytes32 keyId) external returns (bytes32) {
        (bytes32 mixed, bytes32 id, bytes32 handle) = Numbers.names(owner, salt, keyId);
        if (_infos[handle].app != address(0)) revert GatewayAlreadyDrawn(handle);
        _infos[handle] = Info(msg.sender, keyId, uint64(block.number), false, "");
        setNumber(handle, uint256(keccak256(abi.encode(handle))));
        emit CiphertextRegistered(handle, msg.sender, owner, id, mixed, keyId, "");
        return handle;
    }

    /// @inheritdoc IGateway
    function inputIdOf(address app, address owner, bytes32 salt) public view returns (bytes32) {
        return Digests.inputId(address(this), app, owner, salt);
    }

    /// @inheritdoc IGateway
    function infoOf(bytes32 handle) external view returns (address, bytes32, uint64, uint256) {
        Info storage info = _infos[handle];
        if (info.app == address(0)) return (address(0), 0, 0, 0);
        return (info.app, info.keyId, info.registeredAt, info.ciphertext.length - Ciphertexts.OVERHEAD);
    }

    /// @inheritdoc IGateway
    function requestDecryption(bytes32[] calldata handles, bytes4 selector, Options calldata options)
        external
        payable
        returns (uint256 requestId)
    {
        Limits.checkOptions(selector, options, minLifetime);
        uint64[] memory since = _inspect(handles);
        for (uint256 i; i < handles.length; ++i) {
            if (!isAllowed(handles[i], msg.sender) && !isAllowedForDecryption(handles[i])) {
                revert GatewayAclDenied(handles[i], msg.sender);
            }
        }
        if (msg.value < price) revert GatewayUnderpriced(msg.value, price);
        creditOf[options.refundTo] += msg.value - price;
        requestId = ++requestCount;
        Taken storage taken = _requests[requestId];
        (taken.app, taken.selector, taken.options) = (msg.sender, selector, options);
        (taken.handles, taken.state, taken.fee) = (handles, State.PENDING, price);
        bytes32 keyId = _infos[handles[0]].keyId;
        emit DecryptionRequested(
            requestId, msg.sender, keyId, _digestOf(taken), handles, since, selector, options, price
        );
    }

    /// @inheritdoc IGateway
    function estimateFee(bytes32[] calldata handles, Options calldata) external view returns (uint256) {
        _inspect(handles);
        return price;
    }

    /// @inheritdoc IGateway
    function bumpFee(uint256 requestId) external payable {
        _pending(requestId).fee += msg.value;
        emit FeeBumped(requestId, _requests[requestId].fee);
    }

    /// @inheritdoc IGateway
    function statusOf(uint256 requestId) external view returns (State, Status, Callback, uint64, uint256) {
        Taken storage taken = _requests[requestId];
        return (taken.state, taken.reason, taken.callback, taken.options.deadline, taken.fee);
    }

    /// @inheritdoc IGateway
    function expire(uint256 requestId, Request calldata request, bytes32[] calldata handles) external {
        Taken storage taken = _pending(requestId);
        uint256 last = _lastOf(taken);
        if (block.timestamp <= last) revert GatewayTooEarly(requestId, last + 1);
        bytes32 digest = Digests.request(request.app, handles, request.selector, request.options);
        if (digest != _digestOf(taken)) revert GatewayRequestMismatch(requestId);
        expireNow(requestId);
    }

    /// @inheritdoc IGateway
    function withdraw() external {
        uint256 amount = creditOf[msg.sender];
        if (amount == 0) revert GatewayNothingToWithdraw(msg.sender);
        delete creditOf[msg.sender];
        (bool ok,) = msg.sender.call{value: amount}("");
        if (!ok) revert GatewayTransferFailed(msg.sender);
    }

    /*//////////////////////////////////////////////////////////////
                            NOT IN THE MOCK
    //////////////////////////////////////////////////////////////*/

    function settle(uint256, Request calldata, Outcome[] calldata, bytes calldata) external pure {
        revert MockUnsupported();
    }

    function settleMany(Settlement[] calldata) external pure {
        revert MockUnsupported();
    }

    function retryCallback(uint256, Request calldata, bytes32[] calldata, Status[] calldata, bytes[] calldata)
        external
        pure
    {
        revert MockUnsupported();
    }

    function verifyOpening(bytes32, Outcome calldata) external pure returns (bool) {
        revert MockUnsupported();
    }

    function attestationId(uint256, bytes32, bytes32, bytes32) external pure returns (bytes32) {
        revert MockUnsupported();
    }

    function withdrawFees(bytes32) external pure {
        revert MockUnsupported();
    }

    function registry() external pure returns (IKMSRegistry) {
        revert MockUnsupported();
    }

    function _registrantOf(bytes32 handle) internal view override returns (address) {
        return _infos[handle].app;
    }

    function _inspect(bytes32[] calldata handles) private view returns (uint64[] memory since) {
        uint256 count = handles.length;
        if (count == 0 || count > Limits.MAX_HANDLES) revert GatewayHandleCount(count);
        since = new uint64[](count);
        uint256 size;
        for (uint256 i; i < count; ++i) {
            bytes32 handle = handles[i];
            Info storage info = _infos[handle];
            if (info.app == address(0)) revert GatewayUnknownHandle(handle);
            if (info.keyId != _infos[handles[0]].keyId) revert GatewayMixedKeys(handle);
            since[i] = info.registeredAt;
            size += info.ciphertext.length - Ciphertexts.OVERHEAD;
        }
        if (size > Limits.MAX_PLAINTEXT_BYTES) revert GatewayTooLarge(size);
    }

    function _pending(uint256 requestId) private view returns (Taken storage taken) {
        taken = _requests[requestId];
        if (taken.state != State.PENDING) revert GatewayNotPending(requestId, taken.state);
    }

    /// @dev The last second in which a settlement is accepted.
    function _lastOf(Taken storage taken) private view returns (uint256) {
        return uint256(taken.options.deadline) + grace;
    }

    function _digestOf(Taken storage taken) private view returns (bytes32) {
        return Digests.request(taken.app, taken.handles, taken.selector, taken.options);
    }

    /// @dev The calldata of a settled request's callback.
    function _callbackOf(uint256 requestId) private view returns (bytes memory) {
        Taken storage taken = _requests[requestId];
        bytes[] memory plaintexts = new bytes[](taken.handles.length);
        for (uint256 i; i < plaintexts.length; ++i) {
            if (taken.statuses[i] == Status.OPENED) plaintexts[i] = plaintextOf(taken.handles[i]);
        }
        return abi.encodeWithSelector(taken.selector, requestId, taken.handles, taken.statuses, plaintexts);
    }

    function _all(uint256 requestId, Status status) private view returns (Status[] memory statuses) {
        statuses = new Status[](_requests[requestId].handles.length);
        for (uint256 i; i < statuses.length; ++i) {
            bool foreign = _infos[_requests[requestId].handles[i]].foreign;
            statuses[i] = status == Status.OPENED && foreign ? Status.MALFORMED : status;
        }
    }

    /// @dev Has the plaintext in clear, and before it the input that it was made for, 0 for any.
    function _ciphertext(bytes32 inputId, bytes memory plaintext) private pure returns (bytes memory) {
        return abi.encodePacked(
            Opening.HEADER, bytes1(0x80), bytes32(0), bytes32(0), bytes31(0), inputId, plaintext
        );
    }
}
