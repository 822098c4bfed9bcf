import { suggest } from '../domain/text/suggest.ts';
import { type ConfigDiagnostics, quote, type ConfigLocation } from './problems.ts';
import type { ConfigOrigin } from './section.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Maps configuration paths to environment variables. The environment can define only one cluster, and cannot
 * set options whose value is a map.
 */
const VARIABLES: ReadonlyMap<string, string> = new Map([
  ['clusters.0.name', 'LXD_CLUSTER_NAME'],
  ['clusters.0.endpoints', 'LXD_ENDPOINTS'],
  ['clusters.0.clientCert', 'LXD_CLIENT_CERT'],
  ['clusters.0.clientKey', 'LXD_CLIENT_KEY'],
  ['clusters.0.serverCert', 'LXD_SERVER_CERT'],
  ['clusters.0.serverFingerprint', 'LXD_SERVER_FINGERPRINT'],
  ['clusters.0.serverCa', 'LXD_SERVER_CA'],
  ['clusters.0.serverName', 'LXD_SERVER_NAME'],
  ['listen', 'ROLLCALL_LISTEN'],
  ['hosts', 'ROLLCALL_HOSTS'],
  ['tls.cert', 'ROLLCALL_TLS_CERT'],
  ['tls.key', 'ROLLCALL_TLS_KEY'],
  ['data', 'ROLLCALL_DATA'],
  ['store.postgres', 'DATABASE_URL'],
  ['store.passwordFile', 'DATABASE_PASSWORD_FILE'],
]);
const LISTS: readonly string[] = ['LXD_ENDPOINTS', 'ROLLCALL_HOSTS'];
const KNOWN_VARIABLES = [...VARIABLES.values(), 'ROLLCALL_OIDC_CLIENT_SECRET', 'ROLLCALL_LOG_LEVEL'];

/** Read by `rollcall maintenance`. They are not part of the server's configuration. */
const CLIENT_VARIABLES: readonly string[] = ['ROLLCALL_URL', 'ROLLCALL_TOKEN'];

export const variable = (name: string): ConfigLocation => ({ where: 'environment', key: name });

export const isUsed = (env: Environment): boolean =>
  KNOWN_VARIABLES.some((name) => read(env, name) !== undefined);

/**
 * Returns the trimmed value, or undefined if the variable is unset or blank (as in `LXD_CLIENT_CERT= npm
 * start`).
 */
export function readExactly(env: Environment, name: string): string | undefined {
  const text = env[name]?.trim();
  return text === '' ? undefined : text;
}

/** Like `readExactly`, but strips surrounding quotes, which `docker run --env-file` leaves in place. */
export function read(env: Environment, name: string): string | undefined {
  const text = readExactly(env, name)
    ?.replace(/^(["'])(.*)\1$/, '$2')
    .trim();
  return text === '' ? undefined : text;
}

/** Exposes the environment under the same paths as the configuration file. */
export const environmentSource = (env: Environment, directory: string): ConfigOrigin => ({
  from: 'environment',
  directory,
  value(path) {
    const name = VARIABLES.get(path.join('.')) ?? '';
    if (name === 'LXD_CLUSTER_NAME') return read(env, name) ?? 'lxd';
    // Items are separated by commas or whitespace. Empty items are ignored.
    return LISTS.includes(name) ? (read(env, name)?.match(/[^\s,]+/g) ?? undefined) : read(env, name);
  },
  // Report an error in a list item on the list's variable. An error about the whole cluster means that no
  // server certificate or fingerprint is set, so report it on LXD_SERVER_CERT.
  spot: (path) =>
    variable(
      VARIABLES.get(path.join('.')) ?? VARIABLES.get(path.slice(0, -1).join('.')) ?? 'LXD_SERVER_CERT',
    ),
});

/** Names of the cluster variables that are set. */
export const clusterVariablesIn = (env: Environment): string[] =>
  KNOWN_VARIABLES.filter((name) => name.startsWith('LXD_') && read(env, name) !== undefined);

export function reportMissing(env: Environment, findings: ConfigDiagnostics): void {
  const others = clusterVariablesIn(env).join(', ');
  for (const name of ['LXD_ENDPOINTS', 'LXD_CLIENT_CERT', 'LXD_CLIENT_KEY']) {
    if (read(env, name) !== undefined) continue;
    findings.problem(variable(name), `is required with ${others}`, 'set it, or unset the others');
  }
}

/** Reports likely misspellings of known variables. Otherwise a typo would silently start the demo. */
export function reportMisspelled(env: Environment, findings: ConfigDiagnostics): void {
  for (const name of Object.keys(env)) {
    if (!/^(LXD|ROLLCALL)_/.test(name) || KNOWN_VARIABLES.includes(name) || read(env, name) === undefined)
      continue;
    if (CLIENT_VARIABLES.includes(name)) continue;
    const suggestion = suggest(name, KNOWN_VARIABLES);
    if (suggestion === undefined || read(env, suggestion) !== undefined) continue;
    findings.problem(variable(name), `unknown variable ${quote(name)}`, `did you mean ${suggestion}?`);
  }
}
