/** `rollcall service install` and `service remove`. The systemd service runs as a dedicated user. */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import type { CommandName } from '../commands.ts';
import { EXIT, type Output, successOutput, errorOutput } from '../output.ts';
import { DATA_DIR, UNIT_MARKER, CONFIG_DIR, USER, formatUnit } from './unit.ts';

export type ServiceCommand = Extract<CommandName, `service ${string}`>;

export const isServiceCommand = (command: CommandName): command is ServiceCommand =>
  command.startsWith('service ');

const CONFIG_FILE = `${CONFIG_DIR}/rollcall.yaml`;
const UNIT_FILE = '/etc/systemd/system/rollcall.service';

/**
 * The paths of the running Node.js and Rollcall executables, and the current user ID (undefined on Windows).
 */
export type ServiceInstallation = { node: string; program: string; uid: number | undefined };

class ServiceError extends Error {}

export async function runService(command: ServiceCommand, installed: ServiceInstallation): Promise<Output> {
  try {
    const problem = checkPreconditions(command, installed, existsSync('/run/systemd/system'));
    if (problem !== null) throw new ServiceError(problem);
    if (existsSync(UNIT_FILE) && !readFileSync(UNIT_FILE, 'utf8').startsWith(UNIT_MARKER))
      throw new ServiceError(`${UNIT_FILE} was not created by this command; move or delete it first`);
    return successOutput(command === 'service install' ? await install(installed) : await remove());
  } catch (error) {
    if (!(error instanceof ServiceError)) throw error;
    return errorOutput(error.message, EXIT.failed);
  }
}

/** Returns the reason why the command cannot run here, or null if it can. */
export function checkPreconditions(
  command: ServiceCommand,
  { node, program, uid }: ServiceInstallation,
  hasSystemd: boolean,
): string | null {
  if (!hasSystemd)
    return 'systemd is not running on this machine; see docs/install.md for other ways to run Rollcall';
  if (uid !== 0) return `this command requires root; run sudo rollcall ${command}`;
  const hidden = [node, program].find((path) => /^\/(?:home|root|run\/user)\//.test(path));
  if (command === 'service remove' || hidden === undefined) return null;
  return `${hidden} is in a home directory, which the service cannot access; install it system-wide (see docs/install.md)`;
}

async function install({ node, program }: ServiceInstallation): Promise<string> {
  await run('systemd-sysusers', '--inline', `u ${USER} - "Rollcall" ${DATA_DIR}`);
  await run('install', '--directory', `--owner=${USER}`, `--group=${USER}`, '--mode=0750', CONFIG_DIR);
  writeInitialConfig();
  // The service must also own any configuration and keys that root created earlier.
  await run('chown', '--recursive', '--no-dereference', `${USER}:${USER}`, CONFIG_DIR);
  const start = { node: realpathSync(node), program };
  await run('runuser', '--user', USER, '--', start.node, program, '--version');
  writeFileSync(UNIT_FILE, formatUnit(start));
  await run('systemctl', 'daemon-reload');
  await run('systemctl', 'enable', '--quiet', 'rollcall');
  await run('systemctl', 'restart', 'rollcall');
  return [
    'Rollcall is now running as a service and will start at boot.',
    `Configuration: ${CONFIG_FILE}, data: ${DATA_DIR}.`,
    'To see its URL and logs, run: journalctl --unit rollcall',
    '',
  ].join('\n');
}

/** Records the data directory in the configuration, so that every command finds it. */
function writeInitialConfig(): void {
  try {
    // The wx flag preserves an existing file, and stops root from following a symlink created by the service
    // user.
    writeFileSync(CONFIG_FILE, `data: ${DATA_DIR}\n`, { mode: 0o640, flag: 'wx' });
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'EEXIST')) throw error;
  }
}

async function remove(): Promise<string> {
  if (!existsSync(UNIT_FILE)) throw new ServiceError('the service is not installed');
  await run('systemctl', 'disable', '--quiet', '--now', 'rollcall');
  rmSync(UNIT_FILE);
  await run('systemctl', 'daemon-reload');
  return `Removed the service. The configuration in ${CONFIG_DIR} and the data in ${DATA_DIR} were not deleted.\n`;
}

async function run(program: string, ...args: readonly string[]): Promise<void> {
  try {
    await promisify(execFile)(program, args);
  } catch (error) {
    const stderr = error instanceof Error && 'stderr' in error ? String(error.stderr).trim() : '';
    throw new ServiceError(`${program} failed: ${stderr === '' ? String(error) : stderr}`);
  }
}
