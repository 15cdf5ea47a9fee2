// The pages for coding assistants name only what exists.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

const read = (name) => readFileSync(new URL(`../${name}`, import.meta.url), 'utf8');
const sources = ['client/index.d.mts', 'client/react.d.mts', 'docs/errors.md',
  ...['GatewayClient', 'TallyClient', 'AlarmClient', 'MockGateway', 'ForgeGateway', 'IGateway', 'IACL', 'Messages'].map((name) => `src/${name}.sol`),
].map(read).join('\n');

test('the skill names functions that exist', () => {
  const codes = read('build-with-kmsgateway/SKILL.md').matchAll(/`([^`]+)`/g);
  const names = new Set([...codes].flatMap(([, code]) => code.match(/\b\w+(?=\()|^\w+$/g) ?? []));
  assert.ok(names.size > 20);
  const elsewhere = ['TextEncoder', 'toBytes'];
  const missing = [...names].filter((name) => !elsewhere.includes(name) && !new RegExp(`\\b${name}\\b`).test(sources));
  assert.deepEqual(missing, []);
});
