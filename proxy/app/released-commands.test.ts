import { expect, it } from 'vitest';
import { parseCommandLine } from '../core/cli/command-line.ts';
import { VALUES } from '../core/cli/commands.ts';
import type { ConfigResult } from '../core/config/parse-config.ts';
import { parse, problemsOf } from '../core/config/testing/settings.ts';
import { readPinned, readReleased } from '../testing/released.ts';

type Commands = Record<string, { operand: string | null; options: string[] }>;

/** Extracts each command with its operand and options from the saved `--help` output. */
function commandsInHelp(help: string): Commands {
  const sections = help.split(/^\$ rollcall /m).filter((section) => /^\w/.test(section));
  return Object.fromEntries(
    sections.map((section) => [
      section.slice(0, section.indexOf(' --help')),
      {
        operand: /^Usage: .* \[?([A-Z]+)\]?$/m.exec(section)?.[1] ?? null,
        options: [...section.matchAll(/^ {2}--(?!help)([a-z-]+)/gm)].map(([, option = '']) => option),
      },
    ]),
  );
}

const HELP = readPinned('cli-help.txt');

it('accepts every command and option of the last release', () => {
  const released = commandsInHelp(HELP);
  expect(released['start']?.options).toContain('config');
  expect(Object.keys(released)).toContain('history export');
  for (const [command, { operand, options }] of Object.entries(released)) {
    for (const option of [null, ...options]) {
      const flag =
        option === null ? [] : [`--${option}`, ...(Object.hasOwn(VALUES, option) ? ['value'] : [])];
      const args = [...command.split(' '), ...flag, ...(operand === null ? [] : ['operand'])];
      expect(parseCommandLine(args, '1.0.0'), args.join(' ')).toMatchObject({ kind: 'run', command });
    }
  }
});

const VARIABLES = [
  'LXD_CLUSTER_NAME',
  'LXD_ENDPOINTS',
  'LXD_CLIENT_CERT',
  'LXD_CLIENT_KEY',
  'LXD_SERVER_CERT',
  'LXD_SERVER_FINGERPRINT',
  'ROLLCALL_LISTEN',
  'ROLLCALL_HOSTS',
  'ROLLCALL_TLS_CERT',
  'ROLLCALL_TLS_KEY',
  'ROLLCALL_OIDC_CLIENT_SECRET',
  'ROLLCALL_DATA',
  'ROLLCALL_LOG_LEVEL',
];

/** The message for an unknown name, taken from the current version so that the test does not depend on its wording. */
function unknownNameMessage(result: ConfigResult, name: string): string {
  const problem = result.ok ? undefined : result.problems.find(({ key }) => key === name);
  if (problem === undefined) throw new Error(`${name} was not rejected`);
  return problem.what.replace(`"${name}"`, '').trim();
}

it('recognizes every released option and environment variable', () => {
  const misspelled = parse('nothing: 1\n', { LXD_ENDPOINT: 'x' });
  const messages = ['nothing', 'LXD_ENDPOINT'].map((name) => unknownNameMessage(misspelled, name));
  const names = [...VARIABLES, ...(HELP.match(/\b(?:LXD|ROLLCALL)_[A-Z_]+/g) ?? [])];
  const file = readReleased('settings.yaml').toString();
  const problems = problemsOf(parse(file, Object.fromEntries(names.map((name) => [name, 'x']))));
  expect(problems.filter((problem) => messages.some((message) => problem.includes(message)))).toEqual([]);
});
