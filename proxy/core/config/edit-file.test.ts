import { lstatSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type ConfigEdit, contentOf, editConfigFile, editConfigText } from './edit-file.ts';

const set = (value: unknown, ...path: (string | number)[]): ConfigEdit => ({ set: path, value });
const APPEND: ConfigEdit = { append: ['a'], value: 'z' };

describe.each(['\n', '\r\n'])('with the line ending %j', (ending) => {
  it.each<[string, ConfigEdit, string]>([
    ['a:   x   # c\n', set('[::]:1', 'a'), 'a:   "[::]:1"   # c\n'],
    ['a: "1"\n', set(1, 'a'), 'a: "1"\n'],
    ['a: # c\nb: y\n', set('x', 'a'), 'a: x # c\nb: y\n'],
    ['a: |\n  x\nb: y\n', set('z', 'a'), 'a: z\nb: y\n'],
    ['a: x\nb: y', set(true, 'c', 'd'), 'a: x\nb: y\nc:\n  d: true\n'],
    ['# c\n', APPEND, '# c\na:\n  - z\n'],
    ['a: # c\n    b: x\n# d\n', set({ e: 'y' }, 'a'), 'a: # c\n  e: y\n# d\n'],
    ['a:\n-   b: x\n\n-   b: y\n', set('z', 'a', 0, 'c'), 'a:\n-   b: x\n    c: z\n\n-   b: y\n'],
    ['a:\n  b:\n\n# c\nd: x\n', set('z', 'a', 'e'), 'a:\n  b:\n  e: z\n\n# c\nd: x\n'],
    ['{"a": "x"}\n', set('y', 'b', 'c'), '{"a": "x", "b":{"c":"y"}}\n'],
    ['a: [ x,  y ] # c\n', APPEND, 'a: [ x,  y, "z" ] # c\n'],
    ['a: [] # c\n', APPEND, 'a: # c\n  - z\n'],
    ['a: x\n', APPEND, 'a:\n  - x\n  - z\n'],
    ['a:\n- x\n# c\nb: y\n', APPEND, 'a:\n- x\n- z\n# c\nb: y\n'],
    ['a: [x, y]\n', { remove: ['a', 0] }, 'a: [y]\n'],
    ['a: [x, y]\n', { remove: ['a', 1] }, 'a: [x]\n'],
    ['a:\n  -\n    b: x\n  - y\n', { remove: ['a', 0] }, 'a:\n  - y\n'],
    ['a:\n  - b: x\n    c: y\n', { remove: ['a', 0, 'b'] }, 'a:\n  - c: y\n'],
    ['a: # c\n  - x\nb: y\n', { remove: ['a', 0] }, 'a: [] # c\nb: y\n'],
    ['# c\na: x\n', { remove: ['a'] }, '# c\n{}\n'],
    ['# c\n{}\n', APPEND, '# c\n\na:\n  - z\n'],
    ['a: x\n', { remove: ['b', 'c'] }, 'a: x\n'],
  ])('edits %j with %j', (before, edit, after) => {
    const value = after.replaceAll('\n', ending);
    expect(editConfigText(before.replaceAll('\n', ending), [edit])).toEqual({ ok: true, value });
  });
});

it.each(['a: &x {b: c}\nd: *x\n', 'd: &x {b: c}\na: *x\n', 'a: text\n', 'a: [x]\n', 'a: ['])(
  'does not set a.b in %j',
  (text) => expect(editConfigText(text, [set('z', 'a', 'b')]).ok).toBe(false),
);

it('preserves a BOM, CRLF and a symbolic link', () => {
  const dir = mkdtempSync(join(tmpdir(), 'rollcall-edit-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const link = join(dir, 'rollcall.yaml');
  symlinkSync('real.yaml', link);
  writeFileSync(link, '\ufeff# ü\r\na: x\r\n# ö\r\n');
  expect(editConfigFile(link, [set('y', 'a')])).toEqual({ ok: true, value: true });
  expect(readFileSync(link, 'utf8')).toBe('\ufeff# ü\r\na: y\r\n# ö\r\n');
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
});

it('overrides a merged key in the map that inherits it', () => {
  const text = 'x-a: &a {b: c, d: e}\na:\n  <<: *a\n';
  expect(editConfigText(text, [set('e', 'a', 'd'), set('z', 'a', 'b')])).toEqual({
    ok: true,
    value: `${text}  b: z\n`,
  });
});

it.each(['a: &x {b: c}\nd: {<<: *x}\n', 'a: &x {b: *x}\n', 'a: {<<: x}\n'])(
  'does not change a.b in %j',
  (text) => expect(editConfigText(text, [set('z', 'a', 'b')]).ok).toBe(false),
);

it('does not count an unused template as content', () => {
  expect(contentOf('x-a: &a {clientCert: a.crt}\nb: c\n')).toEqual({ b: 'c' });
});
