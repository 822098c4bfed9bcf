/** The `rollcall service` commands. The systemd service runs as a dedicated user. */

import { existsSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import type { CommandName } from '#core/cli/commands.ts';
import { EXIT, type Output, successOutput, errorOutput } from '#core/cli/output.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { EXAMPLE_CONFIG } from './example-config.ts';
import { type Installation, adminCommand } from './installation.ts';
import { describeService } from './report.ts';
import { ServiceError, run } from './run-program.ts';
import { waitForService } from './status.ts';
import {
  CONFIG_DIR,
  CONFIG_FILE,
  DATA_DIR,
  SYSUSERS_ENTRY,
  UNIT_FILE,
  UNIT_MARKER,
  USER,
  formatUnit,
} from './unit.ts';

export type ServiceCommand = Extract<CommandName, `service ${string}`>;

export async function runService(command: ServiceCommand, installed: Installation): Promise<Output> {
  try {
    const problem = checkPreconditions(command, installed, existsSync('/run/systemd/system'));
    if (problem !== null) throw new ServiceError(problem);
    if (command === 'service status') return await status('');
    if (existsSync(UNIT_FILE) && !readFileSync(UNIT_FILE, 'utf8').startsWith(UNIT_MARKER))
      throw new ServiceError(`${UNIT_FILE} was not created by this command; move or delete it first`);
    if (command === 'service remove') return successOutput(await remove());
    await install(installed);
    return await status(`It will start at boot. Configuration: ${CONFIG_FILE}, data: ${DATA_DIR}.\n`);
  } catch (error) {
    if (!(error instanceof ServiceError)) throw error;
    return errorOutput(error.message, EXIT.failed);
  }
}

/** Returns the reason why the command cannot run here, or null if it can. */
export function checkPreconditions(
  command: ServiceCommand,
  { kind, node, program, uid }: Installation,
  hasSystemd: boolean,
): string | null {
  if (!hasSystemd)
    return 'systemd is not running on this machine; see docs/install.md for other ways to run Rollcall';
  const sudo = INVOCATION.command.startsWith('sudo ') ? '' : 'sudo ';
  if (uid !== 0) return `this command requires root; run ${sudo}${INVOCATION.command} ${command}`;
  if (command === 'service remove' && kind === 'deb')
    return 'the service belongs to the Debian package; run sudo apt remove rollcall, or sudo systemctl disable --now rollcall';
  const hidden = [node, program].find((path) => /^\/(?:home|root|run\/user)\//.test(path));
  if (command !== 'service install' || hidden === undefined) return null;
  return `${hidden} is in a home directory, which the service cannot access; install it system-wide (see docs/install.md)`;
}

async function status(details: string): Promise<Output> {
  const service = await waitForService();
  if (service.ok) return successOutput((await describeService(service.value)) + details);
  const { reason, log } = service.error;
  const { stderr, ...output } = errorOutput(`${reason}; see journalctl --unit rollcall`, EXIT.failed);
  return { ...output, stderr: stderr + log.replaceAll(/^(?=.)/gm, '  ') };
}

async function install(installation: Installation): Promise<void> {
  const { kind, node, program } = installation;
  await run('systemd-sysusers', '--inline', SYSUSERS_ENTRY);
  await run('install', '--directory', `--owner=${USER}`, `--group=${USER}`, '--mode=0750', CONFIG_DIR);
  writeInitialConfig();
  // The service must also own any configuration and keys that root created earlier.
  await run('chown', '--recursive', '--no-dereference', `${USER}:${USER}`, CONFIG_DIR);
  const start = { node: realpathSync(node), program, command: adminCommand(installation) };
  await run('runuser', '--user', USER, '--', start.node, program, '--version');
  // The Debian package contains the unit.
  if (kind !== 'deb') writeFileSync(UNIT_FILE, `${UNIT_MARKER}\n${formatUnit(start)}`);
  await run('systemctl', 'daemon-reload');
  await run('systemctl', 'enable', '--quiet', 'rollcall');
  await run('systemctl', 'restart', 'rollcall');
}

/** Records the data directory in the configuration, so that every command finds it. */
function writeInitialConfig(): void {
  try {
    // The wx flag preserves an existing file, and stops root from following a symlink created by the service
    // user.
    writeFileSync(CONFIG_FILE, EXAMPLE_CONFIG, { mode: 0o640, flag: 'wx' });
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'EEXIST')) throw error;
  }
}

async function remove(): Promise<string> {
  if (!existsSync(UNIT_FILE)) throw new ServiceError('the service is not installed');
  await run('systemctl', 'disable', '--quiet', '--now', 'rollcall');
  rmSync(UNIT_FILE);
  await run('systemctl', 'daemon-reload');
  return `Removed the service. The configuration in ${CONFIG_DIR} and the data in ${DATA_DIR} were not deleted.\nEnrolled clusters still trust Rollcall. To revoke its access, run ${INVOCATION.command} unenroll --config ${CONFIG_FILE}\n`;
}
