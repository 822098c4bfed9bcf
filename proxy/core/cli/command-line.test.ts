import { expect, test } from 'vitest';
import { type CommandArgs, parseCommandLine } from './command-line.ts';
import { COMMANDS } from './commands.ts';

type Expected = Partial<Omit<CommandArgs, 'switches'> & { switches: string[] }>;

test.each([
  [['start'], 'start', {}],
  [['start', '--insecure-listen'], 'start', { switches: ['insecure-listen'] }],
  [['start', '--config', 'a.yaml'], 'start', { values: { config: 'a.yaml' } }],
  [['check', '--config=a.yaml'], 'check', { values: { config: 'a.yaml' } }],
  [['enroll', '--name', 'prod', 'abc='], 'enroll', { values: { name: 'prod' }, operand: 'abc=' }],
  [['unenroll', '--no-revoke'], 'unenroll', { switches: ['no-revoke'] }],
  [['enroll', '-'], 'enroll', { operand: '-' }],
  [['history', '--size', '--json'], 'history', { switches: ['size', 'json'] }],
  [['history', 'export'], 'history export', {}],
  [
    ['history', 'export', '--cluster', 'prod', 'a.ndjson', '--force'],
    'history export',
    { values: { cluster: 'prod' }, switches: ['force'], operand: 'a.ndjson' },
  ],
  [['history', 'import', '--', '--odd'], 'history import', { operand: '--odd' }],
])('%j runs %s', (args, command, { values = {}, switches = [], operand = null }: Expected) => {
  const given = { values, switches: new Set(switches), operand };
  expect(parseCommandLine(args, '1.2.3')).toEqual({ kind: 'run', command, given });
});

test.each([
  [['strat'], 'unknown command strat (Did you mean start?); see rollcall --help'],
  [['evacuate', '--help'], 'unknown command evacuate; see rollcall --help'],
  [['help', 'chekc'], 'unknown command chekc (Did you mean check?); see rollcall --help'],
  [['enroll', `--${'eyJj'.repeat(30)}==`], 'unknown option (not shown); see rollcall help enroll'],
  [['histroy', 'export'], 'unknown command histroy (Did you mean history?); see rollcall --help'],
  [['history', 'exprt'], 'unknown command history exprt (Did you mean history export?); see rollcall --help'],
  [['history', 'import'], 'rollcall history import needs a FILE; see rollcall help history import'],
  [['enroll'], 'rollcall enroll needs a TOKEN; see rollcall help enroll'],
  [['history', 'backup', 'a', 'b'], 'unexpected argument b; see rollcall help history backup'],
  [['history', 'check', '--fix'], 'unknown option --fix; see rollcall help history check'],
  [
    ['start', '--confg', 'a.yaml'],
    'unknown option --confg (Did you mean --config?); see rollcall help start',
  ],
  [['start', '-x'], 'unknown option -x; see rollcall help start'],
  [['start', '--config'], "option '--config <FILE>' argument missing; see rollcall help start"],
  [['start', '--config='], 'option --config needs a value; see rollcall help start'],
  [['start', '--insecure-listen=no'], 'option --insecure-listen takes no value; see rollcall help start'],
  [
    ['start', '--confg=a-long-secret'],
    'unknown option --confg (Did you mean --config?); see rollcall help start',
  ],
  [['check', 'rollcall.yaml'], 'unexpected argument rollcall.yaml; see rollcall help check'],
])('%j is refused in one line with a hint', (args, line) => {
  expect(parseCommandLine(args, '1.2.3')).toEqual({
    kind: 'print',
    output: { exitCode: 2, stdout: '', stderr: `rollcall: ${line}\n` },
  });
});

const KEY = 'SECRET'.repeat(10);

test.each([
  [[KEY]],
  [['token', KEY]],
  [['start', KEY]],
  [['start', '--token=SECRET']],
  [['start', '-pSECRET']],
  [['enroll', 'SECRET', 'extra']],
  [['enroll', `-----BEGIN PRIVATE KEY-----\n${KEY}`]],
])('the error for %j hides the secret', (args) => {
  expect(parseCommandLine(args, '1.2.3')).toMatchObject({
    output: { exitCode: 2, stderr: expect.not.stringContaining('SECRET') },
  });
});

test.each([[['service']]])('%j prints the usage as an error', (args) => {
  expect(parseCommandLine(args, '1.2.3')).toMatchObject({
    output: { exitCode: 2, stdout: '', stderr: expect.stringMatching(/^Usage: rollcall /) },
  });
});

test('a very long argument is truncated in the message', () => {
  const parsed = parseCommandLine(['x'.repeat(10_000)], '1.2.3');
  expect(parsed.kind === 'print' && parsed.output.stderr.length).toBeLessThan(200);
});

test('--version prints the version alone', () => {
  expect(parseCommandLine(['--version'], '1.2.3')).toEqual({
    kind: 'print',
    output: { exitCode: 0, stdout: '1.2.3\n', stderr: '' },
  });
});

test.each([[['--help']], [['-h']], [['help']], [['help', 'help']], [['help', '-h']]])(
  '%j lists every command',
  (args) => {
    const parsed = parseCommandLine(args, '1.2.3');
    const output = parsed.kind === 'print' ? parsed.output : undefined;
    expect(output?.exitCode).toBe(0);
    for (const { name, summary } of COMMANDS)
      expect(output?.stdout).toMatch(new RegExp(`^ +${name} +${summary}$`, 'm'));
  },
);

test.each([[['help', 'start']], [['start', '--help']], [['start', '--insecure-listen', '-h']]])(
  '%j explains the command',
  (args) => {
    const parsed = parseCommandLine(args, '1.2.3');
    const output = parsed.kind === 'print' ? parsed.output : undefined;
    expect(output?.exitCode).toBe(0);
    expect(output?.stdout).toMatch(/^Usage: rollcall start[^]*--insecure-listen/);
  },
);

test.each([[['help', 'history']], [['history', '--help']]])('%j lists the history subcommands', (args) => {
  const parsed = parseCommandLine(args, '1.2.3');
  const stdout = parsed.kind === 'print' ? parsed.output.stdout : '';
  expect(stdout).toMatch(/^Usage: rollcall history \[OPTION\.\.\.\]\n/);
  for (const name of ['export', 'import', 'backup', 'check'])
    expect(stdout).toMatch(new RegExp(`^ +history ${name} +\\w`, 'm'));
});

test('the usage line shows whether FILE is optional or required', () => {
  const helpOf = (name: string): string => {
    const parsed = parseCommandLine(['help', 'history', name], '1.2.3');
    return parsed.kind === 'print' ? parsed.output.stdout : '';
  };
  expect(helpOf('export')).toMatch(/^Usage: rollcall history export \[OPTION\.\.\.\] \[FILE\]\n/);
  expect(helpOf('import')).toMatch(/^Usage: rollcall history import \[OPTION\.\.\.\] FILE\n/);
});

test('prints the help to stderr and exits with 2 without a command', () => {
  const parsed = parseCommandLine([], '1.2.3');
  expect(parsed).toMatchObject({ kind: 'print', output: { exitCode: 2, stdout: '' } });
  expect(parsed.kind === 'print' && parsed.output.stderr).toContain('Usage: rollcall COMMAND');
});

test.each([...new Set(COMMANDS.flatMap(({ name }) => [name, name.replace(/ .*/, '')]))])(
  'has help for %s',
  (name) => {
    const words = name.split(' ');
    const output = { exitCode: 0, stdout: expect.stringContaining(`Usage: rollcall ${name} `) };
    for (const args of [
      ['help', ...words],
      [...words, '--help'],
    ])
      expect(parseCommandLine(args, '1.2.3')).toMatchObject({ output });
  },
);

test('keeps an argument that only looks like an option with a value', () => {
  expect(parseCommandLine(['history', 'import', '--config', '--x=y', '--', '--a=b'], '1')).toMatchObject({
    given: { values: { config: '--x=y' }, operand: '--a=b' },
  });
});
