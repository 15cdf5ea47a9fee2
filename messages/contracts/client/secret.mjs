// Opens registered ciphertexts and random numbers with keys that the parties have encrypted to this program.
import { IbeCiphertext, VetKey, VrfOutput, verifyBlsSignature } from '@dfinity/vetkeys';
import { keccak_256 } from '@noble/hashes/sha3';
import { concatBytes } from '@noble/hashes/utils';
import { LONGEST_MESSAGE, NOT_OPENED, OVERHEAD, bytes, handleOf, hex, inputIdOf, isCanonical, keyFor } from './encrypt.mjs';

export const ZERO_ADDRESS = `0x${'00'.repeat(20)}`;

/** The most secrets that one permit or read can name. */
export const MOST_SECRETS = 16;

/** A function that returns the key of a purpose and a contract. It derives each once. */
export function keysOf({ mpk, chainId }) {
  const known = new Map();
  return (purpose, app) => {
    const name = `${purpose} ${app}`.toLowerCase();
    if (!known.has(name)) known.set(name, keyFor(purpose, { mpk, chainId, app }));
    return known.get(name);
  };
}

/**
 * A function that returns the plaintext of a registration from the key that the quorum has encrypted to a transport key.
 * The key is verified, as a signature of its identity. Otherwise a node could choose a number, or show a message under
 * another key that its author chose, which the chain would refuse. Throws if the registration does not match its handle:
 * anyone can encrypt another message to the same identity.
 */
export function openerOf(secret, keys) {
  const inputId = inputIdOf({ ...secret, salt: bytes(secret.salt, 32, 'salt') });
  const ciphertext = bytes(secret.ciphertext);
  const { identity, derived, open } = (ciphertext.length ? encrypted : drawn)({ ...secret, inputId, ciphertext }, keys);
  return (sent, transport) => {
    let key;
    try {
      key = keyOf(sent, transport);
      if (!verifyBlsSignature(derived, identity, key.getPoint())) throw new Error('the key is of another secret');
    } catch (cause) {
      throw new Error(`the gateway has sent no key for ${secret.handle}: ask another node`, { cause });
    }
    return open(key);
  };
}

/** How a ciphertext is opened. */
function encrypted({ handle, app, inputId, keyId, ciphertext }, keys) {
  if (handleOf({ inputId, keyId, ciphertext }) !== handle.toLowerCase()) throw new Error(`this is not the ciphertext of ${handle}`);
  let parsed;
  try {
    if (!isCanonical(ciphertext.slice(8, 104))) throw new Error('not the canonical form of a point');
    if (ciphertext.length > OVERHEAD + LONGEST_MESSAGE) throw new Error('longer than the contract takes');
    parsed = IbeCiphertext.deserialize(ciphertext);
  } catch (cause) { // who encrypted it could show the reader what the chain never accepts
    throw new Error(`the ciphertext of ${handle} is malformed, so that the parties refuse it`, { cause });
  }
  const open = (key) => {
    try {
      return parsed.decrypt(key);
    } catch (cause) {
      throw new Error(NOT_OPENED, { cause });
    }
  };
  return { identity: inputId, derived: keys('decrypt', app), open };
}

/** How a random number is opened: it has no ciphertext, and is the hash of its key. */
function drawn({ handle, gateway, inputId, keyId }, keys) {
  const identity = keccak_256(concatBytes(keccak_256(new TextEncoder().encode('kmsgateway/number/v1')), inputId));
  if (hex(keccak_256(concatBytes(identity, bytes(keyId, 32, 'keyId'), new Uint8Array(96)))) !== handle.toLowerCase()) {
    throw new Error(`${handle} is not this random number, and has no ciphertext here`);
  }
  const derived = keys('random', gateway);
  const open = (key) => VrfOutput.deserialize(concatBytes(key.signatureBytes(), derived.publicKeyBytes(), identity)).output();
  return { identity, derived, open };
}

/** The key that the quorum has encrypted to a transport key: three points, of which this needs the first and the last. */
export function keyOf(sent, transport) {
  const encoded = bytes(sent, 192, 'key');
  const [mask, masked] = [encoded.slice(0, 48), encoded.slice(144)].map((point) => {
    if (!isCanonical(point)) throw new Error('key: want compressed points');
    return VetKey.deserialize(point).getPoint();
  });
  return VetKey.deserialize(masked.subtract(mask.multiply(BigInt(hex(transport.serialize())))).toRawBytes(true));
}
