/** The `rollcall user` commands edit `access.accounts` in the configuration file, which a running server reloads. */

import { resolve } from 'node:path';
import { UNREADABLE_LINES, hasUnreadableLines } from '../config/config-file.ts';
import {
  type ListedAccount,
  accountsIn,
  hasOtherLogin,
  withAccount,
  withPassword,
  withoutAccount,
} from '../config/edit-accounts.ts';
import { saveConfigText } from '../config/edit-file.ts';
import type { Environment } from '../config/environment.ts';
import { readText, systemFiles } from '../config/files.ts';
import { type ConfigResult, DEFAULT_FILE, parseConfig } from '../config/parse-config.ts';
import { type Problem, quote } from '../config/problems.ts';
import { escapeControlCharacters } from '../util/escape-control-characters.ts';
import { INVOCATION } from '../util/invocation.ts';
import { type Result, err, ok } from '../util/result.ts';
import { Role } from '../wire/session.ts';
import { formatWarnings } from './check.ts';
import type { CommandArgs } from './command-line.ts';
import type { CommandName } from './commands.ts';
import { toColumns } from './history/columns.ts';
import { EXIT, type Output, errorOutput, successOutput } from './output.ts';
import { type PasswordInput, readPasswordHash } from './passwd.ts';
import { endTokensOf } from './token.ts';

export type UserCommand = Extract<CommandName, `user ${string}`>;

type UserDeps = PasswordInput & { given: CommandArgs; env: Environment; cwd: string };
type ConfigText = { path: string; text: string; accounts: ListedAccount[] };
/** The new text of the file, or null if it cannot be edited safely, and the message to print once it is saved. */
type Edit = { text: string | null; message: string };
type Planner = (file: ConfigText, hash: string, deps: UserDeps) => Result<Edit, string>;

const PLANNERS = { 'user add': planAdd, 'user remove': planRemove, 'user passwd': planPassword } as const;

export async function userCommand(command: UserCommand, deps: UserDeps): Promise<Output> {
  const path = resolve(deps.cwd, deps.given.values.config ?? DEFAULT_FILE);
  const read = () => readConfig(path, command === 'user add' || deps.given.values.config === undefined);
  if (command === 'user list') {
    const file = read();
    return file.ok ? list(file.value) : errorOutput(file.error);
  }
  const plan = (hash: string) => planEdit(read(), PLANNERS[command], hash, deps);
  // Report invalid arguments before the user types a password.
  let edit = plan('pending');
  if (edit.ok && command !== 'user remove') {
    const hash = await readPasswordHash(deps);
    if (!hash.ok) return errorOutput(hash.error, EXIT.failed);
    // The file may have changed during the prompt.
    edit = plan(hash.value);
  }
  if (!edit.ok) return errorOutput(edit.error);
  const { text, message } = edit.value;
  const saved = saveConfigText(path, text);
  if (!saved.ok) return errorOutput(saved.error, EXIT.failed);
  const settings = settingsOf(path, text, deps);
  const problems = problemsOf(settings);
  const effect =
    problems.length === 0
      ? 'A running Rollcall applies the change within seconds.'
      : 'The change takes effect only after you correct the other problems in the file.';
  const config = settings.ok ? settings.config : settings.partial;
  const account = { name: nameOf(deps), hasOtherLogin: hasOtherLogin(text) };
  const { exitCode, stdout, stderr } =
    command === 'user remove'
      ? await endTokensOf(account, { config, given: deps.given, now: Date.now })
      : successOutput('');
  return { exitCode, stdout: `${message}\n${stdout}${effect}\n`, stderr: formatWarnings(problems) + stderr };
}

function readConfig(path: string, mayBeMissing: boolean): Result<ConfigText, string> {
  const file = readText(systemFiles, path, path);
  if (!file.ok && !(file.missing && mayBeMissing)) {
    const { what, remedy = "check --config, or run the command as the file's owner or with sudo" } = file;
    return err(`${what}; ${remedy}`);
  }
  const text = file.ok ? file.text : '';
  if (hasUnreadableLines(text)) return err(`${path} ${UNREADABLE_LINES.what}; ${UNREADABLE_LINES.remedy}`);
  const accounts = accountsIn(text);
  return accounts.ok
    ? ok({ path, text, accounts: accounts.value })
    : err(`${path} ${accounts.error}; run ${INVOCATION.command} check for details`);
}

function planEdit(
  file: Result<ConfigText, string>,
  planner: Planner,
  hash: string,
  deps: UserDeps,
): Result<{ text: string; message: string }, string> {
  if (!file.ok) return file;
  const { path } = file.value;
  const edit = planner(file.value, hash, deps);
  if (!edit.ok) return edit;
  const { text, message } = edit.value;
  return text === null
    ? err(
        `${path} uses YAML anchors or aliases for its accounts; edit it by hand, with a hash from ${INVOCATION.command} passwd`,
      )
    : ok({ text, message });
}

function list({ path, accounts }: ConfigText): Output {
  if (accounts.length === 0)
    return successOutput(
      '',
      `${path} has no accounts; add one with ${INVOCATION.command} user add NAME --role operator\n`,
    );
  const rows = accounts.map(({ name, role, clusters }) =>
    [name, role, clusters?.join(',') ?? 'all'].map((cell) => escapeControlCharacters(cell)),
  );
  return successOutput(`${toColumns([['name', 'role', 'clusters'], ...rows], 'words').join('\n')}\n`);
}

const nameOf = ({ given }: UserDeps): string => (given.operand ?? '').trim().normalize('NFC');
const indexOf = ({ accounts }: ConfigText, name: string): number =>
  accounts.findIndex((account) => account.name.normalize('NFC') === name);
const unknownAccount = ({ path }: ConfigText, name: string): string =>
  `${path} has no account ${quote(name)}; see ${INVOCATION.command} user list`;

function planAdd(file: ConfigText, password: string, deps: UserDeps): Result<Edit, string> {
  const name = nameOf(deps);
  if (name === '') return err('the account name is empty; pass a NAME');
  if (indexOf(file, name) >= 0)
    return err(
      `the account ${quote(name)} already exists; to change its password, run ${INVOCATION.command} user passwd NAME`,
    );
  const { role = 'viewer', clusters: written } = deps.given.values;
  if (!Role.safeParse(role).success) return err(`--role must be ${Role.options.join(' or ')}`);
  const clusters = written === undefined ? undefined : [...new Set(written.match(/[^\s,]+/g))];
  if (clusters?.length === 0) return err('--clusters names no cluster; list cluster IDs, or omit it for all');
  const text = withAccount(file.text, { name, password, role, ...(clusters !== undefined && { clusters }) });
  const prefix = `access.accounts[${file.accounts.length}].`;
  const invalid = problemsOf(settingsOf(file.path, text ?? '', deps)).find(
    ({ key }) => key.startsWith(prefix) && key !== `${prefix}password`,
  );
  if (invalid !== undefined) return err(`${invalid.what}; ${invalid.remedy}`);
  const lines = [`Added ${name} to ${file.path} as ${role} of ${clusters?.join(', ') ?? 'all clusters'}.`];
  if (file.accounts.length === 0 && !hasOtherLogin(file.text)) {
    lines.push(
      `Login is now required. Scripts and Prometheus need a token: ${INVOCATION.command} token create NAME`,
    );
    if (role === 'viewer')
      lines.push(`There is no operator yet: ${INVOCATION.command} user add NAME --role operator`);
  }
  return ok({ text, message: lines.join('\n') });
}

function planRemove(file: ConfigText, _hash: string, deps: UserDeps): Result<Edit, string> {
  const name = nameOf(deps);
  const index = indexOf(file, name);
  if (index < 0) return err(unknownAccount(file, name));
  if (file.accounts.length === 1 && !hasOtherLogin(file.text))
    return err(
      `${quote(name)} is the only account; add another one first, or remove "access" from ${file.path} to disable login`,
    );
  return ok({ text: withoutAccount(file.text, index), message: `Removed ${name} from ${file.path}.` });
}

function planPassword(file: ConfigText, hash: string, deps: UserDeps): Result<Edit, string> {
  const name = nameOf(deps);
  const index = indexOf(file, name);
  if (index < 0) return err(unknownAccount(file, name));
  const message = `Changed the password of ${name} in ${file.path}.`;
  return ok({ text: withPassword(file.text, index, hash), message });
}

/** Validates the configuration as if the file contained `text`. */
function settingsOf(path: string, text: string, { env, cwd }: UserDeps): ConfigResult {
  const files = { ...systemFiles, read: (each: string) => (each === path ? text : systemFiles.read(each)) };
  return parseConfig({ env, flags: { config: path }, cwd, files, nowMs: Date.now() });
}

const problemsOf = (settings: ConfigResult): Problem[] => (settings.ok ? [] : settings.problems);
