import { withInvocation } from '../domain/text/invocation.ts';
import type { CommandLine } from './command-line.ts';
import type { Output } from './output.ts';

/** The standard output of these commands is data or a script, which must not change. */
const DATA_COMMANDS: ReadonlySet<string> = new Set(['completion', 'passwd', 'token list', 'user list']);

/** Adapts the commands that `output` suggests to the way Rollcall was installed. */
export function adaptOutput(output: Output, commandLine: CommandLine, invocation: string): Output {
  const run = commandLine.kind === 'run' ? commandLine : null;
  // The maintenance commands print the server's text, which the server has already adapted.
  const isData =
    run !== null &&
    (DATA_COMMANDS.has(run.command) ||
      run.command.startsWith('maintenance ') ||
      run.given.switches.has('scriptlet'));
  const inStdout = run?.given.switches.has('json') ? JSON.stringify(invocation).slice(1, -1) : invocation;
  return {
    exitCode: output.exitCode,
    stdout: isData ? output.stdout : withInvocation(output.stdout, inStdout),
    stderr: withInvocation(output.stderr, invocation),
  };
}
