import { expect, test } from 'vitest';
import { P256, selfSigned } from '../../core/util/self-signed.ts';
import { createInstallation } from './testing/installation.ts';

test('warns once about a name in publicUrl that the certificate lacks, and names the command', async ({
  onTestFinished,
}) => {
  const installation = await createInstallation();
  onTestFinished(() => installation.dispose());
  const { certPem, keyPem } = await selfSigned({
    commonName: 'own',
    usage: 'server',
    algorithm: P256,
    fromMs: Date.now(),
    years: 1,
    hosts: ['old.example.org'],
  });
  await installation.write('own.crt', certPem);
  await installation.write('own.key', keyPem);
  const settings = {
    listen: '0.0.0.0:8484',
    publicUrl: 'https://new.example.org:8484',
    tls: { cert: 'own.crt', key: 'own.key' },
  };
  await installation.write('rollcall.yaml', JSON.stringify(settings));
  expect((await installation.examine()).filter(({ what }) => what.includes('does not cover'))).toMatchObject([
    { check: 'public-url', finding: 'warning', remedy: expect.stringContaining('setup --tls-cert') },
  ]);
});
