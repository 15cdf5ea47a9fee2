// Encrypts a message until a time, and opens it from then on. It needs neither a wallet nor a contract.
//
//   const letter = encryptUntil({ mpk, time: new Date('2040-01-01'), message });
//   const message = await decryptAfter({ url, ...letter });
import { IbeCiphertext, IbeIdentity, IbeSeed, VetKey, verifyBlsSignature } from '@dfinity/vetkeys';
import { concatBytes } from '@noble/hashes/utils';
import { bytes, checkMessage, hex, isCanonical, keyFor, uint256 } from './encrypt.mjs';
import { call, patiently, Refused, routeOf } from './node.mjs';
import { ZERO_ADDRESS } from './secret.mjs';

/** How far ahead a time may lie, in seconds: 100 years. Milliseconds in place of seconds are beyond it. */
const FURTHEST = 36_525 * 86_400;

/** The Unix seconds of a Date or a number. Only whole minutes have a key. */
function secondsOf(time) {
  const seconds = time instanceof Date ? time.getTime() / 1000 : Number(time);
  if (!Number.isSafeInteger(seconds) || seconds % 60 !== 0) {
    throw new Error('time: want a whole minute, as a Date or in Unix seconds');
  }
  return seconds;
}

/** The key that signs the times of a chain, or those of letters, and what stands before the message. */
function sealOf({ mpk, chainId, owner }) {
  if ((chainId === undefined) !== (owner === undefined)) throw new Error('chainId and owner: want both, or neither for a letter');
  return {
    key: keyFor('time', { mpk, chainId: chainId ?? 0, app: ZERO_ADDRESS }),
    prefix: owner === undefined ? new Uint8Array() : bytes(owner, 20, 'owner'),
  };
}

/** Encrypts `message` so that everybody can read it from `time` on. index.d.mts has the details. */
export function encryptUntil({ mpk, time, message, chainId, owner }) {
  checkMessage(message);
  const [seconds, now] = [secondsOf(time), Date.now() / 1000];
  if (seconds <= now) throw new Error('time: has passed, so everybody could read the message');
  if (seconds > now + FURTHEST) throw new Error('time: want one within 100 years; a number counts seconds, not milliseconds');
  const { key, prefix } = sealOf({ mpk, chainId, owner });
  const sealed = IbeCiphertext.encrypt(key, IbeIdentity.fromBytes(uint256(seconds)), concatBytes(prefix, message), IbeSeed.random());
  return { time: seconds, mpk: hex(bytes(mpk)), ciphertext: hex(sealed.serialize()) };
}

/** The message of a ciphertext of encryptUntil, with the key of its time from any node. index.d.mts has the details. */
export async function decryptAfter({ url, mpk, time, ciphertext, chainId, owner, wait = 0 }) {
  const [seconds, { key, prefix }] = [secondsOf(time), sealOf({ mpk, chainId, owner })];
  let sealed;
  try {
    sealed = IbeCiphertext.deserialize(bytes(ciphertext));
  } catch (cause) {
    throw new Error('ciphertext: want one that encryptUntil has returned', { cause });
  }
  const signal = wait > 0 ? AbortSignal.timeout(1000 * wait) : undefined;
  const attempt = () => timeKeyOf({ url, mpk, chain: chainId ?? 0, seconds, key }, signal);
  const signature = await (signal ? patiently(attempt, { signal }) : attempt());
  let plaintext;
  try {
    plaintext = sealed.decrypt(VetKey.deserialize(signature));
  } catch (cause) {
    throw new Error('ciphertext: does not open with the key of this time: it was changed, or encrypted until another time', { cause });
  }
  // All encrypt to one identity, so anybody can copy a ciphertext. The copy names its true owner.
  if (hex(plaintext.subarray(0, prefix.length)) !== hex(prefix)) throw new Error('owner: somebody else has encrypted this');
  return plaintext.subarray(prefix.length);
}

/** Fetches and verifies the key of a time. */
async function timeKeyOf({ url, mpk, chain, seconds, key }, signal) {
  const { keys } = await call(routeOf(url, 'v1/keys'), {}, signal);
  const served = keys.find(({ masterPublicKey }) => masterPublicKey === hex(bytes(mpk)));
  if (!served) {
    throw new Refused({ code: 'UNKNOWN_KEY', title: 'this gateway does not have the key mpk', remedy: 'Check url.', retryable: false });
  }
  const route = routeOf(url, `v1/times/${chain}/${seconds}?key=${served.keyId}`);
  // Caches keep a key for ever, and on a chain for development its name may have belonged to another master key.
  for (const cache of ['default', 'reload']) {
    const { signature } = await call(route, { cache }, signal);
    if (isKeyOf(seconds, key, signature)) return bytes(signature);
  }
  throw new Refused({ code: 'FALSE_KEY', title: 'the node returns a false key', remedy: 'Ask another node.', retryable: false });
}

function isKeyOf(seconds, key, signature) {
  try {
    return isCanonical(bytes(signature, 48)) && verifyBlsSignature(key, uint256(seconds), bytes(signature));
  } catch {
    return false; // it is no point
  }
}
