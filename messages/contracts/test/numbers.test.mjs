// Tests that a reader gets the random number that contracts and Go compute, and no other.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { bls12_381 as bls } from '@noble/curves/bls12-381.js';
import { bytes, decryptFor, hex, openSession, preparePermit } from '../client/index.mjs';
import { secretOf, startGateway } from './gateway.mjs';

const vectors = JSON.parse(readFileSync(new URL('../../../crypto/vetkd/testdata/numbers.json', import.meta.url)));
const { mpk, chain: chainId, gateway, app, owner, keyId, numbers } = vectors;
const secrets = numbers.map(({ handle, salt }) => ({ handle, app, owner, salt, keyId, ciphertext: '0x' }));
const account = { address: owner, signTypedData: async () => '0x' };
const [G1, G2] = [bls.G1.Point, bls.G2.Point];

/** Starts a node that encrypts `signatureOf(handle)` to each reader, and returns what reading needs. */
async function startNode(t, signatureOf = (handle) => numbers.find((number) => number.handle === handle).signature) {
  let keys;
  const server = createServer(async (request, response) => {
    if (request.method === 'POST') {
      const { transportKey, handles } = JSON.parse(Buffer.concat(await request.toArray()));
      keys = handles.map((handle) => hex(Buffer.concat([G1.BASE, G2.BASE,
        G1.fromBytes(bytes(transportKey)).add(G1.fromBytes(bytes(signatureOf(handle))))].map((point) => point.toBytes(true)))));
    }
    response.setHeader('Connection', 'close'); // on a busy machine, an idle one would time out during the arithmetic
    response.end(JSON.stringify(request.url === '/v1/keys'
      ? { chainId, gateway, keys: [{ masterPublicKey: mpk, reads: true }] } : { request: '0x01', keys }));
  }).listen(0, '127.0.0.1');
  t.after(() => { server.close(); server.closeAllConnections(); });
  await once(server, 'listening');
  return { url: `http://127.0.0.1:${server.address().port}`, mpk, chainId, gateway, account };
}

test('decryptFor and a session return the numbers of the vectors', async (t) => {
  const where = await startNode(t);
  const want = numbers.map(({ number }) => number);
  assert.deepEqual((await decryptFor({ ...where, secrets: secrets.slice(0, 2) })).map(hex), want.slice(0, 2));
  const { client } = (await startGateway(t)).where;
  const session = await openSession({ ...where, client, app });
  assert.deepEqual((await session.read(secrets.slice(2))).map(hex), want.slice(2));
});

test('a node cannot show a reader another number', async (t) => {
  const where = await startNode(t, () => numbers[1].signature);
  await assert.rejects(decryptFor({ ...where, secrets: [secrets[0]] }), /has sent no key/);
  await assert.rejects(decryptFor({ ...where, secrets: [{ ...secrets[1], handle: secrets[0].handle }] }), /is not this random number/);
});

test('a deployment from before rules is named as the reason', async (t) => {
  const node = await startGateway(t);
  const asked = { ...node.where, reader: owner, delegator: node.where.app, secrets: [secretOf('a note').handle] };
  node.access = 5; // not delegated
  await assert.rejects(preparePermit(asked), /deployed before rules/);
  node.version = 2n;
  await assert.rejects(preparePermit(asked), /there is no delegation/);
});
