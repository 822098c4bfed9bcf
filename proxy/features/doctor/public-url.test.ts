import { expect, onTestFinished, test } from 'vitest';
import { SELF_SIGNED } from '#core/config/options/tls.ts';
import { P256, selfSigned } from '#core/util/self-signed.ts';
import { createInstallation } from './testing/installation.ts';

const OWN = { cert: 'own.crt', key: 'own.key' };

/** Returns the findings for a site with a certificate for old.example.org and 192.0.2.7. */
async function examineWith(tls: typeof OWN, settings: object) {
  const installation = await createInstallation();
  onTestFinished(() => installation.dispose());
  const { certPem, keyPem } = await selfSigned({
    commonName: 'own',
    usage: 'server',
    algorithm: P256,
    fromMs: Date.now(),
    years: 1,
    hosts: ['old.example.org', '192.0.2.7'],
  });
  await installation.write(tls.cert, certPem);
  await installation.write(tls.key, keyPem);
  await installation.write('rollcall.yaml', JSON.stringify({ listen: '0.0.0.0:8484', tls, ...settings }));
  return installation.examine();
}

const uncoveredNames = async (tls: typeof OWN, settings: object) =>
  (await examineWith(tls, settings)).filter(({ what }) => what.includes('does not cover'));

test('warns once about a name in publicUrl that the certificate lacks, and names the command', async () => {
  expect(await uncoveredNames(OWN, { publicUrl: 'https://new.example.org:8484' })).toMatchObject([
    { check: 'public-url', finding: 'warning', remedy: expect.stringContaining('setup --tls-cert') },
  ]);
});

test.each([{ hosts: ['new.example.org'] }, { publicUrl: 'https://new.example.org' }])(
  "names the command that renews setup's certificate for %j",
  async (settings) => {
    expect(await uncoveredNames(SELF_SIGNED, settings)).toMatchObject([
      { finding: 'warning', remedy: expect.stringMatching(/ setup$/) },
    ]);
  },
);

test.each([
  { publicUrl: 'https://new.example.org.:8484' },
  { publicUrl: 'https://new.example.org', hosts: ['new.example.org'] },
  { hosts: ['192.0.2.8'] },
])('warns once for %j', async (settings) => {
  expect(await uncoveredNames(SELF_SIGNED, settings)).toHaveLength(1);
});

test.each([{ publicUrl: 'https://old.example.org.:8484' }, { hosts: ['192.0.2.7'] }])(
  'accepts the certificate for %j',
  async (settings) => {
    expect(await uncoveredNames(SELF_SIGNED, settings)).toEqual([]);
  },
);

test("does not suggest that setup can add a name to the user's certificate", async () => {
  expect(await uncoveredNames(OWN, { hosts: ['new.example.org'] })).toMatchObject([
    { finding: 'warning', remedy: expect.not.stringContaining('setup') },
  ]);
});

test.each([
  ['http://old.example.org:8080', [{ finding: 'warning', remedy: expect.stringContaining('remove tls') }]],
  ['https://old.example.org:8080', []],
])('checks that pages at %s can log in to the HTTPS port', async (publicUrl, expected) => {
  const findings = await examineWith(OWN, { publicUrl });
  expect(findings.filter(({ check }) => check === 'public-url')).toMatchObject(expected);
});
