import { expect, it } from 'vitest';
import { findStartError } from './start-log.ts';

const line = (level: string, message: string) =>
  `lxc db 20270109020414.123 ${level.padEnd(8)} start - ../src/lxc/start.c:start:2197 - ${message}\n`;

it('returns the first error', () => {
  const message = 'No such file or directory - Failed to exec "/sbin/init"';
  const log =
    line('WARN', 'newuidmap is missing') + line('ERROR', message) + line('ERROR', 'Failed to spawn');
  expect(findStartError(log)).toBe(message);
});

it.each(['', line('WARN', 'an ERROR is mentioned')])('returns null for a log without an error', (log) => {
  expect(findStartError(log)).toBeNull();
});

it.each([
  [
    'Failed to parse config: lxc.environment = KEY=hunter2',
    'Failed to parse config: lxc.environment =[hidden]',
  ],
  ['Failed to set environment variable: KEY=hunter2', 'Failed to set environment variable: KEY=[hidden]'],
  [
    'Invalid argument - Failed to set "pids.max" to "hunter2"',
    'Invalid argument - Failed to set "pids.max" to [hidden]',
  ],
  ['Invalid value "hunter2"', 'Invalid value [hidden]'],
])('hides the value in %s', (message, shown) => {
  expect(findStartError(line('ERROR', message))).toBe(shown);
});
