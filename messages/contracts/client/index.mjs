// The client of a dApp's front end, for browsers and for Node: `import { encryptFor, decryptFor } from 'kmsgateway'`.
// index.d.mts has the types.
export { ballotFor, tallyOf } from './ballot.mjs';
export { decryptFor, permitTypes } from './decrypt.mjs';
export { bytes, derivedKeyOf, encryptFor, handleOf, hex, inputIdOf } from './encrypt.mjs';
export { gatewayErrors } from './errors.mjs';
export { Refused } from './node.mjs';
export { outcomeOf, progressOf } from './outcome.mjs';
export { explainPermit } from './permit.mjs';
export { registrationOf } from './registration.mjs';
export { openSession, preparePermit, sessionFrom } from './session.mjs';
export { decryptAfter, encryptUntil } from './time.mjs';
