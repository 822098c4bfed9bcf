import { chmodSync, chownSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { makeDirectory } from '#core/util/ownership.ts';
import { systemFileSystem } from './system-file-system.ts';

describe.runIf(process.geteuid?.() === 0)('file ownership (requires root)', () => {
  let dir = '';
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), 'rollcall-owner-'));
  });
  afterEach(() => rmSync(dir, { recursive: true, force: true }));

  function accessOf(name: string): string {
    const { uid, gid, mode } = statSync(join(dir, name));
    return `${uid}:${gid} ${(mode & 0o777).toString(8)}`;
  }
  function writeConfig(uid: number, gid: number, mode: number): string {
    const path = join(dir, 'rollcall.yaml');
    writeFileSync(path, '');
    chownSync(path, uid, gid);
    chmodSync(path, mode);
    return path;
  }

  it('gives new files and directories to the owner of their directory', () => {
    chownSync(dir, 4321, 4322);
    systemFileSystem.create(join(dir, 'prod.key'), 'key');
    systemFileSystem.replace(join(dir, 'rollcall.yaml'), '');
    makeDirectory(join(dir, 'a/b'));
    expect(['prod.key', 'rollcall.yaml'].map(accessOf)).toEqual(['4321:4322 600', '4321:4322 600']);
    for (const name of ['a', 'a/b']) expect(accessOf(name)).toMatch(/^4321:4322 /);
  });

  it.each([
    [4321, 4322, 0o640, '4321:4322 600'],
    [0, 4322, 0o640, '0:4322 640'],
    [0, 4322, 0o644, '0:4322 600'],
    [0, 0, 0o640, '0:0 600'],
  ])('makes a key usable by the reader of a configuration of %i:%i', (uid, gid, mode, expected) => {
    systemFileSystem.create(join(dir, 'prod.key'), 'key', writeConfig(uid, gid, mode));
    expect(accessOf('prod.key')).toBe(expected);
  });

  it.each([0, 4000])('preserves the owner %i, group and mode of a replaced file', (uid) => {
    chownSync(dir, 4321, 4321);
    systemFileSystem.replace(writeConfig(uid, 4322, 0o660), 'data: data\n');
    expect(accessOf('rollcall.yaml')).toBe(`${uid}:4322 660`);
  });
});
