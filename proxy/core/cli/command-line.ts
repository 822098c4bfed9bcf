import { Command, CommanderError } from 'commander';
import { isLikeKeyMaterial } from '../config/problems.ts';
import { INVOCATION } from '../util/invocation.ts';
import {
  COMMANDS,
  type CommandInfo,
  type CommandName,
  hasValue,
  type SwitchName,
  type ValueName,
} from './commands.ts';
import { ENVIRONMENT_HELP, describeOption, detailsOf, syntaxOf } from './help.ts';
import { EXIT, type Output, errorOutput } from './output.ts';

export type CommandArgs = {
  values: Partial<Record<ValueName, string>>;
  switches: ReadonlySet<SwitchName>;
  /** The positional argument, such as a file or a token. */
  operand: string | null;
};

/** Either a command to run, or output to print instead (help, version or a usage error). */
export type CommandLine =
  | { kind: 'run'; command: CommandName; given: CommandArgs }
  | { kind: 'print'; output: Output };

/** The first words of two-word commands, such as `token`. */
const GROUPS = new Set(COMMANDS.flatMap(({ name }) => (name.includes(' ') ? name.split(' ', 1) : [])));

export function parseCommandLine(typed: readonly string[], version: string): CommandLine {
  const args = withoutMisspelledValue(joinCommandName(typed));
  const output: Output = { exitCode: EXIT.ok, stdout: '', stderr: '' };
  let line: CommandLine = { kind: 'print', output };
  const program = createProgram(version).configureOutput({
    writeOut: (text) => (output.stdout += text),
    writeErr: (text) => (output.stderr += text),
    outputError: (text, write) => write(errorOutput(describeError(text, args)).stderr),
  });
  for (const info of COMMANDS)
    addCommand(program, info, (given) => (line = { kind: 'run', command: info.name, given }));
  for (const name of GROUPS) {
    if (COMMANDS.some((info) => info.name === name)) continue;
    const group = program.command(name, { hidden: true }).usage('COMMAND [OPTION...]');
    group.action(() => group.help({ error: true }));
  }
  try {
    program.parse(args, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode !== 0) output.exitCode = EXIT.wrongSettings;
  }
  return line;
}

/** Makes `token list` one argument. The commands are not nested, so that help and suggestions cover all of them. */
function joinCommandName(args: readonly string[]): string[] {
  const [first = '', second = '-', ...rest] = args;
  // Unlike its `help` command, Commander's option reports an unknown command.
  if (first === 'help')
    return second === 'help' || second.startsWith('-')
      ? ['--help']
      : [...joinCommandName(args.slice(1)), '--help'];
  return GROUPS.has(first) && !second.startsWith('-') ? [`${first} ${second}`, ...rest] : [...args];
}

/** Commander suggests no option for a misspelled one that has a value. */
function withoutMisspelledValue(args: readonly string[]): string[] {
  const options = COMMANDS.find(({ name }) => name === args[0])?.options ?? [];
  const takesValue = (arg: string | undefined): boolean =>
    options.some((name) => hasValue(name) && arg === `--${name}`);
  return args.map((arg, index) => {
    const typed = /^--([a-z-]+)=/.exec(arg)?.[1];
    const isOption = !args.slice(0, index).includes('--') && !takesValue(args[index - 1]);
    return typed !== undefined && isOption && !options.some((name) => name === typed) ? `--${typed}` : arg;
  });
}

function createProgram(version: string): Command {
  const program = new Command(INVOCATION.command);
  const prefixOf = (parent: Command): string => (parent === program ? '' : `${parent.name()} `);
  return program
    .description('Rollcall: a live dashboard for LXD and Incus clusters.')
    .usage('COMMAND [OPTION...]')
    .version(version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'show this help')
    .addHelpText('after', ENVIRONMENT_HELP)
    .configureHelp({
      // The descriptions have their own line breaks.
      helpWidth: Infinity,
      subcommandTerm: (command) => command.name(),
      visibleCommands: (parent) =>
        program.commands.filter((each) => each.summary() !== '' && each.name().startsWith(prefixOf(parent))),
    })
    .passThroughOptions()
    .enablePositionalOptions()
    .exitOverride();
}

function addCommand(program: Command, info: CommandInfo, onRun: (given: CommandArgs) => void): void {
  const command = new Command(info.name)
    .copyInheritedSettings(program)
    .summary(info.summary)
    .description(detailsOf(info, INVOCATION.command))
    .usage(syntaxOf(info))
    // Commander's own error would also show the expected argument, which can be a token.
    .allowExcessArguments();
  const values: CommandArgs['values'] = {};
  const switches = new Set<SwitchName>();
  for (const name of info.options)
    command.option(...describeOption(name), (value: string) => {
      if (!hasValue(name)) switches.add(name);
      else if (value === '') command.error(`option --${name} needs a value`);
      else values[name] = value;
    });
  command.action(() => {
    const extra = command.args[info.operand === undefined ? 0 : 1];
    if (extra !== undefined) command.error(`unexpected argument '${extra}'`);
    const [operand = null] = command.args;
    const isWaived = info.operand?.unless?.some((name) =>
      hasValue(name) ? name in values : switches.has(name),
    );
    if (info.operand?.required === true && operand === null && isWaived !== true)
      command.error(`${INVOCATION.command} ${info.name} needs a ${info.operand.name}`);
    onRun({ values, switches, operand });
  });
  program.addCommand(command);
}

/** Puts Commander's message on one line, and hides the secrets in the argument that it quotes. */
function describeError(text: string, args: readonly string[]): string {
  const safe = args.reduce((rest, arg) => rest.replace(`'${arg}'`, () => displayArgument(arg)), text);
  const message = safe
    .replace(/^error: /, '')
    .replace(/^unknown option (--[a-z-]+)=.*/s, 'option $1 takes no value')
    .trim()
    .replaceAll('\n', ' ');
  const command = COMMANDS.find(({ name }) => name === args[0]);
  return `${message}; see ${INVOCATION.command} ${command === undefined ? '--help' : `help ${command.name}`}`;
}

const MAX_ARGUMENT_LENGTH = 60;

/** Shortens an argument. Possible key material and the value of an option are hidden, to keep them out of logs. */
function displayArgument(argument: string): string {
  const shown = argument.replace(/^(--[^=]*=|-[^-]).+/s, '$1...');
  // The padding of a token looks like the start of a value.
  const isSecret = (word: string): boolean => isLikeKeyMaterial(word.replace(/\.{3}$/, ''));
  if (shown.split(' ').some(isSecret)) return '(not shown)';
  return shown.length > MAX_ARGUMENT_LENGTH ? `${shown.slice(0, MAX_ARGUMENT_LENGTH)}...` : shown;
}
