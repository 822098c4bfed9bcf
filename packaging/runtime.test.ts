import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readRuntime } from './runtime.ts';

const LICENSE = 'Node.js is licensed for use as follows: ...';

/** Returns the path of the executable. */
function installNode(license: string | null): string {
  const prefix = mkdtempSync(join(tmpdir(), 'rollcall-runtime-'));
  onTestFinished(() => rmSync(prefix, { recursive: true }));
  mkdirSync(join(prefix, 'bin'));
  writeFileSync(join(prefix, 'bin/node'), '');
  if (license !== null) writeFileSync(join(prefix, 'LICENSE'), license);
  return join(prefix, 'bin/node');
}

it.each([
  ['its license', LICENSE, LICENSE],
  ['no license', null, null],
  ["another program's license", 'MIT License', null],
])('bundles a Node that has %s', (_title, file, license) => {
  expect(readRuntime(installNode(file), { node_shared_openssl: false }).license).toBe(license);
});

it.each([{ node_shared: true }, { node_shared_openssl: 'true' }])('rejects a Node built with %o', (build) => {
  expect(() => readRuntime(installNode(LICENSE), build)).toThrow('needs shared libraries');
});
