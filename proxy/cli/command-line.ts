import { isLikeKeyMaterial } from '../config/problems.ts';
import { parseArgs } from 'node:util';
import { suggest } from '../domain/suggest.ts';
import {
  COMMANDS,
  type CommandInfo,
  type CommandName,
  hasValue,
  type SwitchName,
  VALUES,
  type ValueName,
} from './commands.ts';
import { commandHelp, generalHelp } from './help.ts';
import { EXIT, type Output, done, refused } from './output.ts';

export type Given = {
  values: Partial<Record<ValueName, string>>;
  switches: ReadonlySet<SwitchName>;
  /** The positional argument, such as a file or a token. */
  operand: string | null;
};

/** Either a command to run, or output to print instead (help, version or a usage error). */
export type CommandLine =
  | { kind: 'run'; command: CommandName; given: Given }
  | { kind: 'print'; output: Output };

export function parseCommandLine(args: readonly string[], version: string): CommandLine {
  const [first, ...rest] = args;
  if (first === undefined) return print({ exitCode: EXIT.wrongSettings, stdout: '', stderr: generalHelp() });
  if (first === '--help' || first === '-h') return say(generalHelp());
  if (first === '--version' || first === '-V') return say(`${version}\n`);
  if (first === 'help') return help(rest);
  const { command, words } = findCommand(args);
  return command === undefined ? refuseCommand(args) : parseOptions(command, args.slice(words));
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
  const values: Given['values'] = {};
  const switches = new Set<SwitchName>();
  let operand: string | null = null;
  for (const token of tokens) {
    if (token.kind === 'positional') {
      if (info.operand === undefined || operand !== null)
        return refuse(`unexpected argument ${shown(token.value)}`, info);
      operand = token.value;
    }
    if (token.kind !== 'option') continue;
    if (token.name === 'help' || token.name === 'h') return say(commandHelp(info));
    const known = info.options.find((name) => name === token.name);
    if (known === undefined) return refuseOption(token.rawName, info);
    if (!hasValue(known)) {
      if (token.value !== undefined) return refuse(`${token.rawName} does not take a value`, info);
      switches.add(known);
    } else if (token.value === undefined || token.value === '') {
      return refuse(`${token.rawName} needs a ${VALUES[known].placeholder}`, info);
    } else {
      values[known] = token.value;
    }
  }
  const goesWithout = info.operand?.unless?.some((name) => name in values) === true;
  if (info.operand?.required === true && operand === null && !goesWithout)
    return refuse(`rollcall ${info.name} needs a ${info.operand.name}`, info);
  return { kind: 'run', command: command.name, given: { values, switches, operand } };
}

function help(names: readonly string[]): CommandLine {
  if (names.length === 0) return say(generalHelp());
  const { command } = findCommand(names);
  return command === undefined ? refuseCommand(names) : say(commandHelp(command));
}

function refuseCommand(args: readonly string[]): CommandLine {
  const written = nameIn(args);
  const names: string[] = COMMANDS.map(({ name }) => name);
  const meant = suggest(written, names);
  const alike = names.filter((name) => name.startsWith(`${args[0]} `));
  const near = alike.length > 0 ? alike : names.filter((name) => !name.includes(' '));
  const hint = meant === undefined ? `use ${oneOf(near)}, or see rollcall --help` : `did you mean ${meant}?`;
  return fail(`unknown command ${shown(written)}; ${hint}`);
}

function oneOf(names: readonly string[]): string {
  return `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`;
}

function refuseOption(rawName: string, command: CommandInfo): CommandLine {
  const meant = suggest(rawName.replace(/^-+/, ''), command.options);
  if (meant === undefined) return refuse(`unknown option ${shown(rawName)}`, command);
  return fail(`unknown option ${shown(rawName)}; did you mean --${meant}?`);
}

function refuse(what: string, { name }: CommandInfo): CommandLine {
  return fail(`${what}; see rollcall help ${name}`);
}

function fail(line: string): CommandLine {
  return print(refused(line));
}

function say(stdout: string): CommandLine {
  return print(done(stdout));
}

function print(output: Output): CommandLine {
  return { kind: 'print', output };
}

const LONGEST_SHOWN = 60;

/** Shortens an argument for an error message. Possible key material is hidden, to keep it out of logs. */
function shown(argument: string): string {
  if (isLikeKeyMaterial(argument)) return '(not shown)';
  return argument.length > LONGEST_SHOWN ? `${argument.slice(0, LONGEST_SHOWN)}...` : argument;
}
