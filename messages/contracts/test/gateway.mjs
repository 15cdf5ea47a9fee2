// A gateway in this process, for tests of the client: its only party has the whole master key. It checks permits and
// reads as PERMITS.md says, with viem and node:crypto instead of the client's own code.
import { createHash, createPublicKey, verify } from 'node:crypto';
import { createServer } from 'node:http';
import { once } from 'node:events';
import { DerivedPublicKey, augmentedHashToG1, hashToScalar } from '@dfinity/vetkeys';
import { bls12_381 as bls } from '@noble/curves/bls12-381.js';
import { concat, hashTypedData, keccak256, recoverTypedDataAddress } from 'viem';
import { bytes, derivedKeyOf, encryptFor, handleOf, hex, inputIdOf } from '../client/index.mjs';

const SECRET = 0x1234567890abcdefn;
const [G1, G2, { Fr }] = [bls.G1.Point, bls.G2.Point, bls.fields];
export const [gateway, app, owner] = ['11', '22', '33'].map((byte) => `0x${byte.repeat(20)}`);
export const keyId = `0x${'55'.repeat(32)}`;
export const deployment = { mpk: hex(G2.BASE.multiply(SECRET).toBytes(true)), chainId: 31337, gateway };

const text = (value) => new TextEncoder().encode(value);
const prefixed = (...parts) => bytes(concat(parts.flatMap((part) => [`0x${part.length.toString(16).padStart(16, '0')}`, hex(part)])));

/** The key that opens the identities of an app, as a scalar. */
function scalarOf(appId) {
  const first = hashToScalar(prefixed(bytes(deployment.mpk), appId), 'ic-vetkd-bls12-381-g2-canister-id');
  const appKey = G2.BASE.multiply(Fr.create(SECRET + first)).toBytes(true);
  const second = hashToScalar(prefixed(appKey, text('kmsgateway/decrypt/v1')), 'ic-vetkd-bls12-381-g2-context');
  return Fr.create(SECRET + first + second);
}

/** The key of an identity of `app`, encrypted to a transport key. */
function releasedTo(transportKey, inputId) {
  const derived = DerivedPublicKey.deserialize(derivedKeyOf({ ...deployment, app }).publicKeyBytes());
  const hashed = G1.fromBytes(augmentedHashToG1(derived, inputId).toRawBytes(true));
  const key = hashed.multiply(scalarOf(bytes(deployment.chainId.toString(16).padStart(64, '0') + app.slice(2))));
  const r = 77n;
  const third = G1.fromBytes(bytes(transportKey)).multiply(r).add(key);
  return hex(new Uint8Array([...G1.BASE.multiply(r).toBytes(true), ...G2.BASE.multiply(r).toBytes(true),
    ...third.toBytes(true)]));
}

/** A secret as it is registered for `app`. It does not open if it was encrypted for another one. */
export function secretOf(message, encryptedFor = app) {
  const { salt, ciphertext } = encryptFor({ ...deployment, app: encryptedFor, owner, message: text(message) });
  const inputId = inputIdOf({ ...deployment, app, owner, salt: bytes(salt) });
  const handle = handleOf({ inputId, keyId, ciphertext: bytes(ciphertext) });
  return { handle, app, owner, salt, keyId, ciphertext };
}

/**
 * Starts the node and a chain on which `registered` are registered. `refuse(read)` may return an error for a read: its
 * code, and whether it can go away. `reads` has all reads that were answered with keys. `where` has the options for
 * openSession, except for the account; `progress` is that of any request.
 */
export async function startGateway(t, registered = []) {
  const node = {
    reads: [], name: 'Private messages', time: 1_798_000_000, access: 1, permitsFrom: 0n, refuse: () => {},
  };
  const find = (handle) => registered.find((secret) => secret.handle === handle);
  const server = createServer(async (request, response) => {
    const send = (status, body) => response.writeHead(status, { 'Retry-After': '0' }).end(JSON.stringify(body));
    if (request.url === '/v1/keys') {
      const { mpk: masterPublicKey, ...where } = deployment;
      return send(200, { ...where, time: node.time, keys: [{ keyId, masterPublicKey, reads: true }] });
    }
    if (request.url.startsWith('/v1/requests?number=') && node.progress) return send(200, node.progress);
    if (!request.url.startsWith('/v1/read?wait=')) return send(404, { code: 'NOT_FOUND' });
    const read = JSON.parse(Buffer.concat(await request.toArray()));
    const fault = await faultOf(read) ?? node.refuse(read);
    if (fault) return send(fault.retryable ? 202 : 400, fault.retryable ? { request: '0x01', reason: fault } : fault);
    node.reads.push(read);
    return send(200, { request: '0x01', keys: read.handles.map((handle) => {
      const { salt } = find(handle);
      return releasedTo(read.transportKey, inputIdOf({ ...deployment, app, owner, salt: bytes(salt) }));
    }) });
  }).listen(0, '127.0.0.1');
  t.after(() => { server.close(); server.closeAllConnections(); });
  await once(server, 'listening');
  const client = {
    async readContract({ functionName, args: [first, , handles] }) {
      switch (functionName) {
        case 'registry': return gateway;
        case 'version': return node.version ?? Promise.reject(new Error('reverted'));
        case 'name': return node.name;
        case 'infoOf': return [app, keyId, 1n, 9n];
        case 'statusOf': return [2, 1, 1, 0n, 0n]; // fulfilled
        case 'userAccess': return [handles.map(() => node.access), node.permitsFrom, false, BigInt(node.time)];
        default: throw new Error(`${functionName} of ${first}`);
      }
    },
    getLogs: async ({ args: { handle } }) => [{ args: find(handle) }],
    getBlock: async () => ({ number: 9n }),
  };
  const url = `http://127.0.0.1:${server.address().port}`;
  return Object.assign(node, { where: { ...deployment, url, client, app } });
}

/** What the wallet must have signed for the fields of a permit. */
function typedDataOf({ appName, readKey, signature, ...permit }) {
  const [from, until] = [permit.validFrom, permit.validUntil].map((time) =>
    new Date(1000 * time).toISOString().slice(0, 16).replace('T', ' '));
  const [what, where] = [
    permit.secrets.length ? `only the secrets listed below (${permit.secrets.length})` : 'all secrets that I can read, also later ones,',
    appName ? `"${appName}"` : 'an app without a name',
  ];
  const permission = `Let this site read ${what} in ${where}, from ${from} to ${until} UTC.`;
  return {
    domain: { name: 'KMS Gateway', version: '1', chainId: deployment.chainId, verifyingContract: gateway },
    types: { ReadSecrets: [
      { name: 'permission', type: 'string' }, { name: 'app', type: 'address' }, { name: 'reader', type: 'address' },
      { name: 'secrets', type: 'bytes32[]' }, { name: 'validFrom', type: 'uint64' },
      { name: 'validUntil', type: 'uint64' }, { name: 'session', type: 'bytes32' },
    ] },
    primaryType: 'ReadSecrets',
    message: { ...permit, permission, session: keccak256(readKey) },
  };
}

/** What is wrong with a read, as far as its signatures are concerned. */
async function faultOf({ permit, ...read }) {
  const typed = typedDataOf(permit);
  const signer = await recoverTypedDataAddress({ ...typed, signature: permit.signature });
  if (signer !== permit.reader) return { code: 'BAD_SIGNATURE', detail: 'of the permit' };
  const signed = Buffer.from(concat([hex(text('kmsgateway/read/v1')), hashTypedData(typed), read.transportKey, read.keyId,
    read.delegator, ...read.handles]).slice(2), 'hex');
  const [x, y] = [1, 33].map((at) => Buffer.from(bytes(permit.readKey).subarray(at, at + 32)).toString('base64url'));
  const key = createPublicKey({ format: 'jwk', key: { kty: 'EC', crv: 'P-256', x, y } });
  const valid = verify('sha256', signed, { key, dsaEncoding: 'ieee-p1363' }, bytes(read.signature));
  return valid ? undefined : { code: 'BAD_SIGNATURE', detail: 'of the read' };
}
