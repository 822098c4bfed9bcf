import { afterEach, expect, it, vi } from 'vitest';
import { adaptOutput } from './adapt-output.ts';
import { parseCommandLine } from './command-line.ts';
import { successOutput } from './output.ts';

afterEach(() => {
  // Other test files share the module cache.
  vi.resetModules();
});

function installAs(command: string): void {
  vi.stubEnv('ROLLCALL_COMMAND', command);
  vi.resetModules();
}

it('names every command in its help as the installation runs it', async () => {
  installAs('./rollcall.mjs');
  const { COMMANDS } = await import('./commands.ts');
  const installed = await import('./command-line.ts');
  const help = JSON.stringify(
    COMMANDS.map(({ name }) => installed.parseCommandLine(['help', ...name.split(' ')], '1.0.0')),
  );
  for (const { name } of COMMANDS) {
    expect(help).toContain(`./rollcall.mjs ${name} `);
    expect(help).not.toContain(`rollcall ${name}`);
  }
});

it('does not change a command in text from a user or a cluster', async () => {
  installAs('sudo rollcall');
  const installed = await import('./adapt-output.ts');
  const output = successOutput('note: rollcall doctor', 'note: rollcall doctor');
  expect(installed.adaptOutput(output, parseCommandLine(['history', 'export'], '1.0.0'))).toEqual(output);
});

it.each([[['enroll', '--scriptlet']], [['user', 'list']]])('adapts stderr but not stdout for %j', (args) => {
  const text = 'docs/setup.md#options';
  expect(adaptOutput(successOutput(text, text), parseCommandLine(args, '1.0.0'))).toMatchObject({
    stdout: text,
    stderr: expect.stringContaining('setup.md (#options)'),
  });
});
