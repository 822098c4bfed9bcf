import { readFileSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../program.ts';

const SOURCES = ['bench', 'bin', 'docs', 'e2e', 'packaging', 'proxy', 'web'];
/** Build output, dependencies, and the recorded output of released versions. */
const SKIPPED = /^(?:node_modules|released|\..*)$/;
const TEXT = /^[^.]+$|\.(?:md|tsx?|mjs|json|ya?ml|sh|service|html)$/;
const FETCHES_BY_NAME =
  /\b(?:npx|bunx|npm (?:exec|x|i|install|add)|(?:pnpm|yarn) (?:dlx|add))(?: +-[\w-]*)* +rollcall(?![\w./-])/;

function filesIn(dir: string): string[] {
  return readdirSync(dir, { withFileTypes: true }).flatMap((entry) => {
    const path = join(dir, entry.name);
    if (!entry.isDirectory()) return entry.isFile() && TEXT.test(entry.name) ? [path] : [];
    return (dir === ROOT ? SOURCES.includes(entry.name) : !SKIPPED.test(entry.name)) ? filesIn(path) : [];
  });
}

it.each(['npx', 'npx --yes', 'npm exec --', 'npm install -g'])(
  'recognizes %s with the package name',
  (runner) => {
    expect(`${runner} rollcall start`).toMatch(FETCHES_BY_NAME);
    expect(`${runner} rollcall-0.1.0.tgz`).not.toMatch(FETCHES_BY_NAME);
  },
);

// The name is not published, so such a command would run the code of anyone who registers it.
it('has no command that fetches a package named rollcall', () => {
  const files = filesIn(ROOT);
  expect(files).toContain(join(ROOT, 'docs/cli.md'));
  const offending = files.filter((file) => FETCHES_BY_NAME.test(readFileSync(file, 'utf8')));
  expect(offending.map((file) => relative(ROOT, file))).toEqual([]);
});
