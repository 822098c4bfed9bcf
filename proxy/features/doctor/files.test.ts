import { chmod, chown, mkdir } from 'node:fs/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { makePair } from '#core/config/testing/certificates.ts';
import {
  type TestInstallation,
  configureCluster,
  createInstallation,
  messagesOf,
} from './testing/installation.ts';

const pair = await makePair('rollcall', new Date('2026-01-01'), new Date('2046-01-01'));

let ward: TestInstallation;
beforeEach(async () => {
  ward = await createInstallation();
  await configureCluster(ward, {
    restricted: { certPem: pair.cert, keyPem: pair.key },
    serverCertPem: pair.cert,
    endpoints: ['https://127.0.0.1:1'],
  });
});
afterEach(() => ward.dispose());

test('accepts a key that only its owner can read', async () => {
  expect(messagesOf(await ward.examine(), 'files')).toEqual([
    `ok ${ward.path('client.key')}: only its owner can read the key, and it matches the certificate`,
  ]);
});

test.runIf(process.geteuid?.() === 0)(
  'accepts a key that root shares with the group of a service (requires root)',
  async () => {
    await chown(ward.path('client.key'), 0, 4322);
    await chmod(ward.path('client.key'), 0o640);
    const findings = await ward.examine();
    expect(messagesOf(findings, 'settings').join('\n')).not.toContain('can be read by others');
    expect(messagesOf(findings, 'files')).toEqual([
      `ok ${ward.path('client.key')}: only its owner and a group can read the key, and it matches the certificate`,
    ]);
  },
);

test('warns once about a key that others can read', async () => {
  await chmod(ward.path('client.key'), 0o640);
  const findings = await ward.examine();
  expect(messagesOf(findings, 'settings', 'files')).toContainEqual(
    expect.stringMatching(
      /^warning rollcall\.yaml:\d+ clusters\[0\]\.clientKey: the key can be read by others \(mode 0640\)$/,
    ),
  );
  expect(messagesOf(findings, 'files')).toEqual([]);
});

test('warns about world-writable configuration and certificate files', async () => {
  await chmod(ward.path('rollcall.yaml'), 0o662);
  await chmod(ward.path('cluster.crt'), 0o666);
  const findings = await ward.examine();
  expect(messagesOf(findings, 'files').filter((line) => line.startsWith('warning'))).toEqual([
    `warning ${ward.path('rollcall.yaml')}: writable by other users (mode 0662)`,
    `warning ${ward.path('cluster.crt')}: writable by other users (mode 0666)`,
  ]);
  expect(findings.find(({ what }) => what.includes('0666'))?.remedy).toBe(
    `chmod go-w ${ward.path('cluster.crt')}`,
  );
});

test('reports a certificate that does not match its key', async () => {
  const other = await makePair('other', new Date('2026-01-01'), new Date('2046-01-01'));
  await ward.write('client.crt', other.cert);
  expect(messagesOf(await ward.examine(), 'settings')).toEqual([
    expect.stringMatching(/^problem .*clientKey: does not match the client certificate$/),
  ]);
});

test('distinguishes a writable data directory from a file', async () => {
  await mkdir(ward.path('data'), { mode: 0o700 });
  expect(messagesOf(await ward.examine(), 'data', 'lock')).toEqual([
    `ok ${ward.path('data')}: the directory is writable`,
    `ok ${ward.path('data')}: not in use`,
  ]);
  await chmod(ward.path('data'), 0o777);
  expect(messagesOf(await ward.examine(), 'data')).toEqual([
    `warning ${ward.path('data')}: writable by other users (mode 0777)`,
  ]);
  const yaml = 'clusters:\n  - {name: x}\n';
  await ward.write('rollcall.yaml', `data: client.crt\n${yaml}`);
  expect(messagesOf(await ward.examine(), 'data')).toEqual([
    `problem ${ward.path('client.crt')}: it is a file, not a directory`,
  ]);
});

test.runIf(process.platform === 'linux')('reports a read-only data directory (requires Linux)', async () => {
  // Not even root can write to /proc/self.
  await ward.write('rollcall.yaml', 'data: /proc/self\nclusters:\n  - {name: x}\n');
  expect(messagesOf(await ward.examine(), 'data')).toEqual([
    expect.stringMatching(/^problem \/proc\/self: the directory is not writable \(E[A-Z]+\)$/),
  ]);
});
