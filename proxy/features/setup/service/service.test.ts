import { expect, test } from 'vitest';
import { type Installation, adminCommand } from './installation.ts';
import { checkPreconditions } from './service.ts';
import { formatUnit } from './unit.ts';

const PROGRAM = '/usr/local/lib/rollcall/rollcall.mjs';
const installed: Installation = {
  kind: 'npm',
  node: '/usr/local/bin/node',
  program: PROGRAM,
  launcher: PROGRAM,
  uid: 0,
};

test.each([
  ['without systemd', {}, false, 'systemd is not running'],
  ['without root', { uid: 1000 }, true, 'this command requires root; run sudo rollcall service install'],
  [
    'from a home directory',
    { program: '/home/ann/rollcall/rollcall.mjs' },
    true,
    '/home/ann/rollcall/rollcall.mjs is in',
  ],
  ['with the Node of one user', { node: '/root/.nvm/node' }, true, '/root/.nvm/node is in a home directory'],
])('refuses to install the service %s', (_case, overrides, hasSystemd, why) => {
  expect(checkPreconditions('service install', { ...installed, ...overrides }, hasSystemd)).toContain(why);
});

test('root can install the service, and can remove it even from a home directory', () => {
  expect(checkPreconditions('service install', installed, true)).toBeNull();
  expect(
    checkPreconditions('service remove', { ...installed, program: '/root/rollcall.mjs' }, true),
  ).toBeNull();
});

test('escapes special characters in paths', () => {
  const program = String.raw`/opt/100% "mine"/$HOME\rollcall.mjs`;
  expect(formatUnit({ ...installed, program, command: 'sudo rollcall' })).toContain(
    String.raw`ExecStart="/usr/local/bin/node" --disable-sigusr1 "/opt/100%% \"mine\"/$$HOME\\rollcall.mjs" start`,
  );
});

test('leaves the removal of a packaged service to apt', () => {
  expect(checkPreconditions('service remove', { ...installed, kind: 'deb' }, true)).toContain('apt remove');
});

test('shows the quoted path of a launcher that sudo would not find', () => {
  const command = adminCommand({ launcher: '/opt/100% $mine/bin/rollcall' });
  expect(formatUnit({ ...installed, command })).toContain(
    `Environment="ROLLCALL_COMMAND=sudo '/opt/100%% $mine/bin/rollcall'"\n`,
  );
});
