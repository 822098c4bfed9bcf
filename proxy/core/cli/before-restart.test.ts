/** A new version is installed, and the old one still uses the store. */

import { readdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { isCommandOf } from '#testing/commands.ts';
import { readReleased } from '#testing/released.ts';
import { fileWith, parse } from '../config/testing/settings.ts';
import { versionOf } from '../history/sql/migrations.ts';
import { type Scratch, makeScratch } from '../history/testing/scratch.ts';
import { parseCommandLine } from './command-line.ts';
import type { Output } from './output.ts';
import { token } from './token.ts';

let scratch: Scratch;
let path: string;
beforeEach(async () => {
  scratch = await makeScratch();
  path = scratch.path('rollcall.db');
});
afterEach(() => scratch.dispose());

function runToken(...args: string[]): Promise<Output> {
  const [line, settings] = [parseCommandLine(['token', ...args], '1.2.3'), parse(fileWith())];
  if (line.kind === 'print' || !isCommandOf('token ', line.command) || !settings.ok)
    throw new Error('not a token command');
  const config = { ...settings.config, dataDir: dirname(path) };
  return token(line.command, { config, given: line.given, now: Date.now });
}

async function storeState(): Promise<{ format: number; files: string[] }> {
  const database = new DatabaseSync(path);
  const format = versionOf(database);
  database.close();
  return { format, files: await readdir(dirname(path)) };
}

test.each(['7a671a7c', '8cd2c220', '1f0b1b14'] as const)(
  'manages tokens in the store of %s, and leaves its format',
  async (release) => {
    await writeFile(path, readReleased('rollcall.db', release));
    const before = await storeState();
    expect(await runToken('create', 'deploy')).toMatchObject({ exitCode: 0 });
    expect((await runToken('list')).stdout).toContain('deploy');
    expect(await runToken('revoke', 'deploy')).toMatchObject({ exitCode: 0 });
    expect((await runToken('list')).stdout).not.toContain('deploy');
    expect(await storeState()).toEqual(before);
  },
);

test('asks for a restart if the format has no API tokens yet', async () => {
  await writeFile(path, readReleased('rollcall.db', '2bff5bf'));
  expect(await runToken('list')).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('restart') });
  expect(await storeState()).toEqual({ format: 3, files: ['rollcall.db'] });
});
