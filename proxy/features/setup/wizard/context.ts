/** What the steps of `rollcall setup` share: the command line, the dialog and the configuration file. */

import { dirname, join, resolve } from 'node:path';
import type { CommandArgs } from '#core/cli/command-line.ts';
import type { ValueName } from '#core/cli/commands.ts';
import type { Config } from '#core/config/config.ts';
import { type ConfigEdit, editConfigFile, editConfigText } from '#core/config/edit-file.ts';
import type { Environment } from '#core/config/environment.ts';
import { readText, systemFiles, withoutFinalLines } from '#core/config/files.ts';
import { type ConfigResult, parseConfig } from '#core/config/parse-config.ts';
import type { Problem } from '#core/config/problems.ts';
import { reasonOf } from '../enroll/failure.ts';
import { systemFileSystem } from '../enroll/system-file-system.ts';
import type { Dialog } from './dialog.ts';
import { SetupError, usageError } from './error.ts';

export type Setup = {
  given: CommandArgs;
  env: Environment;
  cwd: string;
  /** The directory that the configuration's defaults refer to. */
  configCwd: string;
  /** Absolute path. The file may not exist yet. */
  configPath: string;
  /** Whether the systemd service runs this configuration. */
  isService: boolean;
  dialog: Dialog;
};

export function configText({ configPath }: Setup): string {
  const file = readText(systemFiles, configPath, configPath);
  if (file.ok) return file.text;
  if (file.missing) return '';
  throw usageError(
    file.what,
    file.remedy ?? "check --config, or run the command as the file's owner or with sudo",
  );
}

/** Parses the configuration as it would be after `edits`. */
export function readSettings(setup: Setup, edits: readonly ConfigEdit[] = []): ConfigResult {
  const { env, configPath, configCwd } = setup;
  const text = editConfigText(configText(setup), edits);
  if (!text.ok) throw new SetupError(`${configPath} ${text.error}`);
  // Unlike the server, setup accepts a missing or empty file.
  const content = text.value.trim() === '' ? '{}' : text.value;
  const read = (path: string): string => (path === configPath ? content : systemFiles.read(path));
  const files = { ...systemFiles, read };
  // It also accepts an open address without a login, because it always creates one.
  const flags = { config: configPath, insecureListen: true };
  return parseConfig({ env, flags, cwd: configCwd, files, nowMs: Date.now() });
}

export function readConfig(setup: Setup, edits: readonly ConfigEdit[] = []): Config {
  const settings = readSettings(setup, edits);
  return settings.ok ? settings.config : settings.partial;
}

/** The first problem that `edits` would cause at or below `key`. */
export function problemAfter(setup: Setup, edits: readonly ConfigEdit[], key: string): Problem | undefined {
  const settings = readSettings(setup, edits);
  return settings.ok ? undefined : settings.problems.find((problem) => problem.key.startsWith(key));
}

export function editConfig({ configPath }: Setup, edits: readonly ConfigEdit[]): void {
  const edited = editConfigFile(configPath, edits);
  if (!edited.ok) throw new SetupError(edited.error);
}

export const besideConfig = ({ configPath }: Setup, name: string): string => join(dirname(configPath), name);

/** Writes a file next to the configuration, readable only by its owner. */
export function writePrivateFile(setup: Setup, name: string, text: string): void {
  const path = besideConfig(setup, name);
  try {
    if (systemFileSystem.read(path) === null) systemFileSystem.create(path, text, setup.configPath);
    else systemFileSystem.replace(path, text);
  } catch (error) {
    throw new SetupError(`${path} cannot be written: ${reasonOf(error)}; make its directory writable`);
  }
}

/** Returns the content of the file that an option names, without its final line break. */
export function readOptionFile(
  { given, cwd }: Setup,
  option: ValueName & `${string}-file`,
): string | undefined {
  const path = given.values[option];
  if (path === undefined) return undefined;
  // The error omits the path, which may be the secret itself by mistake.
  const file = readText(systemFiles, resolve(cwd, path), 'the file');
  if (!file.ok)
    throw usageError(`--${option}: ${file.what}`, file.remedy ?? 'pass the path of a readable file');
  if (file.text.trim() === '') throw usageError(`--${option}: the file is empty`, 'put only the value in it');
  return withoutFinalLines(file.text);
}
