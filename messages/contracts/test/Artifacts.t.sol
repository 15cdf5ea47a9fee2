// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

import {Test} from "./Test.sol";

/// @title ArtifactsTest
/// @notice The committed artefacts, which Go deploys, are the code that is tested here.
contract ArtifactsTest is Test {
    function test_theCommittedBytecodeIsWhatForgeCompiles() public view {
        string[12] memory names = [
            "AlarmContract",
            "GatewayContract",
            "KMSRegistry",
            "KeyLog",
            "MemberNotes",
            "OpenAuction",
            "PrivateMessage",
            "Raffle",
            "SealedBidAuction",
            "SecretBallot",
            "SecretNote",
            "TallyContract"
        ];
        for (uint256 i; i < names.length; ++i) {
            string memory json = vm.readFile(string.concat("artifacts/", names[i], ".json"));
            bytes memory committed = vm.parseJsonBytes(json, ".bytecode");
            bytes memory compiled = vm.getCode(string.concat(names[i], ".sol:", names[i]));
            assertEq(committed, compiled, names[i]);
        }
    }

    /// @dev Chains refuse code of more than 24,576 bytes (EIP-170). The rest is for what has to be mended later.
    function test_theContractsFitIntoTheLimitOfChains() public view {
        string[4] memory names = ["GatewayContract", "KMSRegistry", "SealedBidAuction", "TallyContract"];
        for (uint256 i; i < names.length; ++i) {
            bytes memory code = vm.getDeployedCode(string.concat(names[i], ".sol:", names[i]));
            assertLe(code.length, 24_000, names[i]);
        }
        // The largest and the one that is changed most.
        assertLe(vm.getDeployedCode("GatewayContract.sol:GatewayContract").length, 24_000 - 400, "room");
    }
}
