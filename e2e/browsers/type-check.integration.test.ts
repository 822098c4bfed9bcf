/** Browsers in docs/compatibility.md lack some features that the proxy uses. `tsconfig.browser.json` keeps them out. */

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempDisposableSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');

function typeCheck(cwd: string, ...flags: string[]): string {
  const args = ['--project', 'tsconfig.browser.json', ...flags];
  return spawnSync(join(ROOT, 'node_modules/.bin/tsc'), args, { cwd, encoding: 'utf8' }).stdout;
}

/** Checks a project with the real configuration, in which no file imports another. */
function errorsIn(paths: readonly string[], source: string): string {
  using project = mkdtempDisposableSync(join(tmpdir(), 'rollcall-types-'));
  symlinkSync(join(ROOT, 'node_modules'), join(project.path, 'node_modules'));
  for (const file of ['tsconfig.base.json', 'tsconfig.browser.json', 'web/tsconfig.json'])
    cpSync(join(ROOT, file), join(project.path, file));
  for (const path of paths) {
    mkdirSync(dirname(join(project.path, path)), { recursive: true });
    writeFileSync(join(project.path, path), `${source}\n`);
  }
  return typeCheck(project.path);
}

test.each([
  'web/lib/new.ts',
  'web/features/new/New.tsx',
  'proxy/core/domain/new/new.ts',
  'proxy/core/wire/new.ts',
  'proxy/features/new/rules/new.ts',
  'proxy/features/new/wire/new.ts',
])('rejects getOrInsert and using in %s', (path) => {
  const errors = errorsIn([path], 'using none = null;\nexport const one = new Map().getOrInsert(none, 1);');
  expect(errors).toContain("Property 'getOrInsert' does not exist");
  expect(errors).toContain("Cannot find global type 'Disposable'");
});

test('leaves the rest of the proxy and the tests alone', () => {
  const others = ['proxy/features/new/routes.ts', 'proxy/core/domain/new.test.ts', 'web/testing/new.ts'];
  const errors = errorsIn(['web/new.ts', ...others], 'export const one = new Map().getOrInsert(1, 1);');
  expect(errors.match(/^[^(\s]+(?=\()/gm)).toEqual(['web/new.ts']);
});

test('no dependency of the browser declares newer built-ins', () => {
  const files = typeCheck(ROOT, '--listFilesOnly').split('\n');
  const newer = files
    .map((file) => basename(file))
    .filter((name) => /^lib\.es(?:next|202[5-9]|20[3-9])/.test(name));
  // All supported browsers have Array.fromAsync.
  expect(newer).toEqual(['lib.es2026.array.d.ts']);
});
