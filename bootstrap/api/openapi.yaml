openapi: 3.1.0
info:
  title: KMS gateway
  version: "1"
  license: {name: Apache-2.0, identifier: Apache-2.0}
  description: |
    Lets users read their encrypted values of a smart contract. The user signs a permit with a wallet; it names a
    temporary transport key, and only the holder of that key can read the response. Any node of the gateway accepts the
    permit, and any node returns the result. All origins are allowed (CORS).

    Errors are problem+json (RFC 9457) with a stable `code`. Where `retryable` is true, the same request may
    succeed later, after the seconds in `Retry-After`, which follow the current throughput.
paths:
  /v1/user-decrypt:
    post:
      operationId: submitPermit
      summary: Request the decryption keys of up to 16 handles
      description: |
        The body holds the signed EIP-712 message, chain and contract of its domain, and the signature of an account or of
        a contract wallet (ERC-1271), which may be empty if the owners approved the message on chain, and may deploy the
        wallet (ERC-6492).

            domain       {name "KMS Gateway", version "1", chainId, verifyingContract = gateway}
            primary type UserDecryption(address user,bytes transportKey,bytes32[] handles,bytes32 keyId,
                         address delegator,uint64 notBefore,uint64 notAfter,bytes32 nonce)

        The same permit is the same request, so it is safe to send it again.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Permit"}
      responses:
        "202":
          description: The request is stored; Location has its state and result.
          headers:
            Location: {schema: {type: string}, description: "requests/{id}, relative to this route"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Admitted"}
        "400": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Later"}
        "503": {$ref: "#/components/responses/Later"}
        "504": {$ref: "#/components/responses/Later"}
  /v1/requests/{id}:
    get:
      operationId: awaitRequest
      summary: State of a request, and its keys when they are ready
      description: |
        With `Accept: text/event-stream` the same object is sent in events named `state`, at once and when the request
        has ended; the last event has the id `ended`.
      parameters:
        - name: id
          in: path
          required: true
          schema: {type: string}
          description: The `request` of the response to the permit (0x and 64 hex digits), or the number that the contract gave a public request.
        - name: wait
          in: query
          schema: {type: string, default: 0s, example: 30s}
          description: How long to wait until the request has ended, at most 60s. The response may come earlier, while it is still open.
      responses:
        "200":
          description: The current state. Repeat the request while `state` is `open` or `sent`.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/State"}
            text/event-stream:
              schema: {type: string}
        "204": {description: "The stream ended before (`Last-Event-ID: ended`); there are no more events."}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Later"}
        "503": {$ref: "#/components/responses/Later"}
  /v1/requests:
    get:
      operationId: followPublicRequest
      summary: How far the decryption request of a contract is
      description: |
        The contract says how it has ended, so every node gives the same answer, also after a restart. With
        `Accept: text/event-stream` the same object is sent in events named `state`, at once and after each change; the last
        event has the id `ended`. The number is public, and so is the answer.
      parameters:
        - name: number
          in: query
          required: true
          schema: {type: integer, minimum: 1}
          description: What `requestDecryption` returned to the app, and the event DecryptionRequested shows.
      responses:
        "200":
          description: The current state, also of a number that the contract does not know.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Progress"}
            text/event-stream:
              schema: {type: string}
        "204": {description: "The stream ended before (`Last-Event-ID: ended`); there are no more events."}
        "400": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Later"}
        "503": {$ref: "#/components/responses/Later"}
  /v1/read:
    post:
      operationId: readSecrets
      summary: The decryption keys of up to 16 secrets, under the permit of a session
      description: |
        A page makes a key pair of ECDSA with P-256 and has the user sign, once, that the holder of this `readKey` may read:

            domain       {name "KMS Gateway", version "1", chainId, verifyingContract = gateway}
            primary type ReadSecrets(string permission,address app,address reader,bytes32[] secrets,uint64 validFrom,
                         uint64 validUntil,bytes32 session)

        `session` is the keccak256 of `readKey`, and `permission` a sentence that says the same as the other fields; the npm
        package `kmsgateway` computes it. Each read is signed by the page's key, over the SHA-256 of

            "kmsgateway/read/v1" || digest of the permit || transportKey || keyId || delegator || handles

        Nothing is stored. To go on waiting after a 202, send the same body again, to this node or another one.
      parameters:
        - name: wait
          in: query
          schema: {type: string, default: 0s, example: 30s}
          description: How long to wait for the keys, at most 60s.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Read"}
      responses:
        "200":
          description: The keys.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReadAnswer"}
        "202":
          description: There are no keys yet, for the `reason` given. Send the same body again.
          headers:
            Retry-After: {schema: {type: integer}, description: seconds}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReadAnswer"}
        "400": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Later"}
        "503": {$ref: "#/components/responses/Later"}
        "504": {$ref: "#/components/responses/Later"}
  /v1/keys:
    get:
      operationId: listKeys
      summary: Master public keys, and the EIP-712 domain and time of permits
      description: Compare a master key with the one in the registry contract before you encrypt to it, and pin it.
      responses:
        "200":
          description: The keys that this gateway serves.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Keys"}
  /v1/times/{chain}/{seconds}:
    get:
      operationId: getTimeKey
      summary: The key of a minute, which opens all that was encrypted until then
      description: |
        The key is the parties' signature on the time as uint256, under the key that is derived for the context
        `kmsgateway/time/v1` and the zero address on `chain`. They release it when a final block has reached the time, and their own
        clocks too. The node has verified it. Verify it again: `decryptAfter` of the npm package `kmsgateway` does.
      parameters:
        - name: chain
          in: path
          required: true
          schema: {type: integer, example: 0}
          description: 0 for letters, or the id of the gateway's chain.
        - name: seconds
          in: path
          required: true
          schema: {type: integer, minimum: 1767225600, multipleOf: 60, example: 2208988800}
          description: Unix seconds of a whole minute, in 2026 or later.
        - name: key
          in: query
          required: true
          schema: {type: string}
          description: Name or `keyId` of the master key.
      responses:
        "200":
          description: The key. It never changes, so caches may keep it for ever.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TimeKey"}
        "400": {$ref: "#/components/responses/Problem"}
        "404":
          description: TOO_EARLY before the time, with `Retry-After`; or UNKNOWN_KEY. Caches must not keep it.
          headers:
            Retry-After: {schema: {type: integer}, description: seconds}
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
        "429": {$ref: "#/components/responses/Later"}
        "503": {$ref: "#/components/responses/Later"}
        "504": {$ref: "#/components/responses/Later"}
  /v1/audit/who:
    post:
      operationId: askWho
      summary: To whom parties have released up to 32 secrets of their owner
      description: |
        The owner signs an EIP-712 message in the domain of permits, with an account or a contract wallet (ERC-1271).

            primary type Who(address owner,bytes32 replyKey,bytes32[] handles,uint64 notAfter,bytes32 nonce)

        Each party encrypts its answer to `replyKey`, an X25519 key, with HPKE (RFC 9180, base mode, HKDF-SHA256 and
        ChaCha20-Poly1305); `info` is the signed digest. `gateway log who` asks, and checks the proofs in the answers.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Question"}
      responses:
        "200":
          description: The answers of all parties, also of those that refuse.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Answers"}
        "400": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Later"}
        "503": {$ref: "#/components/responses/Later"}
  /audit:
    get:
      operationId: listAuditLogs
      summary: Logs in which each party has noted the shares that it released
      description: The node's copies, of which it has checked every leaf. They can be read with any client for C2SP tlog-tiles.
      responses:
        "200":
          description: All logs that the node has read.
          content:
            application/json:
              schema: {type: array, items: {$ref: "#/components/schemas/AuditLog"}}
  /audit/receipts:
    get:
      operationId: listUnloggedShares
      summary: Shares that parties have signed but not logged
      description: The node compares a sample of all answers with the logs. Each item is an evidence file with the party's signature.
      responses:
        "200":
          description: None if all parties log what they release.
          content:
            application/json: {schema: {type: array, items: {type: string}}}
  /audit/{party}/keys:
    get:
      operationId: readAuditKeys
      summary: Keys that check a log, signed by the party's account
      parameters: [{$ref: "#/components/parameters/party"}]
      responses:
        "200":
          description: Keys of checkpoints, of cosignatures and of labels.
          content:
            application/json: {schema: {type: object}}
        "404": {$ref: "#/components/responses/Problem"}
  /audit/{party}/checkpoint:
    get:
      operationId: readAuditCheckpoint
      summary: Newest signed tree head of a log (C2SP tlog-checkpoint)
      parameters: [{$ref: "#/components/parameters/party"}]
      responses:
        "200":
          description: It changes every few seconds while the party releases shares.
          content:
            text/plain: {schema: {type: string}}
        "404": {$ref: "#/components/responses/Problem"}
  /audit/{party}/tile/{path}:
    get:
      operationId: readAuditTile
      summary: Hashes or leaves of a log
      parameters:
        - {$ref: "#/components/parameters/party"}
        - name: path
          in: path
          required: true
          schema: {type: string, example: entries/x001/234}
          description: The rest of the path as in C2SP tlog-tiles, with its slashes.
      responses:
        "200":
          description: It never changes.
          content:
            application/octet-stream: {schema: {type: string, format: binary}}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Later"}
        "503": {$ref: "#/components/responses/Later"}
  /openapi.yaml:
    get:
      operationId: readContract
      summary: This document
      responses:
        "200":
          description: The version that this node was built with.
          content:
            application/yaml: {schema: {type: string}}
components:
  parameters:
    party:
      name: party
      in: path
      required: true
      schema: {type: string, example: "3"}
      description: The `name` of a log, or the number of its party for the longest of the party's logs.
  responses:
    Problem:
      description: Refused. The same request will be refused again.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Later:
      description: Failed for now. The same request may succeed later.
      headers:
        Retry-After: {schema: {type: integer}, description: seconds}
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
  schemas:
    Address: {type: string, pattern: "^0x[0-9a-fA-F]{40}$"}
    Bytes32: {type: string, pattern: "^0x[0-9a-fA-F]{64}$"}
    Bytes: {type: string, pattern: "^0x([0-9a-fA-F]{2})*$"}
    Permit:
      type: object
      additionalProperties: false
      required: [chainId, gateway, user, transportKey, handles, keyId, delegator, notBefore, notAfter, nonce, signature]
      properties:
        chainId: {type: integer}
        gateway: {$ref: "#/components/schemas/Address"}
        user: {$ref: "#/components/schemas/Address"}
        transportKey:
          $ref: "#/components/schemas/Bytes"
          description: 48 bytes, a compressed G1 point; `TransportSecretKey.publicKeyBytes()` of @dfinity/vetkeys
        handles: {type: array, minItems: 1, maxItems: 16, items: {$ref: "#/components/schemas/Bytes32"}}
        keyId: {$ref: "#/components/schemas/Bytes32", description: the key that all the handles were registered under}
        delegator: {$ref: "#/components/schemas/Address", description: "the account that delegated its access to the user; zero if none"}
        notBefore: {type: integer, description: "block time, seconds; a permit is refused before it begins, and parties compare with the final block, so choose an hour ago to avoid a wait"}
        notAfter: {type: integer, description: "block time, seconds; at most 7 days after notBefore"}
        nonce: {$ref: "#/components/schemas/Bytes32", description: any value that the user has not signed before}
        signature: {$ref: "#/components/schemas/Bytes", description: "at most 3072 bytes"}
    Read:
      type: object
      additionalProperties: false
      required: [chainId, gateway, permit, transportKey, keyId, delegator, handles, signature]
      properties:
        chainId: {type: integer}
        gateway: {$ref: "#/components/schemas/Address"}
        permit: {$ref: "#/components/schemas/ReadPermit"}
        transportKey: {$ref: "#/components/schemas/Bytes", description: "48 bytes, as in a `Permit`, and another one for each read"}
        keyId: {$ref: "#/components/schemas/Bytes32", description: the key that all the handles were registered under}
        delegator: {$ref: "#/components/schemas/Address", description: "the account that delegated its access to the reader; zero if none"}
        handles: {type: array, minItems: 1, maxItems: 16, items: {$ref: "#/components/schemas/Bytes32"}, description: in ascending order}
        signature: {$ref: "#/components/schemas/Bytes", description: "64 bytes, r and s, of `readKey`"}
    ReadPermit:
      type: object
      additionalProperties: false
      required: [appName, app, reader, secrets, validFrom, validUntil, readKey, signature]
      properties:
        appName: {type: string, maxLength: 40, description: "what `name()` of the app's contract returns; empty if that is no valid name"}
        app: {$ref: "#/components/schemas/Address", description: the contract that registered the secrets}
        reader: {$ref: "#/components/schemas/Address", description: the account that signed}
        secrets: {type: array, maxItems: 16, items: {$ref: "#/components/schemas/Bytes32"}, description: "in ascending order; none for all that the reader may read in the app, which needs a valid name"}
        validFrom: {type: integer, description: "block time, seconds"}
        validUntil: {type: integer, description: "block time, seconds; at most 7 days after validFrom"}
        readKey: {$ref: "#/components/schemas/Bytes", description: "65 bytes, an uncompressed point of P-256"}
        signature: {$ref: "#/components/schemas/Bytes", description: "of the reader, at most 8192 bytes"}
    ReadAnswer:
      type: object
      required: [request]
      properties:
        request: {$ref: "#/components/schemas/Bytes32", description: what `readKey` has signed}
        keys: {type: array, items: {$ref: "#/components/schemas/Bytes"}, description: "as in a `State`, in the order of the handles"}
        reason: {$ref: "#/components/schemas/Reason"}
    Admitted:
      type: object
      required: [request]
      properties:
        request: {$ref: "#/components/schemas/Bytes32"}
    State:
      type: object
      required: [request, state]
      properties:
        request: {type: string}
        state: {type: string, enum: [open, sent, fulfilled, rejected, expired, answered]}
        keys:
          type: array
          description: |
            One per handle, in the permit's order, 192 bytes each: `new EncryptedVetKey(bytes).decryptAndVerify(transportSecret,
            derivedPublicKey, inputId)` of @dfinity/vetkeys
          items: {$ref: "#/components/schemas/Bytes"}
        reason: {$ref: "#/components/schemas/Reason"}
    Progress:
      type: object
      required: [number, state, explanation]
      properties:
        number: {type: integer}
        state: {type: string, enum: [unknown, pending, fulfilled, rejected, expired]}
        stage:
          type: string
          enum: [final, shares, settling]
          description: |
            What a pending request waits for: that its block becomes final, for the parties' shares of the key, or for the
            transaction with the result.
        explanation: {type: string}
        remedy: {type: string, description: "what to do if the request is late, or has not ended as it should"}
        callback: {$ref: "#/components/schemas/Callback"}
        transaction: {$ref: "#/components/schemas/Bytes32", description: "that ended the request; missing for one that ended more than 1,024 blocks ago"}
    Callback:
      type: object
      description: Present if the app's callback has failed. It is called again as of the newest block to find out why.
      required: [explanation]
      properties:
        explanation: {type: string, example: it reverts with 0x2f57d3a5}
        revert: {$ref: "#/components/schemas/Bytes", description: "what it reverts with: the app's ABI names the error"}
    Reason:
      type: object
      description: Why there are no keys, or none yet.
      required: [code, title, retryable, remedy]
      properties:
        code: {$ref: "#/components/schemas/Code"}
        title: {type: string}
        detail: {type: string}
        retryable: {type: boolean}
        remedy: {type: string}
    Keys:
      type: object
      required: [chainId, gateway, keys]
      properties:
        chainId: {type: integer}
        gateway: {$ref: "#/components/schemas/Address"}
        keys: {type: array, items: {$ref: "#/components/schemas/PublicKey"}}
        time: {type: integer, description: "of the newest block, in seconds, to begin and end permits with; missing if unknown"}
    PublicKey:
      type: object
      required: [keyId, epoch, threshold, parties, masterPublicKey, reads]
      properties:
        keyId: {$ref: "#/components/schemas/Bytes32"}
        epoch: {type: integer, description: "starts at 1 and increases with each resharing"}
        threshold: {type: integer, description: number of parties required}
        parties: {type: integer}
        masterPublicKey: {$ref: "#/components/schemas/Bytes", description: "96 bytes, a compressed G2 point"}
        reads: {type: boolean, description: "whether enough parties answer `/v1/read`; missing from older nodes, which do not"}
    TimeKey:
      type: object
      required: [signature]
      properties:
        signature: {$ref: "#/components/schemas/Bytes", description: "48 bytes, a compressed G1 point"}
    Question:
      type: object
      additionalProperties: false
      required: [chainId, gateway, owner, replyKey, handles, notAfter, nonce, signature]
      properties:
        chainId: {type: integer}
        gateway: {$ref: "#/components/schemas/Address"}
        owner: {$ref: "#/components/schemas/Address", description: "who encrypted the secrets, as the gateway contract registered it"}
        replyKey: {$ref: "#/components/schemas/Bytes", description: "32 bytes, X25519"}
        handles: {type: array, minItems: 1, maxItems: 32, uniqueItems: true, items: {$ref: "#/components/schemas/Bytes32"}}
        notAfter: {type: integer, description: "in seconds, at most an hour after the time of the newest block"}
        nonce: {$ref: "#/components/schemas/Bytes32"}
        signature: {$ref: "#/components/schemas/Bytes", description: "at most 3072 bytes"}
    Answers:
      type: object
      required: [key, secrets, parties]
      properties:
        key: {$ref: "#/components/schemas/PublicKey"}
        secrets: {type: array, items: {$ref: "#/components/schemas/Secret"}}
        parties: {type: array, items: {$ref: "#/components/schemas/Answer"}}
    Secret:
      type: object
      description: What a handle is the hash of.
      required: [handle, app, owner, salt, c1Hash, restHash, length]
      properties:
        handle: {$ref: "#/components/schemas/Bytes32"}
        app: {$ref: "#/components/schemas/Address"}
        owner: {$ref: "#/components/schemas/Address"}
        salt: {$ref: "#/components/schemas/Bytes32"}
        c1Hash: {$ref: "#/components/schemas/Bytes32"}
        restHash: {$ref: "#/components/schemas/Bytes32"}
        length: {type: integer, description: "of the plaintext, in bytes"}
    Answer:
      type: object
      description: A party answers at each of its addresses. It has a code if it refuses.
      required: [party]
      properties:
        party: {type: integer}
        keys: {type: object, description: "of the party's log, signed by its account"}
        sealed: {$ref: "#/components/schemas/Bytes"}
        code: {$ref: "#/components/schemas/Code"}
        detail: {type: string}
    AuditLog:
      type: object
      description: A party has a log at each of its addresses, and begins another one if it has lost one.
      required: [name, party, account, leaves]
      properties:
        name: {type: string}
        party: {type: integer}
        account: {$ref: "#/components/schemas/Address", description: "of the party, which has signed the keys of the log"}
        leaves: {type: integer}
        read: {type: string, format: date-time, description: when the node has last read the log at the party}
        fault: {type: string, description: a false statement that the party has signed}
    Problem:
      type: object
      required: [title, status, code, retryable]
      properties:
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        code: {$ref: "#/components/schemas/Code"}
        op: {type: string, description: the operation that failed}
        field: {type: string, description: "the invalid field of the request"}
        request: {type: string, description: "chain/number/digest, as in logs"}
        handle: {$ref: "#/components/schemas/Bytes32"}
        party: {type: integer}
        region: {type: string}
        retryable: {type: boolean}
        remedy: {type: string}
    Code:
      type: string
      description: "`gateway explain CODE` describes a code."
      enum:
        - MALFORMED
        - MALFORMED_INPUT
        - ACL_DENIED
        - POLICY
        - PAUSED
        - EXPIRED
        - PERMIT_EXPIRED
        - BAD_SIGNATURE
        - WALLET_NOT_DEPLOYED
        - UNKNOWN_KEY
        - WRONG_EPOCH
        - EVENT_MISMATCH
        - EQUIVOCATION
        - OUTCOME_MISMATCH
        - EVENT_NOT_FINAL
        - TOO_EARLY
        - CHAIN_UNAVAILABLE
        - CHAIN_INCONSISTENT
        - CHAIN_RESTARTED
        - CHAIN_IDLE
        - NO_FINAL_BLOCK
        - FINALITY_LATE
        - PARTY_UNREACHABLE
        - PARTY_GARBAGE
        - CIRCUIT_OPEN
        - BELOW_THRESHOLD
        - CIPHERTEXT_MISSING
        - OVERLOADED
        - IN_WORK
        - DEADLINE
        - NOT_LEADER
        - NO_QUORUM
        - CONFLICT
        - UNDERPRICED
        - QUARANTINED
        - SHUTTING_DOWN
        - STANDBY
        - CONFIG
        - STORAGE
        - IDENTITY_REFUSED
        - NOT_FOUND
        - INTERNAL
