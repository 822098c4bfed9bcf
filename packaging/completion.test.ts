import { execFileSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { COMMANDS } from '../proxy/core/cli/commands.ts';
import { formatBashCompletion } from './completion.ts';

/** Returns what Bash offers at the end of `line`, in this directory. */
function complete(line: string): string[] {
  const script = `${formatBashCompletion()}
    COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _rollcall; printf '%s\\n' "\${COMPREPLY[@]}"`;
  const args = ['-c', script, 'bash', ...line.split(' ')];
  const output = execFileSync('bash', args, { cwd: import.meta.dirname, encoding: 'utf8' });
  return output.split('\n').filter((word) => word !== '');
}

describe.runIf(process.platform === 'linux')('Bash completion (requires Linux)', () => {
  test.each([
    ['rollcall en', ['enroll']],
    ['rollcall --v', ['--version']],
    ['rollcall token ', ['create', 'list', 'revoke']],
    ['rollcall help token r', ['revoke']],
    ['rollcall history --s', ['--size']],
    ['rollcall enroll --name prod --lo', ['--local']],
    ['rollcall enroll --name ', []],
    ['rollcall check --config deb.', ['deb.ts']],
    ['rollcall history import deb.', ['deb.ts']],
    ['rollcall unknown ', []],
  ])('completes "%s"', (line, expected) => {
    expect(complete(line)).toEqual(expected);
  });

  test('offers the options of every command', () => {
    for (const { name, options } of COMMANDS)
      expect(complete(`rollcall ${name} --`)).toEqual([...options, 'help'].map((option) => `--${option}`));
  });
});
