// Types of index.mjs. test/types.test.mjs compares the names.

/** 0x and hex digits. */
export type Hex = `0x${string}`;

/** A deployment of the gateway. */
export interface Deployment {
  /** The master public key: 96 bytes of hex. Read it from the registry once and pin it. */
  mpk: string;
  chainId: number | bigint;
  /** The address of the gateway contract. */
  gateway: string;
}

/** A ciphertext as it was registered on chain, or a random number as it was drawn: its ciphertext is `0x`. */
export interface Registration {
  handle: Hex;
  app: Hex;
  owner: Hex;
  salt: Hex;
  keyId: Hex;
  ciphertext: Hex;
}

/** A ciphertext to register: the dApp's contract takes `salt` and `ciphertext`. */
export interface Sealed {
  salt: Hex;
  inputId: Hex;
  derivedPublicKey: Hex;
  ciphertext: Hex;
}

/** A viem public client, or anything that reads a chain as it does. */
export interface ChainReader {
  readContract(call: any): Promise<any>;
  getLogs(filter: any): Promise<any>;
  getBlock(block?: any): Promise<any>;
}

/** An account or a wallet client of viem, a signer of ethers, or a provider as wallets give it to a page (EIP-1193). */
export type Signer =
  | { address: string; signTypedData(typed: any): Promise<string> }
  | { account: { address: string }; signTypedData(typed: any): Promise<string> }
  | { request(call: any): Promise<any> }
  | {
      getAddress(): Promise<string>;
      populateTransaction(transaction: any): Promise<any>;
      signTypedData(domain: any, types: any, message: any): Promise<string>;
    }
  | {
      getAddress(): Promise<string>;
      populateTransaction(transaction: any): Promise<any>;
      _signTypedData(domain: any, types: any, message: any): Promise<string>; // ethers 5
    };

/** What decryptFor needs. */
export interface Reading extends Deployment {
  /** Any node of the gateway, or a path of a web server that forwards to one. */
  url: string | URL;
  account: Signer;
  /** 1 to 16 registrations under one key. */
  secrets: readonly Registration[];
  /** The account whose access is used, if it is not the signer's own. */
  delegator?: string;
  /** Seconds for which the permit is valid, 3600 by default. From notBefore on at most 7 days. */
  lifetime?: number;
  /** Seconds to wait for the keys, by default as long as the permit is valid. */
  wait?: number;
  /** The time from which the permit is valid, in seconds. The default is an hour before the newest block. */
  notBefore?: number;
}

/**
 * Encrypts a message of at most 1024 bytes for `owner` of the contract `app`. Each call draws a new salt.
 */
export function encryptFor(input: Deployment & { app: string; owner: string; message: Uint8Array }): Sealed;

/**
 * The plaintexts of `secrets`, in order; that of a random number is its 32 bytes. The gateway's refusals are errors of
 * class Refused. Each call asks the wallet: a session asks it once.
 */
export function decryptFor(input: Reading): Promise<Uint8Array[]>;

/** What a permit for a session allows. */
export interface SessionOptions {
  chainId: number | bigint;
  /** The address of the gateway contract. */
  gateway: string;
  client: ChainReader;
  /** The contract that registers the secrets. The wallet shows its `name()`. */
  app: string;
  /** 1 to 16 handles. Leave it out for all that the reader can read in this app, also later ones. */
  secrets?: readonly string[];
  /** Seconds, a day by default, at most 6 days and 23 hours. */
  lifetime?: number;
  /** The account whose access to `secrets` will be used, if it is not the reader's own. */
  delegator?: string;
}

/**
 * Asks the reader's wallet once; the session then reads without it. What the gateway would refuse is refused before the
 * prompt, with an error that names the option.
 */
export function openSession(
  options: SessionOptions & { url: string | URL; mpk: string; account: Signer },
): Promise<Session>;

/**
 * The first half of `openSession`, for readers who sign elsewhere or tomorrow, such as the owners of a Safe. `typedData`
 * is plain JSON; `state` stays in the page.
 */
export function preparePermit(
  options: SessionOptions & { reader: string },
): Promise<{ typedData: PermitData; state: SessionState }>;

/** The second half: `signature` is needed the first time only, and is `0x` if a Safe has approved the message on chain. */
export function sessionFrom(input: {
  url: string | URL; mpk: string; state: SessionState; signature?: string;
}): Promise<Session>;

/** A permit to read the secrets of one app for some time. */
export interface Session {
  /** The permit's digest. `voidPermit` of KMSRegistry ends the session everywhere. */
  readonly permit: Hex;
  /** The block time at which the session ends, in seconds. */
  readonly until: number;
  /** To store in IndexedDB, for `sessionFrom` after a reload. It lets everybody read who can use this page's storage. */
  readonly state: SessionState;
  /**
   * The plaintexts of any number of secrets, in order. Waits until all can be read or `signal` ends it; `onWait` gets the
   * reason each time that the gateway has none of them yet. `delegator` is the account whose access is used, if it is not
   * the reader's own.
   */
  read(
    secrets: readonly Registration[],
    options?: { delegator?: string; signal?: AbortSignal; onWait?: (why: Refused) => void },
  ): Promise<Uint8Array[]>;
  /** Forgets the key and all opened secrets. Call it when the wallet's account changes. */
  end(): void;
}

/** What a session needs to continue. IndexedDB stores it; JSON loses the key, which cannot be exported. */
export interface SessionState {
  chainId: number;
  gateway: string;
  /** The name that the wallet has shown, empty if the app has none. */
  appName: string;
  app: string;
  reader: string;
  secrets: Hex[];
  validFrom: number;
  validUntil: number;
  /** The public key that checks reads: a point of P-256, uncompressed. */
  readKey: Hex;
  key: CryptoKey;
  signature?: string;
}

/** The typed data of a permit for a session (EIP-712), with the parameters of `eth_signTypedData_v4`. */
export interface PermitData {
  domain: { name: string; version: string; chainId: number; verifyingContract: Hex };
  types: Record<'EIP712Domain' | 'ReadSecrets', { name: string; type: string }[]>;
  primaryType: 'ReadSecrets';
  message: {
    /** The sentence that the wallet shows first. */
    permission: string;
    app: string;
    reader: string;
    secrets: Hex[];
    validFrom: number;
    validUntil: number;
    session: Hex;
  };
}

/** The permit's sentence in another language, to show beside the wallet's prompt. */
export function explainPermit(typedData: PermitData, language?: 'en' | 'de'): string;

/** The registration of a handle, read from one block of the chain. */
export function registrationOf(
  client: ChainReader,
  input: { gateway: string; handle: string },
): Promise<Registration>;

/** What the contract knows of a decryption request. */
export interface Outcome {
  state: 'unknown' | 'pending' | 'fulfilled' | 'rejected' | 'expired';
  /** Why it ended so, or what it waits for, for people. */
  explanation: string;
}

/** The outcome of a decryption request of a contract, and why it has no result. */
export function outcomeOf(
  client: ChainReader,
  input: { gateway: string; request: number | bigint },
): Promise<Outcome>;

/** An outcome, and how far a pending request is. */
export interface Progress extends Outcome {
  /** What a pending request waits for: a final block, the shares of the parties, or the transaction with the result. */
  stage?: 'final' | 'shares' | 'settling';
  /** What to do if the request is late or has no result. */
  remedy?: string;
  /** The transaction that ended the request, if it is recent. */
  transaction?: Hex;
}

/**
 * The progress of a decryption request of a contract, as the node at `url` knows it. Without `url`, or if that node does
 * not respond, the chain tells the outcome.
 */
export function progressOf(
  client: ChainReader,
  input: { url?: string | URL; gateway: string; request: number | bigint; signal?: AbortSignal },
): Promise<Progress>;

/** What an app chose for a tally, with the names of the contract's struct. */
export interface TallySettings {
  /** keccak256 of the tally key. */
  keyHash: string;
  /** Block time in seconds; from then on no ballot is taken. */
  closesAt: number | bigint;
  minBallots: number | bigint;
  /** 2 to 6. */
  choices: number | bigint;
  /** Whether a ballot may have another weight than 1. */
  weighted: boolean;
  callbackGas: number | bigint;
}

/** A tally of one app. */
export interface Tally {
  chainId: number | bigint;
  /** The address of the tally contract. */
  contract: string;
  app: string;
  salt: string;
  settings: TallySettings;
}

/** The id of a tally, which binds all its settings. */
export function tallyOf(tally: Tally): Hex;

/**
 * Encrypts a ballot for one choice, counted from 0. It is good for this tally, seat and weight only. Compare `key` (128
 * bytes) with the log of key ceremonies: the maker of another key reads the ballot.
 */
export function ballotFor(
  ballot: Tally & {
    key: string;
    /** The voter's own number, good for one ballot: a place in a list, a token, or an address. */
    seat: number | bigint | string;
    /** The default is 1. The total can tell how a voter with an unusual weight has voted. */
    weight?: number | bigint;
    choice: number;
  },
): Hex;

/**
 * All errors of the contracts that a dApp calls or extends. Add them to the ABI of your own contract, so that viem and
 * ethers name them: `abi: [...abi, ...gatewayErrors]`. `notice` says what an error means.
 */
export const gatewayErrors: {
  type: 'error';
  name: string;
  inputs: { name: string; type: string; internalType: string }[];
  notice?: string;
}[];

/** An error of the gateway. */
export class Refused extends Error {
  constructor(problem: {
    code: string; title?: string; field?: string; detail?: string; remedy?: string; retryable?: boolean;
  }, options?: { cause?: unknown });
  /** Stable; `gateway explain CODE` describes it. UNREACHABLE: no gateway has responded. */
  code: string;
  /** The field of the permit that is wrong, if one is. */
  field?: string;
  /** What to do. */
  remedy?: string;
  /** Whether the same call may succeed later. */
  retryable?: boolean;
}

/** The typed data of a permit (EIP-712). */
export const permitTypes: { UserDecryption: { name: string; type: string }[] };

/** The identity to encrypt to, 32 bytes. */
export function inputIdOf(input: {
  chainId: number | bigint;
  gateway: string;
  app: string;
  owner: string;
  salt: Uint8Array;
}): Uint8Array;

/** The public key of one dApp on one chain, as a DerivedPublicKey of @dfinity/vetkeys. */
export function derivedKeyOf(input: { mpk: string; chainId: number | bigint; app: string }): {
  publicKeyBytes(): Uint8Array;
};

/** The handle of a ciphertext on chain. */
export function handleOf(input: { inputId: Uint8Array; keyId: string; ciphertext: Uint8Array }): Hex;

/** Bytes of a hex string, with or without 0x. `name` is for errors. */
export function bytes(hex: string, length?: number, name?: string): Uint8Array;

/** 0x and the hex digits of bytes. */
export function hex(data: Iterable<number>): Hex;

/** A message that is encrypted until a time, with all that is needed to open it then. None of it is secret. */
export interface Letter {
  /** Unix seconds of a whole minute. */
  time: number;
  mpk: Hex;
  ciphertext: Hex;
}

/** Which key of a time is meant. Without `chainId` and `owner` it is that of letters, which outlast every chain. */
export interface TimeLock {
  /** The master public key: 96 bytes of hex. Read it from the registry once and pin it. */
  mpk: string;
  /** A whole minute: a Date, or Unix seconds. */
  time: Date | number | bigint;
  /** The chain whose blocks are the clock, for what a contract takes until that time. */
  chainId?: number | bigint;
  /** With `chainId`: the author. The 20 bytes are encrypted before the message, so that a copy names its true author. */
  owner?: string;
}

/**
 * Encrypts a message of any length so that everybody can read it from `time` on, and no one before. It calls nothing, and
 * needs neither wallet nor contract. It refuses a time that has passed, is no whole minute, or lies more than 100 years ahead.
 */
export function encryptUntil(lock: TimeLock & { message: Uint8Array }): Letter;

/**
 * The message of a ciphertext of encryptUntil or `gateway encrypt --until`. `url` is any node, which need not be trusted:
 * its key is verified. Before the time is final on the chain, the error is Refused with the code TOO_EARLY. With `wait`, the
 * key is awaited for so many seconds.
 */
export function decryptAfter(letter: TimeLock & { url: string | URL; ciphertext: string; wait?: number }): Promise<Uint8Array>;
