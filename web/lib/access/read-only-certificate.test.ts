import { expect, it } from 'vitest';
import { readOnlyCertificateSteps } from './read-only-certificate.ts';

const commands = (subject: Parameters<typeof readOnlyCertificateSteps>[0], configOption: string | null) =>
  readOnlyCertificateSteps(subject, configOption, 'rollcall').map(({ command }) => command);

it('renews a file-configured cluster with a restricted token from lxc or incus', () => {
  expect(commands({ name: 'prod', product: 'lxd', from: 'file' }, ' --config /etc/r.yaml')).toEqual([
    'lxc config trust add --name rollcall --restricted',
    'rollcall enroll --renew prod TOKEN --config /etc/r.yaml',
  ]);
  expect(commands({ name: 'prod', product: 'incus', from: 'file' }, '')).toEqual([
    'incus config trust add rollcall --restricted',
    'rollcall enroll --renew prod TOKEN',
  ]);
});

it('creates a view-only identity if the server supports identities', () => {
  expect(commands({ name: 'prod', product: 'lxd', hasIdentities: true, from: 'file' }, '')).toEqual([
    'lxc auth group create viewers && lxc auth group permission add viewers server viewer',
    'lxc auth identity create tls/rollcall --group viewers',
    'rollcall enroll --renew prod TOKEN',
  ]);
});

it('enrolls a cluster again if it is configured through environment variables', () => {
  const [, second] = readOnlyCertificateSteps(
    { name: 'lxd', product: null, from: 'environment' },
    '',
    './rollcall.mjs',
  );
  expect(second?.command).toBe('./rollcall.mjs enroll --name lxd TOKEN');
  expect(second?.description).toContain('unset the LXD_* variables');
});

it('omits a command whose arguments cannot be quoted', () => {
  expect(commands({ name: 'a\nb', product: 'lxd', from: 'file' }, '')[1]).toBeNull();
  expect(commands({ name: 'prod', product: 'lxd', from: 'file' }, null)[1]).toBeNull();
});
