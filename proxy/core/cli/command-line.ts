import { parseArgs } from 'node:util';
import { isLikeKeyMaterial } from '../config/problems.ts';
import { suggest } from '../domain/text/suggest.ts';
import { INVOCATION } from '../util/invocation.ts';
import {
  COMMANDS,
  type CommandInfo,
  type CommandName,
  hasValue,
  type SwitchName,
  VALUES,
  type ValueName,
} from './commands.ts';
import { commandHelp, generalHelp, groupHelp } from './help.ts';
import { EXIT, type Output, successOutput, errorOutput } from './output.ts';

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

const isHelpOption = (arg: string): boolean => arg === '--help' || arg === '-h';

export function parseCommandLine(args: readonly string[], version: string): CommandLine {
  const [first, ...rest] = args;
  if (first === undefined) return print({ exitCode: EXIT.wrongSettings, stdout: '', stderr: generalHelp() });
  if (isHelpOption(first)) return printSuccess(generalHelp());
  if (first === '--version' || first === '-V') return printSuccess(`${version}\n`);
  if (first === 'help') return help(rest);
  const { command, words } = findCommand(args);
  if (command !== undefined) return parseOptions(command, args.slice(words));
  return rest.some(isHelpOption) ? help(args) : unknownCommand(args);
}

/**
 * Finds the command at the start of the arguments. `words` is the length of its name: 2 for a subcommand such
 * as `token list`.
 */
function findCommand(args: readonly string[]): { command?: (typeof COMMANDS)[number]; words: number } {
  const words = nameIn(args).split(' ').length;
  const command = COMMANDS.find(({ name }) => name === nameIn(args));
  return command === undefined ? { words } : { command, words };
}

function nameIn([first = '', second]: readonly string[]): string {
  const hasMore = COMMANDS.some(({ name }) => name.startsWith(`${first} `));
  return hasMore && second !== undefined && !second.startsWith('-') ? `${first} ${second}` : first;
}

function parseOptions(command: (typeof COMMANDS)[number], args: string[]): CommandLine {
  const info: CommandInfo = command;
  const types = info.options.map((name) => [name, { type: hasValue(name) ? 'string' : 'boolean' }] as const);
  const options = { ...Object.fromEntries(types), help: { type: 'boolean', short: 'h' } } as const;
  const { tokens } = parseArgs({ args, options, strict: false, allowPositionals: true, tokens: true });
  const values: CommandArgs['values'] = {};
  const switches = new Set<SwitchName>();
  let operand: string | null = null;
  for (const token of tokens) {
    if (token.kind === 'positional') {
      if (info.operand === undefined || operand !== null)
        return usageError(`unexpected argument ${displayArgument(token.value)}`, info);
      operand = token.value;
    }
    if (token.kind !== 'option') continue;
    if (token.name === 'help' || token.name === 'h') return printSuccess(commandHelp(info));
    const known = info.options.find((name) => name === token.name);
    if (known === undefined) return unknownOption(token.rawName, info);
    if (!hasValue(known)) {
      if (token.value !== undefined) return usageError(`${token.rawName} does not take a value`, info);
      switches.add(known);
    } else if (token.value === undefined || token.value === '') {
      return usageError(`${token.rawName} needs a ${VALUES[known].placeholder}`, info);
    } else {
      values[known] = token.value;
    }
  }
  const isOptional =
    info.operand?.unless?.some((name) => (hasValue(name) ? name in values : switches.has(name))) === true;
  if (info.operand?.required === true && operand === null && !isOptional)
    return usageError(`${INVOCATION.command} ${info.name} needs a ${info.operand.name}`, info);
  return { kind: 'run', command: command.name, given: { values, switches, operand } };
}

function help(names: readonly string[]): CommandLine {
  if (names.every((name) => name === 'help' || isHelpOption(name))) return printSuccess(generalHelp());
  const { command } = findCommand(names);
  const text = command === undefined ? groupHelp(nameIn(names)) : commandHelp(command);
  return text === null ? unknownCommand(names) : printSuccess(text);
}

function unknownCommand(args: readonly string[]): CommandLine {
  const typedName = nameIn(args);
  const names: string[] = COMMANDS.map(({ name }) => name);
  const suggestion = suggest(typedName, names);
  const alike = names.filter((name) => name.startsWith(`${args[0]} `));
  const near = alike.length > 0 ? alike : names.filter((name) => !name.includes(' '));
  const hint =
    suggestion === undefined
      ? `use ${oneOf(near)}, or see ${INVOCATION.command} --help`
      : `did you mean ${suggestion}?`;
  return fail(`unknown command ${displayArgument(typedName)}; ${hint}`);
}

function oneOf(names: readonly string[]): string {
  return `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`;
}

function unknownOption(rawName: string, command: CommandInfo): CommandLine {
  const suggestion = suggest(rawName.replace(/^-+/, ''), command.options);
  if (suggestion === undefined) return usageError(`unknown option ${displayArgument(rawName)}`, command);
  return fail(`unknown option ${displayArgument(rawName)}; did you mean --${suggestion}?`);
}

function usageError(what: string, { name }: CommandInfo): CommandLine {
  return fail(`${what}; see ${INVOCATION.command} help ${name}`);
}

function fail(line: string): CommandLine {
  return print(errorOutput(line));
}

function printSuccess(stdout: string): CommandLine {
  return print(successOutput(stdout));
}

function print(output: Output): CommandLine {
  return { kind: 'print', output };
}

const MAX_ARGUMENT_LENGTH = 60;

/** Shortens an argument for an error message. Possible key material is hidden, to keep it out of logs. */
function displayArgument(argument: string): string {
  if (isLikeKeyMaterial(argument)) return '(not shown)';
  return argument.length > MAX_ARGUMENT_LENGTH ? `${argument.slice(0, MAX_ARGUMENT_LENGTH)}...` : argument;
}
