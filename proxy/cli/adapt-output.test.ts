import { expect, it } from 'vitest';
import { adaptOutput } from './adapt-output.ts';
import { parseCommandLine } from './command-line.ts';
import { COMMANDS } from './commands.ts';
import { successOutput } from './output.ts';

const adapt = (text: string, invocation = './rollcall.mjs', args = ['doctor']) =>
  adaptOutput(successOutput(text, text), parseCommandLine(args, '1.0.0'), invocation);

it('adapts every command', () => {
  for (const { name } of COMMANDS)
    expect(adapt(`run "rollcall ${name}"`).stdout).toBe(`run "./rollcall.mjs ${name}"`);
});

it.each([
  'rollcall: check rollcall.yaml',
  'lxc config trust add --name rollcall --restricted',
  'the rollcall user runs the rollcall service',
  '/opt/rollcall start',
  'rollcall started',
])('leaves "%s" unchanged', (text) => {
  expect(adapt(text).stdout).toBe(text);
});

it.each([
  ['sudo rollcall', 'sudo rollcall service install'],
  ['/opt/$&/rollcall', 'sudo /opt/$&/rollcall service install'],
])('writes sudo once for %s', (invocation, expected) => {
  expect(adapt('sudo rollcall service install', invocation).stderr).toBe(expected);
});

it('keeps JSON valid', () => {
  const { stdout } = adapt('["rollcall check"]', String.raw`node "C:\r.mjs"`, ['doctor', '--json']);
  expect(JSON.parse(stdout)).toEqual([String.raw`node "C:\r.mjs" check`]);
});

it.each([[['enroll', '--scriptlet']], [['user', 'list']]])(
  'rewrites stderr but not stdout for %j',
  (args) => {
    expect(adapt('rollcall check', 'sudo rollcall', args)).toMatchObject({
      stdout: 'rollcall check',
      stderr: 'sudo rollcall check',
    });
  },
);
