import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { EXIT, type Output, successOutput, failureOutput } from '../output.ts';
import { writeFileAtomically } from './atomic-file.ts';

let dir: string;
let file: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'rollcall-whole-'));
  file = join(dir, 'backup.db');
});
afterEach(() => rm(dir, { recursive: true }));

const writing =
  (text: string, output: Output) =>
  async (scratch: string): Promise<Output> => {
    await writeFile(scratch, text);
    return output;
  };

test('writes the file with owner-only permissions', async () => {
  expect(await writeFileAtomically(file, false, writing('whole', successOutput('said\n')))).toEqual(
    successOutput('said\n'),
  );
  expect(await readFile(file, 'utf8')).toBe('whole');
  expect((await stat(file)).mode & 0o777).toBe(0o600);
  expect(await readdir(dir)).toEqual(['backup.db']);
});

test('replaces an existing file only when forced', async () => {
  await writeFile(file, 'old');
  expect(await writeFileAtomically(file, false, writing('new', successOutput('')))).toMatchObject({
    exitCode: EXIT.wrongSettings,
    stderr: `rollcall: ${file} already exists; choose another name, or replace it with --force\n`,
  });
  expect(await readFile(file, 'utf8')).toBe('old');
  await writeFileAtomically(file, true, writing('new', successOutput('')));
  expect(await readFile(file, 'utf8')).toBe('new');
});

test('an interrupted write cleans up and keeps the previous file', async () => {
  await writeFile(file, 'old');
  const output = failureOutput('backup', { message: 'the disk is full' });
  expect(await writeFileAtomically(file, true, writing('ha', output))).toEqual(output);
  const breaking = async (scratch: string): Promise<Output> => {
    await writeFile(scratch, 'ha');
    throw Object.assign(new Error('ENOSPC: no space left on device'), { code: 'ENOSPC' });
  };
  expect(await writeFileAtomically(file, true, breaking)).toEqual(
    failureOutput(`${file} could not be written`, { message: 'ENOSPC: no space left on device' }),
  );
  expect(await readFile(file, 'utf8')).toBe('old');
  expect(await readdir(dir)).toEqual(['backup.db']);
});
