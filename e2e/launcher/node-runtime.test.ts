import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ensureNode, failureOf } from '#bin/node-runtime.mjs';

/** Writes a script that replaces the downloaded Node executable. */
function fakeNode(text: string): string {
  const dir = mkdtempSync(join(tmpdir(), 'rollcall-node-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const path = join(dir, 'node');
  writeFileSync(path, text);
  chmodSync(path, 0o755);
  return path;
}

it('reports no error for a working Node', () => {
  expect(failureOf(process.execPath)).toBeNull();
});

it.skipIf(process.platform === 'win32').each([
  ['built for another C library, as on Alpine', '#!/lib/ld-musl-missing\n', 'ENOENT'],
  [
    'built for a newer glibc',
    '#!/bin/sh\necho "version GLIBC_2.38 not found" >&2; exit 1',
    'version GLIBC_2.38 not found',
  ],
  ['that exits without output', '#!/bin/sh\nexit 3', 'exit code 3'],
])('reports the startup error of a Node binary %s', (_what, text, why) => {
  expect(failureOf(fakeNode(text))).toBe(why);
});

it('replaces a Node with shared libraries only for a release', async () => {
  // No build exists for this architecture, so the test downloads nothing.
  vi.stubGlobal('process', {
    ...process,
    arch: 's390x',
    config: { variables: { node_shared_openssl: true } },
  });
  expect(await ensureNode(tmpdir(), false)).toMatchObject({ node: process.execPath });
  await expect(ensureNode(tmpdir(), true)).rejects.toThrow(
    'not self-contained, and no download is available',
  );
});
