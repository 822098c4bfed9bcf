import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { isCommandOf } from '#testing/commands.ts';
import { fileWith, parse } from '../config/testing/settings.ts';
import { historyFile } from '../history/location/location.ts';
import { openSqlite } from '../history/sqlite.ts';
import { valueOf } from '../history/testing/store-suite.ts';
import { parseCommandLine } from './command-line.ts';
import type { Output } from './output.ts';
import { token } from './token.ts';

let dir: string;
let nowMs: number;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'rollcall-token-'));
  nowMs = Date.UTC(2026, 11, 20);
});
afterEach(() => rm(dir, { recursive: true }));

async function run(...args: string[]): Promise<Output> {
  const line = parseCommandLine(['token', ...args], '1.2.3');
  if (line.kind === 'print') return line.output;
  const settings = parse(fileWith());
  if (!isCommandOf('token ', line.command) || !settings.ok) throw new Error('no command of tokens');
  return token(line.command, {
    config: { ...settings.config, dataDir: dir },
    given: line.given,
    now: () => nowMs,
  });
}
const makeHistory = async () => valueOf(await openSqlite(historyFile(dir))).close();

test('makes a token, lists it and revokes it, and the audit log has both', async () => {
  await makeHistory();
  const made = await run('create', 'prometheus', '--clusters', 'prod', '--expires', '90d');
  expect(made).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/^rollcall_[\w-]{43}\n$/) });
  expect((await run('list')).stdout).toMatch(
    /^prometheus +viewer +prod +never +2027-03-20 00:00:00 UTC +command line$/m,
  );
  expect(await run('revoke', 'prometheus')).toMatchObject({
    exitCode: 0,
    stdout: 'prometheus was revoked\n',
  });
  expect((await run('list')).stdout).not.toContain('prometheus');
  const store = valueOf(await openSqlite(historyFile(dir)));
  const { items } = valueOf(await store.audit({ fromMs: 0, toMs: nowMs + 1, limit: 10 }));
  expect(items.map(({ kind, address, detail }) => [kind, address, detail])).toEqual([
    ['token-revoked', 'command line', 'prometheus, viewer, for prod'],
    ['token-made', 'command line', 'prometheus, viewer, for prod'],
  ]);
  await store.close();
});

test.each([
  [['create', 'x', '--role', 'admin'], '--role must be viewer or operator'],
  [['create', 'x', '--clusters', 'nope'], 'There is no cluster "nope". Configured: prod.'],
  [['create', 'x', '--expires', 'soon'], '--expires: "soon" is not a duration'],
  [['revoke', 'x'], 'there is no token with this name'],
])('%j is refused in one line', async (args, line) => {
  await makeHistory();
  expect(await run(...args)).toMatchObject({
    exitCode: 2,
    stdout: '',
    stderr: expect.stringContaining(line),
  });
});

test('does not create a missing history', async () => {
  expect(await run('list')).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('no history yet') });
});
