/** Parses the `store` option, which puts the history in PostgreSQL instead of a file. */

import { z } from 'zod';
import {
  type PostgresLocation,
  type PostgresServer,
  type PostgresTls,
  SESSION_TARGETS,
  SSL_MODES,
  isSocket,
} from '#core/history/location/location.ts';
import { parsePemCertificate, parsePrivateKey } from '../certificates.ts';
import { type Files, type ConfiguredPath, readPemFile, readSecretFile, withoutFinalLines } from '../files.ts';
import { type ConfigDiagnostics, quote } from '../problems.ts';
import type { Section } from '../section.ts';
import { isLoopback, oneOf } from '../values.ts';
import { optionalScalar, scalar } from './option.ts';
import { pairServers, redactUrl, splitPostgresUrl } from './postgres-url.ts';

export const StoreOptions = z.strictObject({
  postgres: scalar.describe('Database URL, such as postgres://USER@HOST/DATABASE.'),
  passwordFile: optionalScalar.describe('File that contains the database password.'),
});

const PARAMETERS = [
  'host',
  'port',
  'dbname',
  'user',
  'password',
  'target_session_attrs',
  'connect_timeout',
  'sslmode',
  'sslrootcert',
  'sslcert',
  'sslkey',
];
const DEFAULT_CONNECT_TIMEOUT_S = '5';
const REMEDY =
  'use postgres://USER@HOST/DATABASE and put the password in a file, or percent-encode it in the URL';

/**
 * Reads `store`, with the environment taking precedence. Returns null if it is unset or invalid, and reports
 * the latter.
 */
export function readStore(
  fromEnvironment: Section<typeof StoreOptions>,
  fromFile: Section<typeof StoreOptions>,
  files: Files,
): PostgresLocation | null {
  const sectionFor = (key: 'postgres' | 'passwordFile') =>
    fromEnvironment.has(key) ? fromEnvironment : fromFile;
  const url = sectionFor('postgres').path('postgres');
  if (url === undefined) return null;
  const { findings } = fromEnvironment;
  // DATABASE_URL may have been set for another program.
  if (fromEnvironment.has('postgres') && !/^postgre/i.test(url.path)) {
    const remedy = 'unset it for Rollcall, or set it to a PostgreSQL database URL';
    findings.warning(url.spot, `${redactUrl(url.path)} is not a PostgreSQL URL and is ignored`, remedy);
    return null;
  }
  const place = readPostgresUrl(url, files, findings);
  if (place === null) return null;
  const passwordFile = sectionFor('passwordFile').path('passwordFile');
  return withPassword(
    { ...place, isFromEnvironment: fromEnvironment.has('postgres') },
    passwordFile,
    files,
    findings,
  );
}

/**
 * Adds the password from a file, if one is configured. Reports a problem and returns null if the file is
 * unreadable.
 */
export function withPassword(
  place: PostgresLocation,
  passwordFile: ConfiguredPath | undefined,
  files: Files,
  findings: ConfigDiagnostics,
): PostgresLocation | null {
  if (passwordFile === undefined) return place;
  const password = readSecretFile(passwordFile, 'password', files, findings);
  return password === null ? null : { ...place, password: withoutFinalLines(password) };
}

/** Parses the URL in the `path` field. Error messages never include the password. */
export function readPostgresUrl(
  url: ConfiguredPath,
  files: Files,
  findings: ConfigDiagnostics,
): PostgresLocation | null {
  const { path: text, spot } = url;
  const parameters = splitPostgresUrl(text);
  const [user, database] = [parameters?.get('user'), parameters?.get('dbname')];
  if (parameters === null || !user || !database) {
    findings.problem(spot, `${redactUrl(text)} is not a PostgreSQL database URL`, REMEDY);
    return null;
  }
  for (const name of parameters.keys())
    if (!PARAMETERS.includes(name))
      findings.warning(
        spot,
        `${quote(name)} in the URL has no effect`,
        `remove it; supported parameters: ${PARAMETERS.join(', ')}`,
      );
  const servers = pairServers(parameters.get('host') ?? '', parameters.get('port') ?? '');
  if (servers === null) {
    const remedy =
      'use HOST:PORT,HOST:PORT with ports from 1 to 65535, or host=HOST,HOST with one port or one for each host';
    findings.problem(spot, 'the hosts and ports in the URL are invalid', remedy);
    return null;
  }
  const before = findings.problems.length;
  const target = oneOf(
    SESSION_TARGETS,
    'not a supported target_session_attrs',
  )(parameters.get('target_session_attrs') ?? 'any');
  if (!target.ok) findings.problem(spot, target.what, target.remedy);
  const timeout = parameters.get('connect_timeout') ?? DEFAULT_CONNECT_TIMEOUT_S;
  if (!/^\d{1,4}$/.test(timeout))
    findings.problem(
      spot,
      `${quote(timeout)} is not a valid connect_timeout`,
      'use whole seconds, such as 5',
    );
  const tls = readTls(parameters, servers, url, files, findings);
  if (!target.ok || findings.problems.length > before) return null;
  return {
    servers,
    target: target.value,
    // libpq waits forever for 0, which would block the failover to the next server.
    connectTimeoutMs: (Number(timeout) || Number(DEFAULT_CONNECT_TIMEOUT_S)) * 1000,
    database,
    user,
    password: parameters.get('password') || null,
    tls,
    isFromEnvironment: false,
  };
}

function readTls(
  parameters: ReadonlyMap<string, string>,
  servers: readonly PostgresServer[],
  { directory, spot }: ConfiguredPath,
  files: Files,
  findings: ConfigDiagnostics,
): PostgresTls | null {
  const pem = (name: string): string | null => {
    const path = parameters.get(name);
    return path ? readPemFile({ path, directory, spot }, files, findings) : null;
  };
  const usesSystemCas = parameters.get('sslrootcert') === 'system';
  const caPem = usesSystemCas ? null : pem('sslrootcert');
  const [certPem, keyPem] = [pem('sslcert'), pem('sslkey')];
  if (caPem) parsePemCertificate(caPem, spot, findings);
  if (certPem) parsePemCertificate(certPem, spot, findings);
  if (keyPem) parsePrivateKey(keyPem, spot, findings);
  const ca = usesSystemCas ? 'system' : caPem === null ? null : { pem: caPem };
  // libpq always defaults to `prefer`, which would expose a remote connection to anyone on the network path.
  const isLocal = servers.every((server) => isSocket(server) || isLoopback(server.host));
  const defaultMode = isLocal && ca === null ? 'prefer' : 'verify-full';
  const mode = oneOf(SSL_MODES, 'not a supported sslmode')(parameters.get('sslmode') ?? defaultMode);
  if (!mode.ok) {
    findings.problem(spot, mode.what, mode.remedy);
    return null;
  }
  // Anyone can get a certificate from a public CA, so only the host name identifies the server.
  if (usesSystemCas && mode.value !== 'verify-full')
    findings.problem(
      spot,
      `sslmode=${mode.value} is too weak for sslrootcert=system`,
      'use sslmode=verify-full',
    );
  return mode.value === 'disable' || servers.every(isSocket)
    ? null
    : { mode: mode.value, ca, certPem, keyPem };
}
