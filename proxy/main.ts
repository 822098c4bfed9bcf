/** The entry point: parses the command line and sets the exit code. Help and the version load nothing else. */

import { join } from 'node:path';
import { adaptOutput } from './core/cli/adapt-output.ts';
import { parseCommandLine } from './core/cli/command-line.ts';
import type { Output } from './core/cli/output.ts';
import { allowDistantServers } from './core/util/connection-attempts.ts';
import { escapeLines } from './core/util/escape-control-characters.ts';
import { VERSION } from './core/util/version.ts';

/**
 * Escapes control characters, because the output can contain untrusted names of clusters, files and servers.
 */
function print(output: Output): void {
  const { exitCode, stdout, stderr } = adaptOutput(output, commandLine);
  if (stdout !== '') process.stdout.write(escapeLines(stdout), reportLostResult);
  process.stderr.write(escapeLines(stderr));
  process.exitCode = exitCode;
}

/** A reader such as `head` closes the pipe on purpose. */
function reportLostResult(error?: NodeJS.ErrnoException | null): void {
  if (!error || error.code === 'EPIPE') return;
  process.stderr.write(`rollcall: the output could not be written: ${error.message}\n`);
  process.exitCode ||= 1;
}

// Without a listener, a closed pipe, a full disk or a lost SSH session would end the server, or a command in the
// middle of a change.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
allowDistantServers();
const commandLine = parseCommandLine(process.argv.slice(2), VERSION);
if (commandLine.kind === 'print') print(commandLine.output);
else {
  const { runCommand } = await import('./app/run-command.ts');
  await runCommand(commandLine, join(import.meta.dirname, '..'), print);
}
