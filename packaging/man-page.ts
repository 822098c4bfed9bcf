/** Generates rollcall(1) from the command definitions. */

import { COMMANDS, type CommandInfo } from '../proxy/core/cli/commands.ts';
import { ENVIRONMENT, type HelpRow, describeOption, detailsOf, syntaxOf } from '../proxy/core/cli/help.ts';

const GENERAL_OPTIONS: readonly HelpRow[] = [
  ['--help', 'show this help; use rollcall help COMMAND for a single command'],
  ['--version', 'print the version'],
];

const FILES: readonly HelpRow[] = [
  ['/etc/rollcall/rollcall.yaml', 'configuration of the service'],
  ['/etc/default/rollcall', 'environment variables of the service'],
  ['/var/lib/rollcall', 'history of the service'],
];

/** roff would typeset hyphens and quotes, and read a line that starts with a period as a request. */
const escapeRoff = (text: string): string =>
  text.replaceAll('\\', '\\e').replaceAll('-', '\\-').replaceAll("'", '\\(aq').replaceAll(/^\./gm, '\\&.');

const formatRows = (rows: readonly HelpRow[]): string[] =>
  rows.flatMap(([term, text]) => ['.TP', `\\fB${escapeRoff(term)}\\fR`, escapeRoff(text)]);

const formatCommand = (command: CommandInfo): string[] => [
  `.SS ${escapeRoff(`rollcall ${command.name} ${syntaxOf(command)}`)}`,
  escapeRoff(detailsOf(command, 'rollcall')),
  ...formatRows(command.options.map(describeOption)),
];

export function formatManPage(release: string, date: Date): string {
  return [
    `.TH ROLLCALL 1 ${date.toISOString().slice(0, 10)} "Rollcall ${release}"`,
    // Hyphenation and justification would break up options and paths.
    '.nh',
    '.ad l',
    '.SH NAME',
    'rollcall \\- web dashboard for LXD and Incus clusters',
    '.SH SYNOPSIS',
    '\\fBrollcall\\fR COMMAND [OPTION...]',
    '.SH OPTIONS',
    ...formatRows(GENERAL_OPTIONS),
    '.SH COMMANDS',
    ...COMMANDS.flatMap(formatCommand),
    '.SH ENVIRONMENT',
    ...formatRows(ENVIRONMENT),
    '.SH FILES',
    ...formatRows(FILES),
    '.SH SEE ALSO',
    'The dashboard serves the manual at /docs. The Debian package also installs it in /usr/share/doc/rollcall.',
    '',
  ].join('\n');
}
