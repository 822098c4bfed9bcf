/** Lets commands manage the service without options, and without leaving files that it cannot use. */

import { execFileSync } from 'node:child_process';
import { constants, accessSync, existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { CommandArgs } from '#core/cli/command-line.ts';
import { COMMANDS, type CommandInfo, type CommandName } from '#core/cli/commands.ts';
import { type Environment, clusterVariablesIn, read } from '#core/config/environment.ts';
import { DEFAULT_FILE } from '#core/config/parse-config.ts';
import { err, ok, type Result } from '#core/util/result.ts';
import { adoptEnvironment, readServiceEnvironment } from './environment.ts';
import { type Installation, providesService } from './installation.ts';
import { CONFIG_DIR, CONFIG_FILE, DATA_DIR, USER, restartNotice } from './unit.ts';

export type CommandRequest = { command: CommandName; given: CommandArgs; env: Environment; cwd: string };

/** The arguments to run the command with, and the directory that the configuration's defaults refer to. */
export type CommandContext = {
  given: CommandArgs;
  configCwd: string;
  env: Environment;
  /** Text for standard error, or an empty string. */
  warning: string;
};

/** Selects the service's configuration and environment if the command is meant for it, and switches root to the service user. */
export function enterServiceContext(
  request: CommandRequest,
  installation: Installation,
): Result<CommandContext, string> {
  const { command, given, cwd } = request;
  if (!targetsService(request, existsSync) || !providesService(installation))
    return ok({ given, configCwd: cwd, env: request.env, warning: '' });
  if (!canEnter(CONFIG_DIR))
    return err(
      `${CONFIG_FILE} belongs to the service and is not readable by this user; run the command with sudo, or pass --config FILE`,
    );
  const { configured, pending, referenced } = readServiceEnvironment();
  const env = adoptEnvironment(configured, process, referenced);
  if (installation.uid === 0 && !needsRoot(command, given)) becomeServiceUser();
  return ok({
    given: { ...given, values: { ...given.values, config: CONFIG_FILE } },
    configCwd: CONFIG_DIR,
    env,
    warning: restartNotice(pending),
  });
}

/** False if the options, the environment or the working directory describe another Rollcall. */
export function targetsService(
  { command, given, env, cwd }: CommandRequest,
  exists: (path: string) => boolean,
): boolean {
  if (command === 'start' || !infoOf(command).options.includes('config')) return false;
  if (
    infoOf(command).options.includes('url') &&
    (given.values.url ?? read(env, 'ROLLCALL_URL')) !== undefined
  )
    return false;
  if (given.values.config !== undefined) return resolve(cwd, given.values.config) === CONFIG_FILE;
  if (cwd === CONFIG_DIR) return true;
  if (clusterVariablesIn(env).length > 0 || read(env, 'ROLLCALL_DATA') !== undefined) return false;
  return ![DEFAULT_FILE, 'data/rollcall.db'].some((file) => exists(join(cwd, file)));
}

/**
 * Commands that edit the configuration preserve its owner themselves, and `enroll` needs root for the local
 * client. A file named by the administrator may be accessible only to root.
 */
export function needsRoot(command: CommandName, { operand, values }: CommandArgs): boolean {
  if (['enroll', 'unenroll', 'setup'].includes(command) || command.startsWith('user ')) return true;
  if ('password-file' in values || 'token-file' in values) return true;
  return infoOf(command).operand?.name === 'FILE' && operand !== null;
}

function infoOf(command: CommandName): Pick<CommandInfo, 'options' | 'operand'> {
  return COMMANDS.find(({ name }) => name === command) ?? { options: [] };
}

function canEnter(directory: string): boolean {
  try {
    accessSync(directory, constants.X_OK);
    return true;
  } catch (error) {
    // Other errors, such as a missing directory, are reported when the configuration is read.
    return !(error instanceof Error && 'code' in error && error.code === 'EACCES');
  }
}

/** `check` and `doctor` then see the same file permissions as the service, and PostgreSQL sees the same peer. */
function becomeServiceUser(): void {
  const id = (flag: string): number[] =>
    execFileSync('id', [flag, USER], { encoding: 'utf8' }).trim().split(' ').map(Number);
  process.setgroups?.(id('-G'));
  process.setgid?.(USER);
  process.setuid?.(USER);
  process.umask(0o077);
  Object.assign(process.env, { USER, LOGNAME: USER, HOME: DATA_DIR });
}
