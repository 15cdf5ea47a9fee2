// Writes artifacts/<Contract>.json (ABI and creation code) for the contracts that Go and the npm package deploy, and
// client/errors.mjs, with all errors of the contracts that a dApp calls or extends.
// forge compiles them with the settings of foundry.toml, so `forge test` finds them compiled.
const { execFileSync } = require('child_process');
const fs = require('fs');
const path = require('path');

const CONTRACTS = [
  'AlarmContract', 'OpenAuction',
  'GatewayContract', 'KMSRegistry', 'KeyLog', 'MemberNotes', 'PrivateMessage', 'Raffle', 'SealedBidAuction', 'SecretBallot',
  'SecretNote', 'TallyContract',
];
const CALLED = ['GatewayContract', 'KMSRegistry', 'TallyContract', 'GatewayClient', 'TallyClient', 'AlarmContract', 'AlarmClient'];

// forge and solc order the ABI differently; the files have its entries and their keys sorted.
const entryName = ({ type, name = '' }) => `${type} ${name}`;
const byName = (a, b) => (entryName(a) < entryName(b) ? -1 : 1);
const sorted = (_, value) =>
  value instanceof Object && !Array.isArray(value) ? Object.fromEntries(Object.entries(value).sort()) : value;
const inFolder = (...names) => path.join(__dirname, ...names);

// Others may read a file now, so write only a change.
const write = (file, text) => {
  if (!fs.existsSync(file) || fs.readFileSync(file, 'utf8') !== text) fs.writeFileSync(file, text);
};
const compiled = (name) => JSON.parse(fs.readFileSync(inFolder('out', `${name}.sol`, `${name}.json`), 'utf8'));

execFileSync(inFolder('node_modules/.bin/forge'), ['build', '--quiet'], { cwd: __dirname, stdio: 'inherit' });
fs.mkdirSync(inFolder('artifacts'), { recursive: true });
for (const name of CONTRACTS) {
  const { abi, bytecode } = compiled(name);
  write(inFolder('artifacts', `${name}.json`),
    `${JSON.stringify({ abi: abi.sort(byName), bytecode: bytecode.object }, sorted, 1)}\n`);
}

const errors = new Map();
for (const { abi, rawMetadata } of CALLED.map(compiled)) {
  const meanings = JSON.parse(rawMetadata).output.userdoc.errors; // forge leaves them out of metadata
  for (const error of abi.filter(({ type }) => type === 'error')) {
    const signature = `${error.name}(${error.inputs.map(({ type }) => type)})`;
    errors.set(error.name, { ...error, notice: meanings[signature]?.[0].notice }); // libraries have none
  }
}
const table = JSON.stringify([...errors.values()].sort(byName), sorted, 1);
write(inFolder('client/errors.mjs'), `// Written by build.js. Go reads it, too.\nexport const gatewayErrors = ${table};\n`);
