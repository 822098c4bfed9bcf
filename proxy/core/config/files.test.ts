// Files with unusual encodings and formatting must parse the same as clean files.

import { rmSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Files, MAX_FILE_BYTES, systemFiles, withoutFinalLines } from './files.ts';
import { parseConfig } from './parse-config.ts';
import { client, fileWith, NOW_MS, problemsOf, server } from './testing/settings.ts';

let dir = '';
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'rollcall-files-'));
});
afterEach(() => rm(dir, { recursive: true, force: true }));

type Save = (text: string) => string | Buffer;
const utf16: (text: string) => Buffer = (text) => Buffer.from(`\ufeff${text}`, 'utf16le');
const asItIs: Save = (text) => text;

async function expectRead(savePem: Save, saveSettings: Save = savePem): Promise<void> {
  await writeFile(join(dir, 'rollcall.yaml'), saveSettings(fileWith({ name: 'name: Büro Köln' })));
  const pems = { 'client.crt': client.cert, 'client.key': client.key, 'cluster.crt': server.cert };
  for (const [name, pem] of Object.entries(pems))
    await writeFile(join(dir, name), savePem(`${pem.trim()}\n`), { mode: 0o600 });
  const result = parseConfig({ env: {}, flags: {}, cwd: dir, files: systemFiles, nowMs: NOW_MS });
  expect(result).toMatchObject({
    ok: true,
    config: { clusters: [{ name: 'Büro Köln', serverFingerprint: server.fingerprint }] },
    warnings: [],
  });
}

it.each<[string, Save]>([
  ['UTF-8 with a BOM', (text) => `\ufeff${text}`],
  ['CRLF line endings', (text) => text.replaceAll('\n', '\r\n')],
])('reads %s', async (_how, save) => {
  await expectRead(save);
});

it.each<[string, Save]>([
  ['UTF-16, as PowerShell writes it', utf16],
  ['UTF-16 without a BOM', () => Buffer.from('listen: 127.0.0.1:1\n', 'utf16le')],
  ['CR line endings', (text) => `# Comment\n${text}`.replaceAll('\n', '\r')],
  ['ANSI', (text) => Buffer.from(text, 'latin1')],
])('rejects a configuration in %s, and names the cause', async (_how, save) => {
  await writeFile(join(dir, 'rollcall.yaml'), save(fileWith({ name: 'name: Büro' })));
  const result = parseConfig({ env: {}, flags: {}, cwd: dir, files: systemFiles, nowMs: NOW_MS });
  expect(problemsOf(result)).toEqual([expect.stringContaining('save it as UTF-8')]);
});

it('reads certificates and keys copied from a page, with its Markdown fence and non-breaking spaces', async () => {
  await expectRead((pem) => `\`\`\`\n${pem.replaceAll(/^(?=.)/gm, '\u00a0\u00a0')}\`\`\`\n`, asItIs);
});

it.each([
  ['owner', 0o640, ['chmod 600 the file']],
  ['group', 0o640, []],
  ['group', 0o644, ['chmod 640 the file']],
  ['group', 0o660, ['chmod 640 the file']],
  ['others', 0o644, ['make the user that runs Rollcall its owner, then chmod 600 the file']],
] as const)('advises a mode that keeps a key readable as %s (%i)', async (accessClass, mode, remedies) => {
  await writeFile(join(dir, 'rollcall.yaml'), fileWith());
  const pems = { 'client.crt': client.cert, 'client.key': client.key, 'cluster.crt': server.cert };
  for (const [name, pem] of Object.entries(pems)) await writeFile(join(dir, name), pem);
  const files: Files = { ...systemFiles, mode: () => mode, accessClass: () => accessClass };
  expect(parseConfig({ env: {}, flags: {}, cwd: dir, files, nowMs: NOW_MS })).toMatchObject({
    ok: true,
    warnings: remedies.map((remedy) => ({ remedy })),
  });
});

it('accepts a key file that is deleted right after it is read', async () => {
  await writeFile(join(dir, 'rollcall.yaml'), fileWith());
  const pems = { 'client.crt': client.cert, 'client.key': client.key, 'cluster.crt': server.cert };
  for (const [name, pem] of Object.entries(pems)) await writeFile(join(dir, name), pem, { mode: 0o600 });
  const files: Files = {
    read(path) {
      const text = systemFiles.read(path);
      if (path.endsWith('.key')) rmSync(path);
      return text;
    },
    mode: systemFiles.mode,
    accessClass: systemFiles.accessClass,
  };
  const read = () => parseConfig({ env: {}, flags: {}, cwd: dir, files, nowMs: NOW_MS });
  expect(read()).toMatchObject({ ok: true, warnings: [] });
  expect(read()).toMatchObject({ ok: false, problems: [{ what: expect.stringContaining('no such file') }] });
});

it.each(['rollcall.yml', 'rollcall.yaml.txt'])('warns that %s is ignored', async (name) => {
  await writeFile(join(dir, name), utf16(fileWith()));
  const result = parseConfig({ env: {}, flags: {}, cwd: dir, files: systemFiles, nowMs: NOW_MS });
  expect(result).toMatchObject({
    ok: true,
    config: { clusters: [] },
    warnings: [{ where: name, what: expect.stringContaining('read from rollcall.yaml') }],
  });
});

const STORE = 'store: { postgres: "postgres://user@localhost/db", passwordFile: password }';

it.each<[string, string | Buffer, string]>([
  ['rollcall.yaml', '#'.repeat(MAX_FILE_BYTES + 1), 'too large'],
  ['password', 'x'.repeat(MAX_FILE_BYTES + 1), 'too large'],
  ['password', Buffer.from('grüne Wiese', 'latin1'), 'UTF-8'],
])('rejects a huge or undecodable %s, case %#', async (name, content, what) => {
  await writeFile(join(dir, 'rollcall.yaml'), STORE);
  await writeFile(join(dir, name), content);
  const result = parseConfig({ env: {}, flags: {}, cwd: dir, files: systemFiles, nowMs: NOW_MS });
  expect(result).toMatchObject({ problems: [{ what: expect.stringContaining(what) }] });
});

it('removes blank lines after a password, but keeps its own spaces', () => {
  expect(withoutFinalLines(' a b \r\n  \r\n\r\n')).toBe(' a b ');
});
