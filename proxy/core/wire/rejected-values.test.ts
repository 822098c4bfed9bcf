import { expect, it } from 'vitest';
import { errorOfOperation, withoutRejectedValues } from './rejected-values.ts';

it.each([
  [
    'Invalid config: Invalid raw.lxc line: lxc.environment PASSWORD:hunter',
    'Invalid config: Invalid raw.lxc line: [hidden]',
  ],
  [
    'Failed getting ID map: Invalid ID map line "hunter"',
    'Failed getting ID map: Invalid ID map line [hidden]',
  ],
  ['Invalid raw.lxc line: correct horse', 'Invalid raw.lxc line: [hidden]'],
  [
    'Invalid expanded config: Invalid value for a boolean "a \\"b\\": c"',
    'Invalid expanded config: Invalid value for a boolean [hidden]',
  ],
  ['Invalid config: Invalid value: hunter', 'Invalid config: Invalid value: [hidden]'],
  [
    'Invalid config: yaml: unmarshal errors:\n  line 1: cannot unmarshal !!str `hunter`',
    'Invalid config: yaml: [hidden]',
  ],
  [
    'Invalid config: Invalid value "hunter" (not one of [auto stop])',
    'Invalid config: Invalid value [hidden] (not one of [auto stop])',
  ],
  ['Invalid config: Not a token hunter2 at all', 'Invalid config: Not a token [hidden]'],
  ['Invalid config: Not a URL "https://ana:hun … ter" or "hunter"', 'Invalid config: Not a URL [hidden]'],
  [
    'Invalid devices: Device validation failed for "eth0": Invalid value for device option "ipv4.address": Not an IPv4 address "hunter"',
    'Invalid devices: Device validation failed for "eth0": Invalid value for device option "ipv4.address": Not an IPv4 address [hidden]',
  ],
  [
    'Cannot set "core.proxy_https" to "http://ana:hunter@proxy": parse "http://ana:hunter@proxy": invalid port',
    'Cannot set "core.proxy_https" to [hidden]: parse [hidden]: invalid port',
  ],
  ["cannot set 'loki.auth.password' to 'hunter': unknown key", "cannot set 'loki.auth.password' to [hidden]"],
  [
    'Invalid value for network "br0" option "ipv4.address": invalid CIDR address: hunter',
    'Invalid value for network "br0" option "ipv4.address": invalid CIDR address: [hidden]',
  ],
  [
    'Invalid value "hunter" for config "raw.lxc" on container "db" of project "web": Forbidden',
    'Invalid value [hidden] for config "raw.lxc" on container "db" of project "web": Forbidden',
  ],
  [
    'Invalid project configuration key "limits.cpu" value: Invalid value for an integer "hunter"',
    'Invalid project configuration key "limits.cpu" value: Invalid value for an integer [hidden]',
  ],
  [
    'Initialize LXC: Failed setting LXC config: lxc.environment=PASSWORD=hunter',
    'Initialize LXC: Failed setting LXC config: lxc.environment=[hidden]',
  ],
  ['Failed to set LXC config: lxc.environment=hunter', 'Failed to set LXC config: lxc.environment=[hidden]'],
  [
    'The following instances failed updating:\n - Project: web, Instance: db: Invalid config: Invalid raw.lxc line: a\nb',
    'The following instances failed updating:\n - Project: web, Instance: db: Invalid config: Invalid raw.lxc line: [hidden]',
  ],
])('removes the value from %j, and nothing more on a second pass', (error, expected) => {
  expect(withoutRejectedValues(error)).toBe(expected);
  expect(withoutRejectedValues(expected)).toBe(expected);
});

it.each([
  '',
  'Invalid config: Memory limit is too low (minimum 1MiB)',
  'Invalid config: Schedule must be of the form: <minute> <hour> <day-of-month> <month> <day-of-week>',
  'Device validation failed for "eth0": Invalid MAC address, must be 6 bytes of hex separated by colons',
  'Failed add validation for device "data": Failed loading "volume-1" from project "default": Storage volume not found',
  'Failed start validation for device "nas": Missing source path "/srv/nas" for disk "nas"',
  'Failed to start device "eth0": Parent device "br0" doesn\'t exist',
  'Create backup: Failed copying file content "/var/mail/inbox": io: read/write on closed pipe',
  'Failed running: zfs snapshot tank/db@snap0: exit status 1 (out of space)',
  'Invalid config: Unknown configuration key: "limits.memroy"',
  'Invalid config: Unknown configuration key: limits.memroy',
  'Invalid config: "security.nesting" is not supported for "virtual-machine"',
  'Invalid config: raw.seccomp is mutually exclusive with security.syscalls*',
  'Invalid devices: Device validation failed for "nas": Missing source path "/srv/nas" for disk "nas"',
  'Failed add validation for device "eth0": Failed loading network: Network not found',
])('keeps %j', (error) => {
  expect(withoutRejectedValues(error)).toBe(error);
});

it.each([
  ['Updating instance', 'Failed starting device "e9": Invalid propagation mode [hidden]'],
  ['Starting instance', 'Failed starting device "e9": Invalid propagation mode "hunter"'],
])('hides a value in an unfamiliar error only if the operation is an edit: %s', (description, expected) => {
  const err = 'Failed starting device "e9": Invalid propagation mode "hunter"';
  expect(errorOfOperation({ description, err })).toBe(expected);
});

it('keeps the reason of a failed edit that has no value', () => {
  const err = 'Failed updating device "root": no space left on device';
  expect(errorOfOperation({ description: 'Updating instance', err })).toBe(err);
});

it.each([
  [
    'Failed creating file "/srv/hunter": open /srv/hunter: disk quota exceeded',
    'Failed creating file [hidden]: open [hidden]: disk quota exceeded',
  ],
  [
    'Failed starting device "http": Failed listening on 0.0.0.0:80: bind: address already in use',
    'Failed starting device "http": Failed listening on [hidden]: address already in use',
  ],
  [
    'Failed running: mkdir /srv/hunter: exit status 1 (mkdir: /srv/hunter: No space left on device)',
    'Failed running: mkdir [hidden]: No space left on device',
  ],
  [
    'Invalid config: Invalid value: /srv/hunter: permission denied',
    'Invalid config: Invalid value: [hidden]: permission denied',
  ],
  ['Failed running: mount -o password=a: permission denied hunter', 'Failed running: mount [hidden]'],
])("keeps the system's fixed reason at the end of %j, also on a second pass", (err, expected) => {
  expect(errorOfOperation({ description: 'Updating instance', err })).toBe(expected);
  expect(withoutRejectedValues(expected)).toBe(expected);
});
