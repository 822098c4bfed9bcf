// Changes certificate files in a real directory the way certbot, Kubernetes, editors and failing scripts do.

import { mkdir, mkdtemp, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { TlsPair } from '#core/config/config.ts';
import { systemFiles } from '#core/config/files.ts';
import { type CertificateReloader, startCertificateReloader } from './reload-certificates.ts';
import { DAY_MS, makeTlsPair } from './testing/pairs.ts';

const [old, renewed] = await Promise.all([makeTlsPair(), makeTlsPair()]);

let dir: string;
let keeper: CertificateReloader | null;
let presented: TlsPair[];
let lines: { level: number; msg: string; reason?: string }[];
let looks: number;
let nowMs: number;

beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'rollcall-tls-'));
  [keeper, presented, lines, looks, nowMs] = [null, [], [], 0, Date.now()];
});
afterEach(async () => {
  keeper?.stop();
  await rm(dir, { recursive: true });
});

/** Writes the two files one after the other, each atomically. */
const write = async (pair: TlsPair, under = ''): Promise<void> => {
  for (const [name, text] of [
    ['tls.crt', pair.certPem],
    ['tls.key', pair.keyPem],
  ] as const) {
    await writeFile(join(dir, under, `${name}.new`), text, { mode: 0o600 });
    await rename(join(dir, under, `${name}.new`), join(dir, under, name));
  }
};

/** Starts the reloader with a short check interval. */
function keep(pair = old): void {
  const spot = (field: 'cert' | 'key') => ({ where: 'rollcall.yaml:1', key: `tls.${field}` });
  keeper = startCertificateReloader({
    tls: { written: { cert: 'tls.crt', key: 'tls.key', directory: dir, spot }, pair },
    files: {
      mode: systemFiles.mode,
      accessClass: systemFiles.accessClass,
      read(path) {
        if (path.endsWith('.crt')) looks += 1;
        return systemFiles.read(path);
      },
    },
    setCertificate: (next) => presented.push(next),
    log: pino({ base: null }, { write: (line: string) => void lines.push(JSON.parse(line)) }),
    everyMs: 5,
    now: () => nowMs,
  });
}

/** Resolves after `times` more checks. */
const looked = (times: number): Promise<void> => {
  const from = looks;
  return expect.poll(() => looks - from).toBeGreaterThan(times);
};
const isPresented = (pair: TlsPair): Promise<void> =>
  expect.poll(() => presented.at(-1)?.certPem).toBe(pair.certPem);
const warnings = () => lines.filter(({ level }) => level === 40);

describe('certificate reloading', () => {
  it('reloads and logs nothing while the files are unchanged', async () => {
    await write(old);
    keep();
    await looked(5);
    expect([presented, lines]).toEqual([[], []]);
  });

  it('detects files that are overwritten one at a time', async () => {
    await write(old);
    keep();
    await writeFile(join(dir, 'tls.crt'), renewed.certPem);
    await looked(1);
    await writeFile(join(dir, 'tls.key'), renewed.keyPem);
    await isPresented(renewed);
    expect(presented).toMatchObject([{ certPem: renewed.certPem, keyPem: renewed.keyPem }]);
    expect(lines.at(-1)).toMatchObject({ level: 30, msg: 'tls: loaded a new certificate' });
  });

  it('detects files that are replaced by a rename', async () => {
    await write(old);
    keep();
    await mkdir(join(dir, 'new'));
    await write(renewed, 'new');
    await rename(join(dir, 'new/tls.key'), join(dir, 'tls.key'));
    await rename(join(dir, 'new/tls.crt'), join(dir, 'tls.crt'));
    await isPresented(renewed);
  });

  it('detects retargeted file symlinks, as used by certbot', async () => {
    for (const [name, pair] of Object.entries({ 'archive-1': old, 'archive-2': renewed })) {
      await mkdir(join(dir, name));
      await write(pair, name);
    }
    const link = async (archive: string): Promise<void> => {
      for (const file of ['tls.crt', 'tls.key']) {
        await symlink(join(archive, file), join(dir, `${file}.new`));
        await rename(join(dir, `${file}.new`), join(dir, file));
      }
    };
    await link('archive-1');
    keep();
    await looked(2);
    expect(presented).toEqual([]);
    await link('archive-2');
    await isPresented(renewed);
  });

  it('detects a retargeted directory symlink, as used by Kubernetes', async () => {
    for (const [name, pair] of Object.entries({ '..2026_11_25': old, '..2026_11_26': renewed })) {
      await mkdir(join(dir, name));
      await write(pair, name);
    }
    await symlink('..2026_11_25', join(dir, '..data'));
    for (const file of ['tls.crt', 'tls.key']) await symlink(`..data/${file}`, join(dir, file));
    keep();
    await looked(2);
    expect(presented).toEqual([]);
    await symlink('..2026_11_26', join(dir, '..data_tmp'));
    await rename(join(dir, '..data_tmp'), join(dir, '..data'));
    await rm(join(dir, '..2026_11_25'), { recursive: true });
    await isPresented(renewed);
    expect(warnings()).toEqual([]);
  });

  it('can return to the previous certificate', async () => {
    await write(old);
    keep();
    await write(renewed);
    await isPresented(renewed);
    await write(old);
    await isPresented(old);
    expect(presented).toHaveLength(2);
  });
});

describe('invalid certificate files', () => {
  it.each([
    ['half a certificate', 'tls.crt', renewed.certPem.slice(0, 200), /tls\.cert: is not a PEM certificate/],
    ['an empty file', 'tls.key', '', /tls\.key: is not a PEM private key/],
    ['a mismatched key', 'tls.key', renewed.keyPem, /tls\.key: does not match the certificate/],
    ['a file that is gone', 'tls.crt', null, /tls\.cert: cannot read "tls\.crt": no such file/],
  ])('keep the old certificate in use, warn once and are retried: %s', async (_title, name, text, reason) => {
    await write(old);
    keep();
    if (text === null) await rm(join(dir, name));
    else {
      // Write atomically, or a check during the write would report an empty file.
      await writeFile(join(dir, `${name}.new`), text, { mode: 0o600 });
      await rename(join(dir, `${name}.new`), join(dir, name));
    }
    await looked(8);
    expect(presented).toEqual([]);
    expect(warnings()).toEqual([
      expect.objectContaining({
        reason: expect.stringMatching(reason),
        msg: 'tls: the certificate or key file is invalid; using the previous certificate until it is fixed',
      }),
    ]);
    await write(renewed);
    await isPresented(renewed);
    for (const line of renewed.keyPem.split('\n').slice(1, -2))
      expect(JSON.stringify(lines)).not.toContain(line);
  });

  it('cause a new warning if they break again after a fix', async () => {
    await write(old);
    keep();
    await writeFile(join(dir, 'tls.crt'), 'half');
    await looked(6);
    await write(old);
    await looked(3);
    await writeFile(join(dir, 'tls.crt'), 'half');
    await looked(6);
    expect(warnings()).toHaveLength(2);
    expect(presented).toEqual([]);
  });

  it('include an expired certificate', async () => {
    await write(old);
    keep();
    await write(await makeTlsPair(nowMs - DAY_MS));
    await expect
      .poll(() => warnings().at(-1))
      .toMatchObject({ reason: expect.stringMatching(/tls\.cert: expired on /) });
    expect(presented).toEqual([]);
  });
});

describe('certificate expiry', () => {
  it('logs a daily warning from 14 days before until renewal', async () => {
    const ending = await makeTlsPair(nowMs + 15.9 * DAY_MS);
    await write(ending);
    keep(ending);
    const passing = async (days: number): Promise<string[]> => {
      const before = warnings().length;
      nowMs += days * DAY_MS;
      await looked(4);
      return warnings()
        .slice(before)
        .map(({ msg }) => msg);
    };
    const day = ending.certificate.validToDate.toISOString().slice(0, 10);
    expect(await passing(1)).toEqual([]);
    expect(await passing(2)).toEqual([
      `tls: the certificate expires on ${day}, in 12 days; renew it, because browsers reject expired certificates`,
    ]);
    expect(await passing(0.5)).toEqual([]);
    expect(await passing(0.5)).toHaveLength(1);
    expect(await passing(1)).toHaveLength(1);
    expect(await passing(12)).toEqual([
      `tls: the certificate expired on ${day}; renew it, because browsers reject expired certificates`,
    ]);
    expect(await passing(1)).toHaveLength(1);
    await write(renewed);
    await isPresented(renewed);
    expect(await passing(5)).toEqual([]);
  });

  it('logs a warning at startup', async () => {
    const ending = await makeTlsPair(nowMs + DAY_MS);
    await write(ending);
    keep(ending);
    expect(warnings()).toHaveLength(1);
  });
});
