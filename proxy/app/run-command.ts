/** Finds the configuration, and loads only the code that the command needs. */

import { resolve } from 'node:path';
import type { CommandLine } from '../core/cli/command-line.ts';
import { healthCommand } from '../core/cli/health.ts';
import { EXIT, type Output, errorOutput } from '../core/cli/output.ts';
import { cacheUntilFilesChange } from '../core/config/file-cache.ts';
import { systemFiles } from '../core/config/files.ts';
import { type ConfigResult, DEFAULT_FILE, parseConfig } from '../core/config/parse-config.ts';
import { escapeLines } from '../core/util/escape-control-characters.ts';
import { enterServiceContext } from '../features/setup/service/context.ts';
import { readInstallation } from '../features/setup/service/installation.ts';

export async function runCommand(
  { command, given: typed }: Extract<CommandLine, { kind: 'run' }>,
  root: string,
  print: (output: Output) => void,
): Promise<void> {
  const [{ pid }, cwd] = [process, process.cwd()];
  const installation = readInstallation(root);
  const context = enterServiceContext({ command, given: typed, env: process.env, cwd }, installation);
  if (!context.ok) {
    print(errorOutput(context.error, EXIT.failed));
    return;
  }
  const { given, configCwd, env, warning } = context.value;
  process.stderr.write(escapeLines(warning));
  const readSettings = (files = systemFiles): ConfigResult =>
    parseConfig({
      env,
      flags: { config: given.values.config, insecureListen: given.switches.has('insecure-listen') },
      cwd: configCwd,
      files,
      nowMs: Date.now(),
    });
  if (command === 'start') {
    const { start } = await import('./start.ts');
    const configFile = resolve(cwd, given.values.config ?? DEFAULT_FILE);
    await start({ readSettings: cacheUntilFilesChange(readSettings), configFile, root, print });
    return;
  }
  // A container runs this every 30 s.
  if (command === 'health') {
    print(await healthCommand(readSettings()));
    return;
  }
  const { HANDLERS } = await import('./all-commands.ts');
  print(
    await HANDLERS[command]({
      given,
      env,
      cwd,
      configCwd,
      pid,
      installation,
      streams: process,
      readSettings,
      onExit: (cleanUp) => void process.once('exit', cleanUp),
    }),
  );
  // Flush the output and exit, because a hung DNS lookup or disk would keep the process alive.
  if (command === 'doctor') process.stdout.write('', () => process.exit());
}
