// Written by build.js. Go reads it, too.
export const gatewayErrors = [
 {
  "inputs": [
   {
    "internalType": "address",
    "name": "alarms",
    "type": "address"
   }
  ],
  "name": "AlarmClientNoAlarmContract",
  "notice": "There is no alarm contract at this address. The gateway's operators add one with `gateway chain deploy --alarm-for`.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "address",
    "name": "caller",
    "type": "address"
   }
  ],
  "name": "AlarmClientOnlyAlarms",
  "notice": "An alarm came from another account than the alarm contract.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "handle",
    "type": "bytes32"
   },
   {
    "internalType": "address",
    "name": "account",
    "type": "address"
   }
  ],
  "name": "GatewayAclDenied",
  "notice": "The account may not use this handle. Its app grants access with `allow`.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayAddressMissing",
  "notice": "An address is zero, or has no contract where one is needed.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "alarm",
    "type": "bytes32"
   }
  ],
  "name": "GatewayAlarmCallbackFailed",
  "notice": "The app reverted again.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "length",
    "type": "uint256"
   }
  ],
  "name": "GatewayAlarmDataTooLong",
  "notice": "The data of an alarm has at most 256 bytes. Keep more in the app, under the alarm's id.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "alarm",
    "type": "bytes32"
   },
   {
    "internalType": "enum AlarmState",
    "name": "state",
    "type": "uint8"
   }
  ],
  "name": "GatewayAlarmNotPending",
  "notice": "The alarm has rung or ended, or does not exist.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "alarm",
    "type": "bytes32"
   },
   {
    "internalType": "address",
    "name": "app",
    "type": "address"
   }
  ],
  "name": "GatewayAlarmOfAnotherApp",
  "notice": "Only the app that booked an alarm may cancel it.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "dueAt",
    "type": "uint256"
   },
   {
    "internalType": "uint256",
    "name": "earliest",
    "type": "uint256"
   },
   {
    "internalType": "uint256",
    "name": "latest",
    "type": "uint256"
   }
  ],
  "name": "GatewayAlarmTimeInvalid",
  "notice": "The time of an alarm is in unix seconds, after that of the block and at most 90 days ahead.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "possibleAt",
    "type": "uint256"
   }
  ],
  "name": "GatewayAlarmTooEarly",
  "notice": "This is possible from the given time on.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "possibleBefore",
    "type": "uint256"
   }
  ],
  "name": "GatewayAlarmTooLate",
  "notice": "This was possible before the given time.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "handle",
    "type": "bytes32"
   }
  ],
  "name": "GatewayAlreadyDrawn",
  "notice": "The app has drawn a number with this owner and salt in this block. Take another salt for each draw.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "inputId",
    "type": "bytes32"
   }
  ],
  "name": "GatewayAlreadyRegistered",
  "notice": "The app has registered a ciphertext of this owner and salt. Encrypt again: each has a new salt.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "requestId",
    "type": "uint256"
   }
  ],
  "name": "GatewayAttestationInvalid",
  "notice": "The signature is not that of the threshold of parties.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayBallotInvalid",
  "notice": "The ballot was not made by `ballotFor` for this tally, seat and app, or is changed.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "requestId",
    "type": "uint256"
   }
  ],
  "name": "GatewayCallbackFailed",
  "notice": "The callback reverted again. Call it from the gateway in a simulation to see why.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "limit",
    "type": "uint256"
   }
  ],
  "name": "GatewayCallbackGasInvalid",
  "notice": "The callback may not have so much gas.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "available",
    "type": "uint256"
   },
   {
    "internalType": "uint256",
    "name": "needed",
    "type": "uint256"
   }
  ],
  "name": "GatewayCallbackGasMissing",
  "notice": "The transaction has too little gas for the callback. Send more.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "result",
    "type": "bytes32"
   }
  ],
  "name": "GatewayCertificateInvalid",
  "notice": "The key's parties have not signed this result of their ceremony.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayChainUnfit",
  "notice": "This chain lacks the BLS12-381 precompiles (EIP-2537).",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes",
    "name": "reason",
    "type": "bytes"
   }
  ],
  "name": "GatewayChangeFailed",
  "notice": "The change was refused for the reason inside.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayChangeInvalid",
  "notice": "The call has more or fewer bytes than its arguments need.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "executableAt",
    "type": "uint256"
   }
  ],
  "name": "GatewayChangeTooEarly",
  "notice": "The change was announced and can be made from the given time on.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "executableUntil",
    "type": "uint256"
   }
  ],
  "name": "GatewayChangeTooLate",
  "notice": "The change had to be made until the given time. Announce it again.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "change",
    "type": "bytes32"
   }
  ],
  "name": "GatewayChangeUnknown",
  "notice": "The change was not announced, or was cancelled or made.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "address",
    "name": "caller",
    "type": "address"
   }
  ],
  "name": "GatewayClientOnlyGateway",
  "notice": "A callback was called by another account than the gateway.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayDataNotWritten",
  "notice": "The chain did not store the data. Send more gas.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "address",
    "name": "delegate",
    "type": "address"
   },
   {
    "internalType": "address",
    "name": "app",
    "type": "address"
   },
   {
    "internalType": "uint64",
    "name": "until",
    "type": "uint64"
   }
  ],
  "name": "GatewayDelegationInvalid",
  "notice": "The delegate or app is zero, or the time has passed.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "string",
    "name": "reason",
    "type": "string"
   }
  ],
  "name": "GatewayDeploymentTooOld",
  "notice": "The gateway contract was deployed before it had random numbers and rules, and contracts cannot be changed. Ask its operators for the address of a new deployment.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "until",
    "type": "uint256"
   }
  ],
  "name": "GatewayExpiryInvalid",
  "notice": "The access would end before now, or before a time that was granted.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "count",
    "type": "uint256"
   }
  ],
  "name": "GatewayHandleCount",
  "notice": "A request has 1 to 16 handles.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "keyId",
    "type": "bytes32"
   }
  ],
  "name": "GatewayKeyExists",
  "notice": "The registry has this key.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayKeyInvalid",
  "notice": "The key has a wrong form, or its points do not belong together.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "keyId",
    "type": "bytes32"
   },
   {
    "internalType": "enum KeyStatus",
    "name": "status",
    "type": "uint8"
   }
  ],
  "name": "GatewayKeyStatus",
  "notice": "The key's status forbids this: 0 unknown, 1 staged, 2 active, 3 retired.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "activatableAt",
    "type": "uint256"
   }
  ],
  "name": "GatewayKeyTooEarly",
  "notice": "The key can be activated from the given time on.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "lifetime",
    "type": "uint256"
   },
   {
    "internalType": "uint256",
    "name": "least",
    "type": "uint256"
   },
   {
    "internalType": "uint256",
    "name": "most",
    "type": "uint256"
   }
  ],
  "name": "GatewayLifetimeInvalid",
  "notice": "The request would be open for too short or too long.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayMalformedCiphertext",
  "notice": "The ciphertext is not one that `encryptFor` makes.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "handle",
    "type": "bytes32"
   }
  ],
  "name": "GatewayMixedKeys",
  "notice": "The handle belongs to another key than the first one. Request those of each key together.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "handle",
    "type": "bytes32"
   },
   {
    "internalType": "address",
    "name": "caller",
    "type": "address"
   }
  ],
  "name": "GatewayNotAllowed",
  "notice": "The caller has no access to this handle, so he cannot share it.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "address",
    "name": "caller",
    "type": "address"
   }
  ],
  "name": "GatewayNotGovernor",
  "notice": "Only the governor may do this.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "requestId",
    "type": "uint256"
   },
   {
    "internalType": "enum State",
    "name": "state",
    "type": "uint8"
   }
  ],
  "name": "GatewayNotPending",
  "notice": "The request has its outcome, or does not exist.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "handle",
    "type": "bytes32"
   },
   {
    "internalType": "address",
    "name": "caller",
    "type": "address"
   }
  ],
  "name": "GatewayNotRegistrant",
  "notice": "Only the app that registered the handle may do this.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "requestId",
    "type": "uint256"
   }
  ],
  "name": "GatewayNothingToRetry",
  "notice": "The callback of this request has not failed.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "address",
    "name": "account",
    "type": "address"
   }
  ],
  "name": "GatewayNothingToWithdraw",
  "notice": "The account has no coins here.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayOnlyScheduled",
  "notice": "This needs an announcement, and the delay after it.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "handle",
    "type": "bytes32"
   }
  ],
  "name": "GatewayOpeningInvalid",
  "notice": "The plaintext is not what was encrypted.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "handle",
    "type": "bytes32"
   }
  ],
  "name": "GatewayOutcomeInvalid",
  "notice": "The outcome of this handle has a form that no result has.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "pairingGas",
    "type": "uint256"
   }
  ],
  "name": "GatewayPairingGasTooLow",
  "notice": "Checks of signatures would run out of gas.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "address",
    "name": "precompile",
    "type": "address"
   }
  ],
  "name": "GatewayPrecompileFailed",
  "notice": "A precompile failed, or this chain lacks it.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayProofMissing",
  "notice": "The request has neither of the two kinds of proof.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayRefundAddressMissing",
  "notice": "`refundTo`, which gets the fee back if there is no result, is zero.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "address",
    "name": "registry",
    "type": "address"
   }
  ],
  "name": "GatewayRegistryMismatch",
  "notice": "The registry belongs to another gateway.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "requestId",
    "type": "uint256"
   }
  ],
  "name": "GatewayRequestMismatch",
  "notice": "The arguments are not those of the request. Its event has them.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayRuleGasMissing",
  "notice": "The call has too little gas to ask an app for its rule.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "seat",
    "type": "uint256"
   }
  ],
  "name": "GatewaySeatTaken",
  "notice": "A ballot was cast for this seat.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "string",
    "name": "setting",
    "type": "string"
   }
  ],
  "name": "GatewaySettingInvalid",
  "notice": "The named setting is outside its limits.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "subject",
    "type": "bytes32"
   }
  ],
  "name": "GatewaySubjectInvalid",
  "notice": "The subject is zero, or is not on the deny list.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "tally",
    "type": "bytes32"
   }
  ],
  "name": "GatewayTallyCallbackFailed",
  "notice": "The callback reverted again.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "tally",
    "type": "bytes32"
   }
  ],
  "name": "GatewayTallyClosed",
  "notice": "The tally takes no ballots any more, or does not exist.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "tally",
    "type": "bytes32"
   }
  ],
  "name": "GatewayTallyExists",
  "notice": "A tally with these settings exists. Change its salt.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "tally",
    "type": "bytes32"
   }
  ],
  "name": "GatewayTallyFull",
  "notice": "There are too many ballots, or their weights are too high together.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayTallyKeyInvalid",
  "notice": "The points are not those of one tally key.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "keyId",
    "type": "bytes32"
   }
  ],
  "name": "GatewayTallyKeyPublic",
  "notice": "The key has the secret of a registered key, whose point of G2 is public.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "tally",
    "type": "bytes32"
   },
   {
    "internalType": "enum TallyState",
    "name": "state",
    "type": "uint8"
   }
  ],
  "name": "GatewayTallyNotPending",
  "notice": "The tally has ended, or does not exist.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "tally",
    "type": "bytes32"
   }
  ],
  "name": "GatewayTallyNothingToRetry",
  "notice": "There is no total whose callback has failed.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "tally",
    "type": "bytes32"
   }
  ],
  "name": "GatewayTallyPending",
  "notice": "The tally takes ballots, or waits for its total.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "requestId",
    "type": "uint256"
   },
   {
    "internalType": "uint256",
    "name": "notBefore",
    "type": "uint256"
   }
  ],
  "name": "GatewayTooEarly",
  "notice": "The request can still be settled. It can be expired from the given time on.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "tally",
    "type": "bytes32"
   }
  ],
  "name": "GatewayTooFewBallots",
  "notice": "The tally closed with fewer ballots than it requires. `end` ends it.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "plaintextBytes",
    "type": "uint256"
   }
  ],
  "name": "GatewayTooLarge",
  "notice": "The plaintexts of a request would be too long together. Split it.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "requestId",
    "type": "uint256"
   }
  ],
  "name": "GatewayTooLate",
  "notice": "The request has expired. Its fee can be withdrawn.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "count",
    "type": "uint256"
   }
  ],
  "name": "GatewayTooManyDenied",
  "notice": "The deny list is full.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "GatewayTotalInvalid",
  "notice": "The total is not that of the ballots.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "address",
    "name": "account",
    "type": "address"
   }
  ],
  "name": "GatewayTransferFailed",
  "notice": "The account refuses coins. Choose another one.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "paid",
    "type": "uint256"
   },
   {
    "internalType": "uint256",
    "name": "needed",
    "type": "uint256"
   }
  ],
  "name": "GatewayUnderpriced",
  "notice": "The request needs a higher fee: send what `estimateFee` returns.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "bytes32",
    "name": "handle",
    "type": "bytes32"
   }
  ],
  "name": "GatewayUnknownHandle",
  "notice": "Nobody has registered a ciphertext with this handle.",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "uint256",
    "name": "weight",
    "type": "uint256"
   }
  ],
  "name": "GatewayWeightInvalid",
  "notice": "The weight is zero, or not 1 in a tally without weights.",
  "type": "error"
 },
 {
  "inputs": [],
  "name": "ReentrancyGuardReentrantCall",
  "type": "error"
 },
 {
  "inputs": [
   {
    "internalType": "address",
    "name": "caller",
    "type": "address"
   }
  ],
  "name": "TallyClientOnlyTallies",
  "notice": "A total came from another account than the tally contract.",
  "type": "error"
 }
];
