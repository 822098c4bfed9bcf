import { type CommandInfo, hasValue, type OptionName, SWITCHES, VALUES } from './commands.ts';
import { toColumns } from './history/columns.ts';

export type HelpRow = readonly [term: string, description: string];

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

export const ENVIRONMENT_HELP = [
  '\nConfiguration is read from rollcall.yaml in the working directory or from the environment:',
  ...toColumns(ENVIRONMENT, 'words'),
].join('\n  ');

export function syntaxOf({ operand }: CommandInfo): string {
  if (operand === undefined) return '[OPTION...]';
  return operand.required ? `[OPTION...] ${operand.name}` : `[OPTION...] [${operand.name}]`;
}

/** `rollcall` is the program's command. The manual page writes it the same way for every installation. */
export const detailsOf = ({ details }: CommandInfo, rollcall: string): string =>
  typeof details === 'string' ? details : details(rollcall);

export function describeOption(name: OptionName): HelpRow {
  if (!hasValue(name)) return [`--${name}`, SWITCHES[name].help];
  return [`--${name} <${VALUES[name].placeholder}>`, VALUES[name].help];
}
