// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayClient, IGateway} from "../GatewayClient.sol";
import {IReadRule, MAY_READ} from "../IReadRule.sol";

/// @notice What ERC-20 and ERC-721 have in common.
interface IBalances {
    function balanceOf(address account) external view returns (uint256);
}

/// @title MemberNotes
/// @notice Notes for the holders of a token, as long as they hold it. Nobody is named, and a new holder reads the old notes,
/// too. Who can borrow the token for two blocks can read: use one that cannot be borrowed.
contract MemberNotes is GatewayClient, IReadRule {
    /// @notice What a reader's wallet shows when a page opens a session.
    string public constant name = "Notes for members";

    IBalances public immutable token;

    constructor(IGateway gateway_, IBalances token_) GatewayClient(gateway_) {
        _requireNumbersAndRules();
        token = token_;
    }

    /// @notice Stores what msg.sender encrypted for this app under `salt`.
    function write(bytes32 salt, bytes32 keyId, bytes calldata ciphertext) external returns (bytes32 handle) {
        return _register(msg.sender, salt, keyId, ciphertext);
    }

    /// @inheritdoc IReadRule
    function mayRead(address reader, bytes32) external view returns (bytes32) {
        return token.balanceOf(reader) == 0 ? bytes32(0) : MAY_READ;
    }
}
