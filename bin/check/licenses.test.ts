import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../program.ts';

const ALLOWED = {
  a: 'MIT',
  b: '(MIT AND Zlib)',
  c: '(GPL-3.0-only OR (MIT AND ISC))',
  // AND binds closer than OR.
  d: 'GPL-3.0-only AND MIT OR ISC',
  'lightningcss-linux-x64-gnu': 'MPL-2.0',
};
const REFUSED = {
  e: 'GPL-3.0-only',
  f: 'MIT AND GPL-3.0-only',
  g: 'GPL-3.0-only AND (MIT OR ISC)',
  h: 'SEE LICENSE IN x',
  i: '(MIT',
  j: 'MPL-2.0',
  k: undefined,
};

it('fails on each package with an unlisted license and points to the allowlist', () => {
  const directory = mkdtempSync(join(tmpdir(), 'rollcall-licenses-'));
  const packages = Object.entries({ ...ALLOWED, ...REFUSED }).map(([name, license]) => [
    `node_modules/x/node_modules/${name}`,
    { version: '1.0.0', license },
  ]);
  const lock = join(directory, 'package-lock.json');
  writeFileSync(lock, JSON.stringify({ packages: { '': {}, ...Object.fromEntries(packages) } }));
  const { status, stderr } = spawnSync(process.execPath, [join(ROOT, 'bin/check/licenses.ts'), lock]);
  rmSync(directory, { recursive: true });
  const lines = Object.entries(REFUSED).map(
    ([name, license = 'no license']) =>
      `FAILED: ${name}@1.0.0: ${license} is not on the list in bin/check/licenses.ts\n`,
  );
  expect(stderr.toString()).toBe(lines.join(''));
  expect(status).toBe(1);
});
