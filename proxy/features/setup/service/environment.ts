/** Reads the service's environment, so that a command succeeds or fails as the service would. */

import { spawnSync } from 'node:child_process';
import type { Environment } from '#core/config/environment.ts';
import { readText, systemFiles } from '#core/config/files.ts';
import { variableNamesIn } from '#core/config/variables.ts';
import { readOptionalFile } from './optional-file.ts';
import { CONFIG_FILE, ENVIRONMENT_FILE } from './unit.ts';

const PROXY = /^(?:https?|no)_proxy$/i;
/** Node.js reads these only at startup. */
const RUNTIME =
  /^(?:NODE_(?:EXTRA_CA_CERTS|USE_SYSTEM_CA|USE_ENV_PROXY|TLS_REJECT_UNAUTHORIZED)|SSL_CERT_(?:FILE|DIR))$/;
const SETTING = /^(?:ROLLCALL_(?!COMMAND$|LAUNCHER$)|LXD_|DATABASE_|PG)/;
/** systemd sets these itself, so they are not among the variables of the unit. */
const IMPLICIT = /^(?:PATH|HOME|USER|LOGNAME|SHELL|LANG)$/;

export type ServiceEnvironment = {
  /** The variables that the service gets at its next start. */
  configured: Environment;
  /** The names of those that differ in the running process. */
  pending: string[];
  /** The names that the configuration file refers to. */
  referenced: string[];
};

export function readServiceEnvironment(): ServiceEnvironment {
  const file = readText(systemFiles, CONFIG_FILE, CONFIG_FILE);
  const referenced = file.ok ? variableNamesIn(file.text) : [];
  const args = ['show', '--property=Environment,EnvironmentFiles,MainPID', 'rollcall.service'];
  const { status, stdout } = spawnSync('systemctl', args, { encoding: 'utf8' });
  if (status !== 0)
    return { configured: parseEnvironmentFile(readOptionalFile(ENVIRONMENT_FILE)), pending: [], referenced };
  // Every service inherits the variables of systemd itself, such as a proxy in DefaultEnvironment=.
  const manager = spawnSync('systemctl', ['show', '--property=Environment'], { encoding: 'utf8' }).stdout;
  const configured = {
    ...unitEnvironment(manager, readOptionalFile),
    ...unitEnvironment(stdout, readOptionalFile),
  };
  const running = readOptionalFile(`/proc/${/^MainPID=(\d+)$/m.exec(stdout)?.[1] ?? 0}/environ`);
  if (running === '') return { configured, pending: [], referenced };
  const inUse = fromAssignments(running.split('\0'));
  const pending = new Set([
    ...differences(configured, inUse, [PROXY, RUNTIME, SETTING]),
    ...referenced.filter((name) => configured[name] !== undefined && configured[name] !== inUse[name]),
  ]);
  return { configured, pending: [...pending], referenced };
}

/** Evaluates the output of `systemctl show`. As in systemd, files override `Environment=`. */
export function unitEnvironment(properties: string, readFile: (path: string) => string): Environment {
  const words = /^Environment=(.*)$/m.exec(properties)?.[1]?.match(/"(?:\\.|[^"\\])*"|\S+/g) ?? [];
  const env = fromAssignments(words.map(unquote));
  for (const [, path = ''] of properties.matchAll(/^EnvironmentFiles=(.+) \(ignore_errors=\w+\)$/gm))
    Object.assign(env, parseEnvironmentFile(readFile(path)));
  return env;
}

/** Follows systemd.exec(5). Unlike `util.parseEnv`, systemd ignores `export` lines and keeps a `#` in a value. */
function parseEnvironmentFile(text: string): Environment {
  const assignment = /^[ \t]*(\w+)[ \t]*=[ \t]*('[^']*'|"(?:\\[^]|[^"\\])*"|(?:\\[^]|[^\\\r\n])*)/gm;
  return Object.fromEntries(
    [...text.matchAll(assignment)].map(([, name = '', value = '']) => [name, unquote(value.trimEnd())]),
  );
}

function unquote(text: string): string {
  if (text.startsWith("'")) return text.slice(1, -1);
  if (text.startsWith('"')) return text.slice(1, -1).replaceAll(/\\(?:\n|(["\\`$]))/g, '$1');
  return text.replaceAll(/\\(?:\n|(.))/g, '$1');
}

const fromAssignments = (assignments: readonly string[]): Environment =>
  Object.fromEntries(assignments.map((text) => text.split(/=(.*)/s, 2)));

const differences = (a: Environment, b: Environment, kinds: readonly RegExp[]): string[] =>
  Object.keys({ ...a, ...b }).filter((name) => a[name] !== b[name] && kinds.some((kind) => kind.test(name)));

/**
 * Gives this process the service's proxy and trusted CAs, and the service's settings unless the user set
 * them. Returns the environment for the command. It keeps the shell's proxy, because `lxc` and `incus` inherit it.
 * The `referenced` variables of the configuration file are set or unset as in the service.
 */
export function adoptEnvironment(
  service: Environment,
  current: Pick<NodeJS.Process, 'env' | 'execve' | 'execPath' | 'execArgv' | 'argv'>,
  referenced: readonly string[] = [],
): Environment {
  const { env, execPath, execArgv, argv } = current;
  const copy = (names: readonly string[]): void => {
    for (const name of names) {
      if (service[name] === undefined) Reflect.deleteProperty(env, name);
      else env[name] = service[name];
    }
  };
  const runtime = differences(env, service, [RUNTIME]);
  copy(runtime);
  // Restart before copying the settings, which would make the command appear to be for another Rollcall.
  if (runtime.length > 0) current.execve?.(execPath, [execPath, ...execArgv, ...argv.slice(1)], env);
  copy(differences(env, service, [SETTING]).filter((name) => env[name] === undefined));
  copy(referenced.filter((name) => ![PROXY, SETTING, IMPLICIT].some((kind) => kind.test(name))));
  const commandEnv = { ...env };
  copy(differences(env, service, [PROXY]));
  return commandEnv;
}
