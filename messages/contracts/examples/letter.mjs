// A letter to the future, without a wallet or a contract. docs/letters.md explains it.
//
//   echo 'Dear me' | node letter.mjs write 2040-01-01 > letter.json
//   node letter.mjs open < letter.json
//
// The environment has GATEWAY_URL and MASTER_PUBLIC_KEY, as in dapp.env of `gateway dev up`.
import { readFileSync } from 'node:fs';
import { decryptAfter, encryptUntil } from 'kmsgateway';

const { GATEWAY_URL: url, MASTER_PUBLIC_KEY: mpk } = process.env;
const [command, time] = process.argv.slice(2);
try {
  if (command === 'write') {
    console.log(JSON.stringify(encryptUntil({ mpk, time: new Date(time), message: readFileSync(0) })));
  } else if (command === 'open') {
    process.stdout.write(await decryptAfter({ ...JSON.parse(readFileSync(0)), url }));
  } else {
    throw new Error('want "write TIME" or "open"');
  }
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
