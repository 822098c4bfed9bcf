import { withInvocation } from '../domain/text/invocation.ts';
import { withManualPaths } from '../util/manual.ts';
import type { CommandLine } from './command-line.ts';
import type { Output } from './output.ts';

/** The standard output of these commands is data or a script, which must not change. */
const DATA_COMMANDS: ReadonlySet<string> = new Set(['completion', 'passwd', 'token list', 'user list']);

/** Adapts the commands and manual pages that `output` names to the way Rollcall was installed. */
export function adaptOutput(output: Output, commandLine: CommandLine, invocation: string): Output {
  const run = commandLine.kind === 'run' ? commandLine : null;
  const isData = run !== null && (DATA_COMMANDS.has(run.command) || run.given.switches.has('scriptlet'));
  const escape = run?.given.switches.has('json') ? escapeJson : String;
  // The maintenance commands print the server's text, in which the server has already adapted the commands.
  const isAdapted = run?.command.startsWith('maintenance ') === true;
  const stdout = isAdapted ? output.stdout : withInvocation(output.stdout, escape(invocation));
  return {
    exitCode: output.exitCode,
    stdout: isData ? output.stdout : withManualPaths(stdout, escape),
    stderr: withManualPaths(withInvocation(output.stderr, invocation)),
  };
}

const escapeJson = (text: string): string => JSON.stringify(text).slice(1, -1);
