import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readReleased } from '#testing/released.ts';
import { readLines } from './lines.ts';

test.each([
  ['with a final newline', 'a\nb\n', ['a', 'b']],
  ['without a final newline', 'a\nb', ['a', 'b']],
  ['that are empty', '\n\na\n', ['', '', 'a']],
  ['with a BOM and CRLF', '\uFEFFa\r\nb\r\n', ['a', 'b']],
  ['of an empty input', '', []],
  ['containing other Unicode line separators', 'a\u2028b\rc\u0085\nd\n', ['a\u2028b\rc\u0085', 'd']],
  ['longer than the read buffer', `${'é'.repeat(200_000)}\nb\n`, ['é'.repeat(200_000), 'b']],
])('lines %s', async (_title, text, lines) => {
  expect(await linesOf(text)).toEqual(lines);
});

test.each([
  ['line 2: longer than 32 MiB', `a\n${'x'.repeat(33 * 2 ** 20)}`],
  ['line 2: it is not valid UTF-8', Buffer.from('a\né\n', 'latin1')],
  ['line 1: it is not valid UTF-8', Buffer.from('\uFEFFa\n', 'utf16le')],
  ['this is a backup, not an export', readReleased('rollcall.db')],
  ['the file is compressed', gzipSync('a\n')],
])('rejects %s', async (message, content) => {
  await expect(linesOf(content)).rejects.toThrow(message);
});

async function linesOf(content: string | Buffer): Promise<string[]> {
  const dir = await mkdtemp(join(tmpdir(), 'rollcall-lines-'));
  try {
    await writeFile(join(dir, 'file'), content);
    const lines: string[] = [];
    for await (const line of readLines(join(dir, 'file'))) lines.push(line);
    return lines;
  } finally {
    await rm(dir, { recursive: true });
  }
}
