// Sessions: the reader's wallet signs once, for one app and a time, and the page then reads without it. The permit names
// a key that the page has made and cannot export; each read is signed with it and answered to a key of its own.
//
//   const session = await openSession({ url, mpk, chainId, gateway, client, account, app });
//   const [message] = await session.read([await registrationOf(client, { gateway, handle })]);
import { TransportSecretKey } from '@dfinity/vetkeys';
import { concatBytes } from '@noble/hashes/utils';
import { bytes, hex } from './encrypt.mjs';
import { call, patiently, Refused, routeOf } from './node.mjs';
import { digestOf, typedDataOf } from './permit.mjs';
import { keysOf, MOST_SECRETS, openerOf, ZERO_ADDRESS } from './secret.mjs';
import { signerOf } from './signer.mjs';

const [MINUTE, HOUR, DAY] = [60, 3600, 86_400];

/** The longest lifetime: a permit is valid for at most seven days, and begins an hour before it is made. */
const LONGEST = 7 * DAY - HOUR;

/** The gas of a call that leaves a contract 50,000 for its name, as the parties do. */
const NAME_GAS = 71_064n;

const view = (name, inputs, outputs) => [{
  type: 'function', name, stateMutability: 'view', inputs: inputs.map((type) => ({ type })),
  outputs: outputs.map((type) => ({ type })),
}];
const registryOf = view('registry', [], ['address']);
const versionOf = view('version', [], ['uint256']);
const nameOf = view('name', [], ['string']);
const infoOf = view('infoOf', ['bytes32'], ['address', 'bytes32', 'uint64', 'uint256']);
const accessOf = view('userAccess', ['address', 'address', 'bytes32[]', 'bytes32'], ['uint8[]', 'uint64', 'bool', 'uint64']);

const NOT_DELEGATED = 5;
const NO_RULES = 'this gateway was deployed before rules, so it does not ask the mayRead of an app: use a new deployment';

/** The enum Access of IAccessPolicy.sol, as far as it prevents a reading. PAUSED ends by itself. */
const NO_ACCESS = {
  0: 'no access', 2: 'the contract has no such handle', 3: 'the app has not granted access', 4: 'the grant has expired',
  5: 'there is no delegation', 6: 'the delegation has expired', 7: 'governance forbids it',
};

/**
 * Asks the reader's wallet once, for all that the reader can read in `app`, or for the handles in `secrets`. `lifetime`
 * is in seconds, a day by default. What the gateway would refuse is refused before the prompt.
 */
export async function openSession({ url, mpk, account, ...options }) {
  const master = hex(bytes(mpk, 96, 'mpk'));
  const { chainId, gateway, keys } = await call(routeOf(url, 'v1/keys'));
  if (`${options.chainId}` !== `${chainId}`) throw new Error(`chainId: ${url} serves chain ${chainId}`);
  if (`${options.gateway}`.toLowerCase() !== gateway.toLowerCase()) throw new Error(`gateway: ${url} serves ${gateway}`);
  const key = keys.find(({ masterPublicKey }) => masterPublicKey === master);
  if (!key) throw new Error(`mpk: ${url} serves no such key`);
  if (!key.reads) throw new Error(`${url}: too few parties of the key know sessions yet; decryptFor reads without one`);
  const signer = await signerOf(account);
  const { typedData, state } = await preparePermit({ ...options, reader: signer.address });
  return sessionFrom({ url, mpk, state, signature: await signer.sign(typedData) });
}

/**
 * The typed data of a permit, to be signed anywhere, and the state with which the page continues. Both may wait for days:
 * IndexedDB stores the state, and its read key cannot be exported. `delegator` is only to check the access to `secrets`.
 */
export async function preparePermit({
  chainId, gateway, client, reader, app, lifetime = DAY, delegator = ZERO_ADDRESS, ...options
}) {
  const secrets = handlesOf(options);
  if (!(lifetime >= MINUTE && lifetime <= LONGEST)) throw new Error(`lifetime: want ${MINUTE} to ${LONGEST} seconds`);
  for (const [name, value] of Object.entries({ gateway, reader, app, delegator })) bytes(value, 20, name);
  if (!globalThis.crypto?.subtle) throw new Error('a page needs https or localhost to make the key of a session');

  const ask = (at, abi, args = [], more = {}) =>
    client.readContract({ address: at, abi, functionName: abi[0].name, args, ...more });
  const registry = await ask(gateway, registryOf);
  const [[access, permitsFrom, , now], appName, ...infos] = await Promise.all([
    ask(registry, accessOf, [reader, delegator, secrets, `0x${'00'.repeat(32)}`]),
    ask(app, nameOf, [], { gas: NAME_GAS }).then(validName, orEmpty),
    ...secrets.map((handle) => ask(gateway, infoOf, [handle])),
  ]);
  if (access.includes(NOT_DELEGATED) && delegator.toLowerCase() === app.toLowerCase()
    && !(await ask(gateway, versionOf).catch(orEmpty))) {
    throw new Refused({ code: 'ACL_DENIED', field: 'delegator', detail: NO_RULES });
  }
  secrets.forEach((handle, at) => {
    const reason = NO_ACCESS[access[at]] ?? (infos[at][0].toLowerCase() !== app.toLowerCase() && 'it is of another app');
    if (reason) throw new Refused({ code: 'ACL_DENIED', field: 'secrets', detail: `${handle}: ${reason}` });
  });
  if (!appName && !secrets.length) {
    throw new Error(`app: ${app} has no valid name(), so that a permit has to list its secrets`);
  }
  const time = Number(now); // of the chain: the reader's clock may be wrong, and tests move a chain's time on
  if (permitsFrom > time) {
    throw new Refused({ code: 'PERMIT_EXPIRED', detail: `the reader allows no permits before block time ${permitsFrom}` });
  }
  const minutes = (seconds) => MINUTE * Math.ceil(seconds / MINUTE);
  const key = await crypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, false, ['sign']);
  const state = {
    chainId: Number(chainId), gateway, appName, app, reader, secrets,
    validFrom: minutes(Math.max(time - HOUR, Number(permitsFrom))), validUntil: minutes(time + lifetime),
    readKey: hex(new Uint8Array(await crypto.subtle.exportKey('raw', key.publicKey))), key: key.privateKey,
  };
  return { typedData: typedDataOf(state), state };
}

/** The handles of a permit, ascending. None means all, so only leaving them out does: a filter may have found nothing. */
function handlesOf(options) {
  if (!('secrets' in options)) return [];
  const handles = [...new Set(options.secrets?.map((handle) => hex(bytes(handle, 32, 'secrets'))))].sort();
  if (handles.length >= 1 && handles.length <= MOST_SECRETS) return handles;
  throw new Error(`secrets: want 1 to ${MOST_SECRETS} handles; leave it out for all secrets of the app`);
}

/** The name of an app as wallets can show it, or an empty string. The parties have the same rule. */
const validName = (name) => (/^[ !#-[\]-~]{1,40}$/.test(name) ? name : '');

/** An empty result for a function that a contract lacks. Throws if the chain's server has not responded. */
function orEmpty(error) {
  for (let cause = error; cause; cause = cause.cause) {
    if (/^(HttpRequest|Timeout|WebSocketRequest|SocketClosed|LimitExceededRpc)/.test(cause.name)) throw error;
  }
  return '';
}

/** Continues with a state of `preparePermit` and the reader's signature, or with the state of a session. */
export async function sessionFrom({ url, mpk, state, signature = state.signature }) {
  if (state?.key?.type !== 'private') {
    throw new Error('state: its key is missing; IndexedDB stores it, JSON does not');
  }
  if (signature === undefined) throw new Error('signature: want that of the permit');
  bytes(signature, undefined, 'signature');
  return new Session({ url, mpk, state: { ...state, signature } });
}

class Session {
  #url;
  #derived;
  #opened = new Map(); // plaintexts by handle

  constructor({ url, mpk, state }) {
    this.#url = url;
    this.#derived = keysOf({ mpk, ...state });
    this.#derived('decrypt', state.app); // refuses a wrong mpk before the first read
    this.state = state;
    this.permit = digestOf(typedDataOf(state));
    this.until = state.validUntil;
  }

  end() {
    this.state = undefined;
    this.#opened.clear();
  }

  async read(secrets, { delegator = ZERO_ADDRESS, signal, onWait } = {}) {
    const { chainId, gateway, app } = this.#current();
    const missing = new Map();
    for (const registration of secrets) {
      const secret = { ...registration, handle: registration.handle.toLowerCase(), chainId, gateway };
      if (this.#opened.has(secret.handle)) continue;
      if (secret.app.toLowerCase() !== app.toLowerCase()) {
        throw new Error(`${secret.handle} is of the app ${secret.app}, the session is for ${app}`);
      }
      missing.set(secret.handle, { secret, open: openerOf(secret, this.#derived) });
    }
    const stop = new AbortController(); // if one group fails, the others need not be waited for
    const signals = AbortSignal.any([stop.signal, signal].filter(Boolean));
    try {
      await Promise.all(groupsOf([...missing.values()]).map((group) =>
        this.#ask(group, delegator, { signal: signals, onWait })));
    } finally {
      stop.abort();
    }
    this.#current();
    return secrets.map(({ handle }) => this.#opened.get(handle.toLowerCase()).slice());
  }

  /** The state, unless the session has ended. */
  #current() {
    if (!this.state) throw new Error('the session has ended');
    return this.state;
  }

  /** Asks for the keys of one group, and opens its secrets. */
  async #ask(group, delegator, waiting) {
    const { chainId, gateway, key, ...state } = this.#current();
    const transport = TransportSecretKey.random();
    const [{ keyId }, handles] = [group[0].secret, group.map(({ secret }) => secret.handle)];
    const transportKey = transport.publicKeyBytes();
    const signed = concatBytes(
      new TextEncoder().encode('kmsgateway/read/v1'), bytes(this.permit), transportKey, bytes(keyId, 32, 'keyId'),
      bytes(delegator, 20, 'delegator'), ...handles.map((handle) => bytes(handle)),
    );
    const signature = await crypto.subtle.sign({ name: 'ECDSA', hash: 'SHA-256' }, key, signed);
    const body = JSON.stringify({
      chainId, gateway, permit: state, transportKey: hex(transportKey), keyId, delegator, handles,
      signature: hex(new Uint8Array(signature)),
    });
    const options = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body };
    let seconds = 5; // of the first wait, so that the page soon learns why there is another one
    const keys = await patiently(async () => {
      const answer = await call(routeOf(this.#url, `v1/read?wait=${seconds}s`), options, waiting.signal);
      seconds = 30;
      if (answer.keys) return answer.keys;
      throw Object.assign(new Refused({ ...answer.reason, retryable: true }), { pause: answer.pause });
    }, waiting);
    for (const [at, { secret, open }] of group.entries()) {
      const plaintext = open(keys[at], transport);
      if (this.state) this.#opened.set(secret.handle, plaintext);
      await new Promise((done) => setTimeout(done)); // lets the page draw
    }
  }
}

/** Groups of one key and at most 16 secrets, each with ascending handles. */
function groupsOf(secrets) {
  const groups = [];
  for (const one of secrets) {
    const group = groups.find((others) =>
      others.length < MOST_SECRETS && others[0].secret.keyId === one.secret.keyId);
    if (group) group.push(one);
    else groups.push([one]);
  }
  return groups.map((group) => group.sort((a, b) => (a.secret.handle < b.secret.handle ? -1 : 1)));
}
