import { INVOCATION } from '../util/invocation.ts';
import { COMMANDS, type CommandInfo, hasValue, type OptionName, SWITCHES, VALUES } from './commands.ts';
import { toColumns } from './history/columns.ts';

export type HelpRow = readonly [term: string, description: string];

/** `rollcall` is the program's command. The manual page writes it the same way for every installation. */
export const generalOptions = (rollcall: string): HelpRow[] => [
  ['--help', `show this help; use ${rollcall} help COMMAND for a single command`],
  ['--version', 'print the version'],
];

export const ENVIRONMENT: readonly HelpRow[] = [
  ['LXD_ENDPOINTS', 'https://HOST:PORT of the members, separated by commas'],
  ['LXD_CLIENT_CERT, LXD_CLIENT_KEY', 'paths of the client certificate and its key'],
  ['LXD_SERVER_CERT', 'path of the cluster certificate, or'],
  ['LXD_SERVER_FINGERPRINT', 'its SHA-256 fingerprint'],
  ['LXD_CLUSTER_NAME', 'cluster name (default lxd)'],
  ['ROLLCALL_LISTEN', 'host:port to listen on (default 127.0.0.1:8484)'],
  ['ROLLCALL_HOSTS', 'host names that browsers may use to reach Rollcall, separated by commas'],
  ['ROLLCALL_DATA', 'data directory (default data/)'],
  ['DATABASE_URL', 'postgres://USER@HOST/DATABASE, to store the history in PostgreSQL'],
  ['ROLLCALL_LOG_LEVEL', 'trace, debug, info, warn, error, fatal or silent (default info)'],
];

export function generalHelp(): string {
  return [
    'Rollcall: a live dashboard for LXD and Incus clusters.',
    '',
    `Usage: ${INVOCATION.command} COMMAND [OPTION...]`,
    '',
    'Commands:',
    ...inColumns(COMMANDS.map(nameAndSummary)),
    '',
    'Options:',
    ...inColumns(generalOptions(INVOCATION.command)),
    '',
    'Configuration is read from rollcall.yaml in the working directory or from the environment:',
    ...inColumns(ENVIRONMENT),
    '',
  ].join('\n');
}

export function usageOf({ name, operand }: CommandInfo, rollcall: string): string {
  const after = operand === undefined ? '' : operand.required ? ` ${operand.name}` : ` [${operand.name}]`;
  return `${rollcall} ${name} [OPTION...]${after}`;
}

export const detailsOf = ({ details }: CommandInfo, rollcall: string): string =>
  typeof details === 'string' ? details : details(rollcall);

const subcommandsOf = (group: string): CommandInfo[] =>
  COMMANDS.filter(({ name }) => name.startsWith(`${group} `));

/** Describes a word that only has subcommands, such as `user`. Returns null for an unknown one. */
export function groupHelp(group: string): string | null {
  const commands = subcommandsOf(group);
  if (commands.length === 0) return null;
  return [
    `Usage: ${INVOCATION.command} ${group} COMMAND [OPTION...]`,
    '',
    'Commands:',
    ...inColumns(commands.map(nameAndSummary)),
    '',
    `For the options of a command, run ${INVOCATION.command} help ${group} COMMAND.`,
    '',
  ].join('\n');
}

export function commandHelp(command: CommandInfo): string {
  const { name, options } = command;
  const more = subcommandsOf(name);
  return [
    `Usage: ${usageOf(command, INVOCATION.command)}`,
    '',
    detailsOf(command, INVOCATION.command),
    '',
    ...(more.length === 0 ? [] : ['Commands:', ...inColumns(more.map(nameAndSummary)), '']),
    'Options:',
    ...inColumns([...options.map(describeOption), ['--help', 'show this help']]),
    '',
  ].join('\n');
}

function nameAndSummary({ name, summary }: CommandInfo): HelpRow {
  return [name, summary];
}

export function describeOption(name: OptionName): HelpRow {
  if (!hasValue(name)) return [`--${name}`, SWITCHES[name].help];
  return [`--${name} ${VALUES[name].placeholder}`, VALUES[name].help];
}

const inColumns = (rows: readonly HelpRow[]): string[] => toColumns(rows, 'words').map((line) => `  ${line}`);
