// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {GatewayContract} from "./GatewayContract.sol";
import {Access} from "./IAccessPolicy.sol";
import {IKMSRegistry, KeyConfig} from "./IKMSRegistry.sol";
import {KeyLog} from "./KeyLog.sol";
import {KMSRegistry} from "./KMSRegistry.sol";
import {Callback, Options, Outcome, Request, Status, Verdict} from "./Messages.sol";
import {BLS} from "./lib/BLS.sol";
import {Digests} from "./lib/Digests.sol";
import {Numbers} from "./lib/Numbers.sol";
import {Opening} from "./lib/Opening.sol";
import {IBE} from "./testing/IBE.sol";

/// @title ForgeGateway
/// @notice The real gateway and its registry for `forge test`, with real encryption and without a server. It plays the
/// KMS parties, too, and has the functions of MockGateway: a test changes its import and `new ForgeGateway("key")`.
/// THE MASTER KEY IS PUBLIC. Everybody can read what is encrypted here and sign as the quorum: never deploy it.
/// @dev Needs `via_ir = true`. An encryption costs about 50 million gas, and a test of forge has 1,000 million unless
/// `gas_limit` is set.
contract ForgeGateway is GatewayContract {
    /// @notice The parties refuse to let this account read.
    error ForgeReadRefused(bytes32 handle, Access access);

    /// @dev Of the master key: sha256("kmsgateway test master key") modulo the order of the group.
    uint256 private constant SECRET = 0x6a5e733e1f52e7e34accc96afb4be6503dee4800d0839bb38984e78f6d8c95d4;

    /// @notice Wei that pay for any request. What exceeds the fee is credited.
    uint256 public constant price = 0.1 ether;

    /// @dev Wei per unit of gas, as on development chains.
    uint128 private constant FEE_RATE = 5 gwei;

    mapping(uint256 requestId => Request) private _asked;
    mapping(uint256 requestId => bytes32[]) private _handles;
    /// @dev What `encrypt` and `draw` know. Ciphertexts that were made elsewhere have none.
    mapping(bytes32 handle => Outcome) private _openings;

    bytes32 private immutable _keyId;

    /// @param keyId any name for the only key
    constructor(bytes32 keyId) GatewayContract(_newRegistry(), 10 minutes, 30 minutes) {
        _keyId = keyId;
        bytes memory point = BLS.g2Times(SECRET);
        KMSRegistry keys = KMSRegistry(address(registry));
        keys.stageKey(
            KeyConfig({
                keyId: keyId,
                mpk: BLS.compressed(point),
                mpkPoint: point,
                ceremony: 0,
                proposer: address(0),
                result: 0,
                certificate: IBE.g1Times(BLS.hashToG1(new bytes(32), BLS.RESULT_DST), SECRET),
                treasury: address(this),
                feeRate: FEE_RATE
            })
        );
        keys.activateKey(keyId);
    }

    /*//////////////////////////////////////////////////////////////
                            WHAT A TEST DRIVES
    //////////////////////////////////////////////////////////////*/

    /// @notice Encrypts for one app, owner and salt, as `encryptFor` of the npm package does.
    /// @param app the contract that will register the ciphertext
    /// @param owner whom the app will name as its owner, usually the msg.sender of the app
    function encrypt(address app, address owner, bytes32 salt, bytes calldata plaintext)
        external
        returns (bytes memory)
    {
        bytes32 inputId = inputIdOf(app, owner, salt);
        bytes32 seed = keccak256(abi.encodePacked(inputId, plaintext));
        (uint256 secret, bytes memory key) = _derive(app, "kmsgateway/decrypt/v1");
        (bytes memory c1, bytes memory rest) = IBE.encrypt(secret, key, inputId, seed, plaintext);
        bytes32 restHash = keccak256(rest);
        bytes32 handle = Digests.handle(inputId, _keyId, keccak256(c1), restHash, plaintext.length);
        _openings[handle] = Outcome(handle, Status.OPENED, inputId, seed, plaintext, c1, restHash);
        return abi.encodePacked(Opening.HEADER, c1, rest);
    }

    /// @notice Settles the request as the parties would. Handles whose ciphertext was made for another app, owner or salt
    /// are MALFORMED. Returns whether the callback succeeded.
    function fulfil(uint256 requestId) external returns (bool) {
        return _settle(requestId, outcomesOf(requestId));
    }

    /// @notice Rejects all handles for `reason` (MALFORMED or POLICY). Returns whether the callback succeeded.
    function reject(uint256 requestId, Status reason) external returns (bool) {
        Outcome[] memory outcomes = new Outcome[](_handles[requestId].length);
        for (uint256 i; i < outcomes.length; ++i) {
            (outcomes[i].handle, outcomes[i].status) = (_handles[requestId][i], reason);
        }
        return _settle(requestId, outcomes);
    }

    /// @notice The plaintext for `reader`, if the parties would release its key for a permit of his. `delegator` is the
    /// account whose access he uses, or zero.
    function read(address reader, address delegator, bytes32 handle) external view returns (bytes memory) {
        bytes32[] memory handles = new bytes32[](1);
        handles[0] = handle;
        (Access[] memory access,,,) = registry.userAccess(reader, delegator, handles, 0);
        if (access[0] != Access.ALLOWED) revert ForgeReadRefused(handle, access[0]);
        if (_openings[handle].status != Status.OPENED) revert GatewayOpeningInvalid(handle);
        return _openings[handle].plaintext;
    }

    /// @notice The outcomes that the parties would settle the request with, to see what `settle` refuses.
    function outcomesOf(uint256 requestId) public view returns (Outcome[] memory outcomes) {
        bytes32[] memory handles = _handles[requestId];
        outcomes = new Outcome[](handles.length);
        for (uint256 i; i < handles.length; ++i) {
            outcomes[i] = _openings[handles[i]];
            if (outcomes[i].status == Status.OPENED) continue;
            (outcomes[i].handle, outcomes[i].status) = (handles[i], Status.MALFORMED);
        }
    }

    /// @notice The request as `settle` takes it.
    function requestOf(uint256 requestId) external view returns (Request memory) {
        return _asked[requestId];
    }

    /// @notice The quorum's signature on outcomes, also on false ones.
    function attest(uint256 requestId, Outcome[] memory outcomes) public view returns (bytes memory) {
        Verdict[] memory verdicts = new Verdict[](outcomes.length);
        for (uint256 i; i < outcomes.length; ++i) {
            verdicts[i] = Verdict(outcomes[i].handle, outcomes[i].status, keccak256(outcomes[i].plaintext));
        }
        Request memory asked = _asked[requestId];
        bytes32 digest = Digests.request(asked.app, _handles[requestId], asked.selector, asked.options);
        bytes32 id = attestationId(requestId, digest, asked.keyId, Digests.outcomes(verdicts));
        (uint256 secret, bytes memory key) = _derive(address(this), "kmsgateway/attest/v1");
        return IBE.g1Times(BLS.hashToG1(abi.encodePacked(key, id), BLS.G1_DST), secret);
    }

    /*//////////////////////////////////////////////////////////////
                                INTERNALS
    //////////////////////////////////////////////////////////////*/

    /// @dev Signs for the number at once, as the parties would when it is asked for.
    function draw(address owner, bytes32 salt, bytes32 keyId) public override returns (bytes32 handle) {
        handle = super.draw(owner, salt, keyId);
        (, bytes32 id,) = Numbers.names(owner, salt, keyId);
        (uint256 secret, bytes memory key) = _derive(address(this), Numbers.CONTEXT);
        bytes memory point = IBE.g1Times(BLS.hashToG1(abi.encodePacked(key, id), BLS.G1_DST), secret);
        (uint128 xHi, uint256 xLo, uint128 yHi, uint256 yLo) =
            abi.decode(point, (uint128, uint256, uint128, uint256));
        bytes memory number = abi.encode(Numbers.hash(point, key, id));
        _openings[handle] =
            Outcome(handle, Status.OPENED, id, 0, number, abi.encodePacked(xHi, xLo, yHi, yLo), 0);
    }

    /// @dev Remembers what `settle` needs. The real gateway keeps its digest only.
    function requestDecryption(bytes32[] calldata handles, bytes4 selector, Options calldata options)
        public
        payable
        override
        returns (uint256 requestId)
    {
        requestId = super.requestDecryption(handles, selector, options);
        _asked[requestId] = Request(msg.sender, _keyId, selector, options);
        _handles[requestId] = handles;
    }

    function _settle(uint256 requestId, Outcome[] memory outcomes) private returns (bool) {
        this.settle(requestId, _asked[requestId], outcomes, attest(requestId, outcomes));
        (,, Callback callback,,) = this.statusOf(requestId);
        return callback != Callback.FAILED;
    }

    /// @dev The key of a contract for a purpose, and its secret, as vetKeys derives them.
    function _derive(address app, bytes memory context)
        private
        view
        returns (uint256 secret, bytes memory key)
    {
        key = BLS.compressed(BLS.g2Times(SECRET));
        (secret, key) = _child(SECRET, key, abi.encodePacked(block.chainid, app), BLS.APP_DST);
        return _child(secret, key, context, BLS.CONTEXT_DST);
    }

    function _child(uint256 secret, bytes memory key, bytes memory name, bytes memory dst)
        private
        view
        returns (uint256, bytes memory)
    {
        bytes memory message = abi.encodePacked(uint64(key.length), key, uint64(name.length), name);
        secret = addmod(secret, BLS.hashToScalar(message, dst), BLS.R);
        return (secret, BLS.compressed(BLS.g2Times(secret)));
    }

    function _newRegistry() private returns (IKMSRegistry) {
        return new KMSRegistry(address(this), address(new KeyLog()), address(this), 0);
    }
}
