// encryptUntil and decryptAfter, with the vector that crypto/vetkd/time_test.go has too. Letters on a real gateway are in
// bootstrap/demo/letters_test.go.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { decryptAfter, encryptUntil, hex } from '../client/index.mjs';

const mpk = '0x8bf0291ab4c934960a7b29d3ac98ad4248e7f213658f9f3bd70ad5f017e27234f4aed20df82f61cfd95efc3e9c5677130c5caef1168ab749a4de2ea9a0ce430babfd3dd342827b318163d50966190ce9e0988e78f51bec7acc6cc745fb08353e';
const signature = '0x99a48a406f305be7fb455c3541cfe192a9f4449821f8a9e351a68c63af3b1818d87222e67a8ae72613677674c8535fdf';
const bid = {
  mpk, chainId: 31337, time: 1_800_604_800, owner: `0x${'01'.repeat(20)}`,
  ciphertext: '0x494320494245000181edd433ac2f35c46a653cfa4165e22a34e74b025292a7e96de5e0c30df812249d9d98905531399e32ae6b2a6c0db89015c9335631f124424bf6741e80e887a76e23270fa0ecc2b8e8e772302690be7db0dc94d14242ec721f2ef3da51f1ceb82c913682764ae9cdca450ca5364639086f78a71cc6960dd1cf955054aba40d2fd3c6339fa3bcfdff46c74762c5f193fa121142a24d25a6d52d151a77fa0c75acd74c3a626596b2c6faeace0c1f111a79fc9c8e21',
};
const message = new TextEncoder().encode('Dear me');

/** A node that answers calls for a time key with `answer(request)`: a status and a body. */
async function nodeOf(t, answer = () => [200, { signature }]) {
  const server = createServer((request, response) => {
    const [status, body] = request.url === '/v1/keys' ? [200, { keys: [{ keyId: '0x55', masterPublicKey: mpk }] }] : answer(request);
    response.writeHead(status, { 'Retry-After': '0' }).end(JSON.stringify(body));
  }).listen(0, '127.0.0.1');
  t.after(() => { server.close(); server.closeAllConnections(); });
  await once(server, 'listening');
  return `http://127.0.0.1:${server.address().port}`;
}

test('the key of a time opens what was encrypted until then, by this package or by another program', async (t) => {
  const url = await nodeOf(t, ({ url }) => (url === '/v1/times/31337/1800604800?key=0x55' ? [200, { signature }] : [404, {}]));
  assert.equal(BigInt(hex(await decryptAfter({ url, ...bid }))), 100n);
  t.mock.method(Date, 'now', () => 1000 * bid.time - 1);
  const { chainId, owner } = bid;
  const letter = encryptUntil({ mpk: mpk.slice(2), time: new Date(1000 * bid.time), chainId, owner, message });
  assert.deepEqual(await decryptAfter({ url, ...letter, chainId, owner }), message);
});

test('a copied secret names its true owner', async (t) => {
  await assert.rejects(decryptAfter({ url: await nodeOf(t), ...bid, owner: `0x${'02'.repeat(20)}` }), /owner: somebody else/);
});

test('nothing is encrypted to a time that gets no key', () => {
  const soon = 60 * Math.ceil(Date.now() / 60_000 + 1);
  for (const [lock, error] of [
    [{ time: soon + 1 }, /time: want a whole minute/], [{ time: new Date('noon') }, /time: want a whole minute/],
    [{ time: soon - 180 }, /time: has passed/], [{ time: 1000 * soon }, /not milliseconds/],
    [{ time: soon, chainId: 1 }, /want both/], [{ time: soon, message: 'text' }, /message: want a Uint8Array/],
  ]) assert.throws(() => encryptUntil({ mpk, message, ...lock }), error);
});

test('a false key is asked for once more past all caches, and then refused', async (t) => {
  const other = `0xb${signature.slice(3)}`; // the negated point
  const cached = await nodeOf(t, ({ headers }) => [200, { signature: headers['cache-control'] === 'no-cache' ? signature : other }]);
  assert.equal((await decryptAfter({ url: cached, ...bid })).length, 32);
  for (const forged of [other, `0xc0${'00'.repeat(47)}`, '0x01', undefined]) {
    await assert.rejects(decryptAfter({ url: await nodeOf(t, () => [200, { signature: forged }]), ...bid }), { code: 'FALSE_KEY' });
  }
});

test('before its time a letter is refused, or awaited', async (t) => {
  let calls = 0;
  const url = await nodeOf(t, () => (++calls < 4 ? [404, { code: 'TOO_EARLY', retryable: true }] : [200, { signature }]));
  await assert.rejects(decryptAfter({ url, ...bid }), { code: 'TOO_EARLY' });
  assert.equal((await decryptAfter({ url, ...bid, wait: 60 })).length, 32);
});

test('a changed ciphertext is told from a false key', async (t) => {
  const url = await nodeOf(t);
  await assert.rejects(decryptAfter({ url, ...bid, ciphertext: `${bid.ciphertext.slice(0, -2)}00` }), /ciphertext: does not open/);
  await assert.rejects(decryptAfter({ url, ...bid, ciphertext: '0x00' }), /ciphertext: want one/);
});
