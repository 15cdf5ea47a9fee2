// Writes test/Vectors.sol: keys, ciphertexts and signatures made by @dfinity/vetkeys and @noble/curves, so
// that the contracts are tested against independent code. Deterministic: every secret is a hash of
// its name. Also writes src/testing/G2Lines.sol, which the pairing of tests needs, and random numbers for Go
// and Solidity, crypto/vetkd/testdata/numbers.json. Run by `node test/vectors.mjs`.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { bls12_381 as bls } from '@noble/curves/bls12-381.js';
import { keccak_256 } from '@noble/hashes/sha3';
import { IbeCiphertext, IbeIdentity, IbeSeed, MasterPublicKey, VrfOutput, augmentedHashToG1, hashToScalar } from '@dfinity/vetkeys';
import { derivedKeyOf, inputIdOf } from '../client/index.mjs';

const APP_DST = 'ic-vetkd-bls12-381-g2-canister-id';
const CONTEXT_DST = 'ic-vetkd-bls12-381-g2-context';
const RESULT_DST = 'KMSGATEWAY_DKG_BLS12381G1_XMD:SHA-256_SSWU_RO_CANARY_';
const LENGTHS = [0, 1, 31, 32, 33, 256, 1024];
const CHAIN_ID = 31337n;
const GATEWAY = '5615deb798bb3e4dfa0139dfa1b3d433cc23b72f';

const sha = (name) => new Uint8Array(createHash('sha256').update(name).digest());
const hex = (bytes) => Buffer.from(bytes).toString('hex');
const raw = (text) => new Uint8Array(Buffer.from(text, 'hex'));
const utf8 = (text) => new TextEncoder().encode(text);
const limb = (value) => value.toString(16).padStart(128, '0');
const concat = (...parts) => new Uint8Array(Buffer.concat(parts));
const lp = (a, b) => concat(u64(a.length), a, u64(b.length), b);

function u64(value) {
  const out = Buffer.alloc(8);
  out.writeBigUInt64BE(BigInt(value));
  return out;
}

function evmG1(point) {
  const { x, y } = point.toAffine();
  return limb(x) + limb(y);
}

function evmG2(point) {
  const { x, y } = point.toAffine();
  return limb(x.c0) + limb(x.c1) + limb(y.c0) + limb(y.c1);
}

/** A stream of bytes that depends on the name alone. */
function stream(name, length) {
  return new Uint8Array(createHash('shake256', { outputLength: Math.max(length, 1) }).update(name).digest()).slice(0, length);
}

const appId = concat(raw(CHAIN_ID.toString(16).padStart(64, '0')), raw(GATEWAY));
const context = utf8('kmsgateway/attest/v1');
const names = { chainId: CHAIN_ID, gateway: GATEWAY, app: '22'.repeat(20), owner: '33'.repeat(20), salt: sha('salt') };
const order = bls.fields.Fr.ORDER;
const secret = BigInt('0x' + hex(sha('kmsgateway test master key'))) % order;
const mpkPoint = bls.G2.Point.BASE.multiply(secret);
const mpk = mpkPoint.toBytes(true);
const master = MasterPublicKey.deserialize(mpk);
const appKey = master.deriveCanisterKey(appId);
const attestKey = appKey.deriveSubKey(context);
const delta = (hashToScalar(lp(mpk, appId), APP_DST)
  + hashToScalar(lp(appKey.publicKeyBytes(), context), CONTEXT_DST)) % order;

const id = sha('attestation');
const hashed = bls.G1.Point.fromBytes(augmentedHashToG1(attestKey, id).toRawBytes(true));
const signature = hashed.multiply((secret + delta) % order);

// The result of a dealer's key is zero.
const certificate = bls.G1.hashToCurve(new Uint8Array(32), { DST: RESULT_DST }).multiply(secret);

const dpk = appKey.deriveSubKey(utf8('kmsgateway/decrypt/v1'));
const openings = LENGTHS.map((length) => {
  const seed = sha(`seed ${length}`);
  const message = stream(`message ${length}`, length);
  const identity = IbeIdentity.fromBytes(sha(`identity ${length}`));
  const ciphertext = IbeCiphertext.encrypt(dpk, identity, message, IbeSeed.fromBytes(seed)).serialize();
  return { length, seed, message, ciphertext };
});

// What ForgeGateway makes, whose seeds follow from the message.
const inputId = inputIdOf(names);
const sealed = stream('sealed', 300);
const sealedKey = derivedKeyOf({ mpk: hex(mpk), ...names });
const sealedSeed = IbeSeed.fromBytes(keccak_256(concat(inputId, sealed)));
const ciphertext = IbeCiphertext.encrypt(sealedKey, IbeIdentity.fromBytes(inputId), sealed, sealedSeed).serialize();

/** The number that the app draws for the owner with a salt, in the block after `parent`, as VrfOutput computes it. */
const [keyId, parent] = [keccak_256(utf8('key one')), sha('parent')];
function drawn(chosen) {
  const salt = keccak_256(concat(raw(chosen.toString(16).padStart(64, '0')), keyId, parent));
  const id = keccak_256(concat(keccak_256(utf8('kmsgateway/number/v1')), inputIdOf({ ...names, salt })));
  const random = utf8('kmsgateway/random/v1');
  const key = appKey.deriveSubKey(random);
  const tweak = hashToScalar(lp(mpk, appId), APP_DST) + hashToScalar(lp(appKey.publicKeyBytes(), random), CONTEXT_DST);
  const point = bls.G1.Point.fromBytes(augmentedHashToG1(key, id).toRawBytes(true)).multiply((secret + tweak) % order);
  const number = VrfOutput.deserialize(concat(point.toBytes(true), key.publicKeyBytes(), id)).output(); // verifies it
  return { salt, id, handle: keccak_256(concat(id, keyId, new Uint8Array(96))), signature: point.toBytes(false), number };
}
const numbers = JSON.stringify({
  chain: Number(CHAIN_ID), gateway: raw(GATEWAY), app: raw(names.app), owner: raw(names.owner), mpk, keyId, parent,
  numbers: [0, 1, 2, 3].map(drawn),
}, (_, value) => (value instanceof Uint8Array ? `0x${hex(value)}` : value), 1);

/** A point of the curve E2 outside the subgroup of order r: the first x = 0, 1, 2 ... that gives one. */
function outsideSubgroup() {
  const { Fp2 } = bls.fields;
  for (let i = 0n; ; i++) {
    const x = Fp2.fromBigTuple([i, 0n]);
    const square = Fp2.add(Fp2.mul(Fp2.sqr(x), x), Fp2.fromBigTuple([4n, 4n]));
    let y;
    try {
      y = Fp2.sqrt(square);
    } catch {
      continue;
    }
    const point = bls.G2.Point.fromAffine({ x, y });
    if (!point.isTorsionFree()) return point;
  }
}

const rows = openings.map(({ seed, message, ciphertext }, i) => `        if (i == ${i}) {
            return Vector(
                0x${hex(seed)},
                hex"${hex(message)}",
                hex"${hex(ciphertext)}"
            );
        }`).join('\n');

const text = `// SPDX-License-Identifier: Apache-2.0
pragma solidity =0.8.37;

// Written by test/vectors.mjs with @dfinity/vetkeys and @noble/curves; do not edit.

/// @notice A ciphertext and what it was made from.
struct Vector {
    bytes32 seed;
    bytes message;
    bytes ciphertext;
}

/// @notice Values from independent implementations.
library Vectors {
    uint256 internal constant COUNT = ${openings.length};
    uint256 internal constant MASTER_SECRET = 0x${secret.toString(16).padStart(64, '0')};
    uint256 internal constant CHAIN_ID = ${CHAIN_ID};
    bytes internal constant GATEWAY = hex"${GATEWAY}";
    bytes internal constant MPK = hex"${hex(mpk)}";
    bytes internal constant MPK_POINT = hex"${evmG2(mpkPoint)}";
    bytes internal constant ATTEST_KEY = hex"${hex(attestKey.publicKeyBytes())}";
    bytes internal constant ATTEST_POINT = hex"${evmG2(bls.G2.Point.fromBytes(attestKey.publicKeyBytes()))}";
    uint256 internal constant ATTEST_DELTA = 0x${delta.toString(16).padStart(64, '0')};
    bytes32 internal constant ID = 0x${hex(id)};
    bytes internal constant SIGNATURE = hex"${evmG1(signature)}";
    bytes internal constant ID_HASHED = hex"${evmG1(hashed)}";
    bytes internal constant CERTIFICATE = hex"${evmG1(certificate)}";
    bytes32 internal constant INPUT_ID = 0x${hex(inputId)};
    bytes32 internal constant INPUT_SALT = 0x${hex(names.salt)};
    bytes internal constant SEALED_MESSAGE = hex"${hex(sealed)}";
    bytes internal constant SEALED = hex"${hex(ciphertext)}";
    bytes internal constant OUTSIDE_SUBGROUP = hex"${evmG2(outsideSubgroup())}";

    function get(uint256 i) internal pure returns (Vector memory) {
${rows}
        revert("no such vector");
    }
}
`;

/** An element a + bu of Fp2 as Pairing.sol has it: the coefficients of w^0 and w^6, where u = w^6 - 1. */
const encoded = ({ c0, c1 }) =>
  [bls.fields.Fp.sub(c0, c1), c1].map((value) => value.toString(16).padStart(96, '0')).join('');

/** The lines through multiples of g2 that the Miller loop takes, each y - slope * x + rest: rest and -slope. */
function linesOfG2() {
  const { Fp2 } = bls.fields;
  const base = bls.G2.Point.BASE;
  const lines = [];
  let at = base;
  const add = (other) => {
    const [{ x, y }, next] = [at.toAffine(), at.add(other)];
    const third = next.negate().toAffine(); // on the same line
    const slope = Fp2.div(Fp2.sub(third.y, y), Fp2.sub(third.x, x));
    lines.push(encoded(Fp2.sub(Fp2.mul(slope, x), y)) + encoded(Fp2.neg(slope)));
    at = next;
  };
  for (const bit of 0xd201000000010000n.toString(2).slice(1)) {
    add(at);
    if (bit === '1') add(base);
  }
  return lines.join('');
}

/** w^ip for i from 0 to 11, each as its coefficients i mod 6 and 6 + i mod 6. */
function powersOfWP() {
  const { Fp, Fp2 } = bls.fields;
  const root = Fp2.fromBigTuple([1n, 1n]); // w^6
  const factor = Fp2.pow(root, (Fp.ORDER - 1n) / 6n); // w^(p-1)
  return Array.from({ length: 12 }, (_, i) => encoded(Fp2.mul(Fp2.pow(factor, BigInt(i)), i < 6 ? Fp2.ONE : root))).join('');
}

const constants = `// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

// Written by test/vectors.mjs with @noble/curves; do not edit.

/// @notice Constants of the pairing with the generator of G2.
library G2Lines {
    bytes internal constant LINES = hex"${linesOfG2()}";
    bytes internal constant POWERS_OF_W_P = hex"${powersOfWP()}";
}
`;

const files = {
  'Vectors.sol': text, '../src/testing/G2Lines.sol': constants, '../../../crypto/vetkd/testdata/numbers.json': `${numbers}\n`,
};
for (const [name, content] of Object.entries(files)) {
  const target = new URL(name, import.meta.url);
  // Others may read the file now, so write only a change.
  if (!existsSync(target) || readFileSync(target, 'utf8') !== content) writeFileSync(target, content);
}
