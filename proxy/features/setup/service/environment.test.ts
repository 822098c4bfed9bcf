import { expect, test, vi } from 'vitest';
import { adoptEnvironment, unitEnvironment } from './environment.ts';

const FILES = 'EnvironmentFiles=/etc/default/rollcall (ignore_errors=yes)\n';

test.each([
  ['A=1\r\n B = two words \r\n', { A: '1', B: 'two words' }],
  ['# A=1\n; B=2\nexport C=3\n', {}],
  ['A=p#ss=$x\nB=\n', { A: 'p#ss=$x', B: '' }],
  ['A="a \\"b\\" \\c"\nB=\'\\d\'', { A: 'a "b" \\c', B: '\\d' }],
  ['A=a,\\\nb\n', { A: 'a,b' }],
])('reads the environment file %j as systemd does', (text, expected) => {
  expect(unitEnvironment(FILES, () => text)).toEqual(expected);
});

test('the environment file overrides the variables of the unit', () => {
  expect(unitEnvironment(`Environment="A=a b=c" B=1\n${FILES}`, () => 'B=2')).toEqual({ A: 'a b=c', B: '2' });
});

const processWith = (env: NodeJS.ProcessEnv) => ({
  env,
  execPath: 'node',
  execArgv: ['--flag'],
  argv: ['node', 'rollcall.mjs', 'doctor'],
  execve: vi.fn<NonNullable<NodeJS.Process['execve']>>(() => {
    throw new Error('restarted');
  }),
});

test("replaces the shell's proxy, except for child processes", () => {
  const current = processWith({ https_proxy: 'shell' });
  expect(adoptEnvironment({ HTTP_PROXY: 'service' }, current)).toEqual({ https_proxy: 'shell' });
  expect(current.env).toEqual({ HTTP_PROXY: 'service' });
});

test("uses the service's settings unless the user set them", () => {
  const service = { DATABASE_URL: 'service', PGPASSWORD: 'service', PATH: '/service' };
  const env = adoptEnvironment(service, processWith({ DATABASE_URL: 'shell' }));
  expect(env).toEqual({ DATABASE_URL: 'shell', PGPASSWORD: 'service' });
});

test("restarts once to load the service's CAs", () => {
  const ca = { NODE_EXTRA_CA_CERTS: '/ca.pem' };
  const service = { ...ca, ROLLCALL_DATA: '/srv' };
  const current = processWith({});
  expect(() => adoptEnvironment(service, current)).toThrow('restarted');
  expect(current.execve).toHaveBeenCalledWith('node', ['node', '--flag', 'rollcall.mjs', 'doctor'], ca);
  expect(adoptEnvironment(service, current)).toEqual(service);
});

test("expands the configuration with the service's variables, not the shell's", () => {
  const current = processWith({ HOOK: 'shell', ONLY_HERE: 'shell', HOME: '/root' });
  const env = adoptEnvironment({ HOOK: 'service', UNUSED: 'service' }, current, [
    'HOOK',
    'ONLY_HERE',
    'HOME',
  ]);
  expect(env).toEqual({ HOOK: 'service', HOME: '/root' });
});
