/** Parses the `store` option, which puts the history in PostgreSQL instead of a file. */
import type { PostgresLocation, PostgresTls } from '../history/location.ts';
import { parsePemCertificate, parsePrivateKey } from './certificates.ts';
import type { Settings } from './file-schema.ts';
import { type Files, type ConfiguredPath, readPemFile, readSecretFile } from './files.ts';
import { type ConfigDiagnostics, quote } from './problems.ts';
import type { Section } from './section.ts';
import { isLoopback, oneOf } from './values.ts';

type StoreSection = Section<NonNullable<Settings['store']>>;

/** PostgreSQL's sslmode values, except `prefer` and `allow`, which let an attacker downgrade to plaintext. */
const TLS_MODES = ['disable', 'require', 'verify-ca', 'verify-full'] as const;
const PARAMETERS = ['host', 'sslmode', 'sslrootcert', 'sslcert', 'sslkey'];
const PORT = 5432;
const REMEDY =
  'use postgres://USER@HOST/DATABASE and put the password in a file, or percent-encode it in the URL';

/**
 * Reads `store`, with the environment taking precedence. Returns null if it is unset or invalid, and reports
 * the latter.
 */
export function readStore(
  fromEnvironment: StoreSection,
  fromFile: StoreSection | undefined,
  files: Files,
): PostgresLocation | null {
  const sectionFor = (key: 'postgres' | 'passwordFile') =>
    fromEnvironment.has(key) ? fromEnvironment : fromFile;
  const url = sectionFor('postgres')?.path('postgres');
  if (url === undefined) return null;
  const { findings } = fromEnvironment;
  // DATABASE_URL may have been set for another program.
  if (fromEnvironment.has('postgres') && !/^postgre/i.test(url.path)) {
    const remedy = 'unset it for Rollcall, or set it to a PostgreSQL database URL';
    findings.warning(url.spot, `${redactUrl(url.path)} is not a PostgreSQL URL and is ignored`, remedy);
    return null;
  }
  const place = readPostgresUrl(url, files, findings);
  return place && withPassword(place, sectionFor('passwordFile')?.path('passwordFile'), files, findings);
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
  return password === null ? null : { ...place, password: password.replace(/\r?\n$/, '') };
}

/** Parses the URL in the `path` field. Error messages never include the password. */
export function readPostgresUrl(
  { path: text, directory, spot }: ConfiguredPath,
  files: Files,
  findings: ConfigDiagnostics,
): PostgresLocation | null {
  const url = /^postgres(?:ql)?:\/\//i.test(text) ? URL.parse(text) : null;
  const [user, password, database] = [url?.username, url?.password, url?.pathname.slice(1)].map(decoded);
  if (url === null || !user || !database) {
    findings.problem(spot, `${redactUrl(text)} is not a PostgreSQL database URL`, REMEDY);
    return null;
  }
  const parameters = url.searchParams;
  for (const name of parameters.keys())
    if (!PARAMETERS.includes(name))
      findings.warning(
        spot,
        `${quote(name)} in the URL has no effect`,
        `remove it; supported parameters: ${PARAMETERS.join(', ')}`,
      );
  const host = parameters.get('host') ?? decoded(url.hostname).replace(/^\[(.*)\]$/, '$1');
  const pem = (name: string): string | null => {
    const path = parameters.get(name);
    return path === null ? null : readPemFile({ path, directory, spot }, files, findings);
  };
  const before = findings.problems.length;
  const [caPem, certPem, keyPem] = ['sslrootcert', 'sslcert', 'sslkey'].map(pem);
  if (caPem) parsePemCertificate(caPem, spot, findings);
  if (certPem) parsePemCertificate(certPem, spot, findings);
  if (keyPem) parsePrivateKey(keyPem, spot, findings);
  const isLocal = host.startsWith('/') || isLoopback(host);
  const mode = oneOf(
    TLS_MODES,
    'not a supported sslmode',
  )(parameters.get('sslmode') ?? (isLocal && !caPem ? 'disable' : 'verify-full'));
  if (!mode.ok) findings.problem(spot, mode.what, mode.remedy);
  if (!mode.ok || findings.problems.length > before) return null;
  return {
    host,
    port: Number(url.port) || PORT,
    database,
    user,
    password: password || null,
    tls:
      mode.value === 'disable'
        ? null
        : {
            check: CHECKS[mode.value],
            caPem: caPem ?? null,
            certPem: certPem ?? null,
            keyPem: keyPem ?? null,
          },
  };
}

const CHECKS: Record<Exclude<(typeof TLS_MODES)[number], 'disable'>, PostgresTls['check']> = {
  require: 'nothing',
  'verify-ca': 'authority',
  'verify-full': 'name',
};

/** Returns the text unchanged if it cannot be decoded. */
function decoded(text = ''): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/**
 * Hides every part of the URL that could be a password. A password may contain any character, and a malformed
 * URL may have it in the wrong position.
 */
const redactUrl = (text: string): string =>
  text === '' || /^\w+:\/\//.test(text)
    ? quote(text.replace(/\/\/.*@/s, '//***@').replace(/\?.*/s, ''))
    : '(value not shown)';
