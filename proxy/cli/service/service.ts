/** `rollcall service install` and `service remove`. The systemd service runs as a dedicated user. */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import type { CommandName } from '../commands.ts';
import { EXIT, type Output, done, refused } from '../output.ts';
import { DATA_DIR, MARK, SETTINGS_DIR, USER, unitOf } from './unit.ts';

export type ServiceCommand = Extract<CommandName, `service ${string}`>;

export const isOfService = (command: CommandName): command is ServiceCommand =>
  command.startsWith('service ');

const SETTINGS = `${SETTINGS_DIR}/rollcall.yaml`;
const UNIT = '/etc/systemd/system/rollcall.service';

/** The paths of the running Node and Rollcall, and the caller's user ID (undefined on Windows). */
export type Installed = { node: string; program: string; uid: number | undefined };

class Refusal extends Error {}

export async function runService(command: ServiceCommand, installed: Installed): Promise<Output> {
  try {
    const why = whyNot(command, installed, existsSync('/run/systemd/system'));
    if (why !== null) throw new Refusal(why);
    if (existsSync(UNIT) && !readFileSync(UNIT, 'utf8').startsWith(MARK))
      throw new Refusal(`${UNIT} was not created by this command; move or delete it first`);
    return done(command === 'service install' ? await install(installed) : await remove());
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return refused(error.message, EXIT.failed);
  }
}

/** Returns the reason why the command cannot run here, or null if it can. */
export function whyNot(
  command: ServiceCommand,
  { node, program, uid }: Installed,
  hasSystemd: boolean,
): string | null {
  if (!hasSystemd)
    return 'systemd is not running on this machine; see docs/install.md for other ways to run Rollcall';
  if (uid !== 0) return `this command requires root; run sudo rollcall ${command}`;
  const hidden = [node, program].find((path) => /^\/(?:home|root|run\/user)\//.test(path));
  if (command === 'service remove' || hidden === undefined) return null;
  return `${hidden} is in a home directory, which the service cannot access; install it system-wide (see docs/install.md)`;
}

async function install({ node, program }: Installed): Promise<string> {
  await run('systemd-sysusers', '--inline', `u ${USER} - "Rollcall" ${DATA_DIR}`);
  await run('install', '--directory', `--owner=${USER}`, `--group=${USER}`, '--mode=0750', SETTINGS_DIR);
  writeFirstSettings();
  // The service must also own any configuration and keys that root created earlier.
  await run('chown', '--recursive', '--no-dereference', `${USER}:${USER}`, SETTINGS_DIR);
  const start = { node: realpathSync(node), program };
  await run('runuser', '--user', USER, '--', start.node, program, '--version');
  writeFileSync(UNIT, unitOf(start));
  await run('systemctl', 'daemon-reload');
  await run('systemctl', 'enable', '--quiet', 'rollcall');
  await run('systemctl', 'restart', 'rollcall');
  return [
    'Rollcall is now running as a service and will start at boot.',
    `Configuration: ${SETTINGS}, data: ${DATA_DIR}.`,
    'To see its URL and logs, run: journalctl --unit rollcall',
    '',
  ].join('\n');
}

/** Records the data directory in the configuration, so that every command finds it. */
function writeFirstSettings(): void {
  try {
    // The wx flag preserves an existing file, and stops root from following a symlink created by the service
    // user.
    writeFileSync(SETTINGS, `data: ${DATA_DIR}\n`, { mode: 0o640, flag: 'wx' });
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'EEXIST')) throw error;
  }
}

async function remove(): Promise<string> {
  if (!existsSync(UNIT)) throw new Refusal('the service is not installed');
  await run('systemctl', 'disable', '--quiet', '--now', 'rollcall');
  rmSync(UNIT);
  await run('systemctl', 'daemon-reload');
  return `Removed the service. The configuration in ${SETTINGS_DIR} and the data in ${DATA_DIR} were not deleted.\n`;
}

async function run(program: string, ...args: readonly string[]): Promise<void> {
  try {
    await promisify(execFile)(program, args);
  } catch (error) {
    const said = error instanceof Error && 'stderr' in error ? String(error.stderr).trim() : '';
    throw new Refusal(`${program} failed: ${said === '' ? String(error) : said}`);
  }
}
