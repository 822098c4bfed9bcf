import { withManualPaths } from '../util/manual.ts';
import type { CommandLine } from './command-line.ts';
import type { Output } from './output.ts';

/** The standard output of these commands is data or a script, which must not change. */
const DATA_COMMANDS: ReadonlySet<string> = new Set(['completion', 'passwd', 'token list', 'user list']);

/** Adapts the manual pages that `output` names to the way Rollcall was installed. */
export function adaptOutput(output: Output, commandLine: CommandLine): Output {
  const run = commandLine.kind === 'run' ? commandLine : null;
  const isData = run !== null && (DATA_COMMANDS.has(run.command) || run.given.switches.has('scriptlet'));
  const escape = run?.given.switches.has('json') ? escapeJson : String;
  return {
    exitCode: output.exitCode,
    stdout: isData ? output.stdout : withManualPaths(output.stdout, escape),
    stderr: withManualPaths(output.stderr),
  };
}

const escapeJson = (text: string): string => JSON.stringify(text).slice(1, -1);
