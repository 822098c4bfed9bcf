/** Reads the certificate and key that Rollcall presents to browsers. */

import type { X509Certificate } from 'node:crypto';
import { createRequire } from 'node:module';
import { isIP } from 'node:net';
import { createSecureContext } from 'node:tls';
import type * as X509 from '@peculiar/x509';
import { z } from 'zod';
import { DAY_MS } from '#core/domain/time.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { hostNameOf } from '../addresses.ts';
import { parsePemCertificate, parsePrivateKey, toDay } from '../certificates.ts';
import { type Files, readPemFile, warnIfKeyExposed } from '../files.ts';
import { type ConfigDiagnostics, type ConfigLocation, quote } from '../problems.ts';
import type { Section } from '../section.ts';
import { scalar } from './option.ts';

/** The files that `rollcall setup` creates and renews. */
export const SELF_SIGNED = { cert: 'rollcall-https.crt', key: 'rollcall-https.key' };

const VARIABLES = { cert: 'ROLLCALL_TLS_CERT', key: 'ROLLCALL_TLS_KEY' } as const;
/** Server keys are often group-readable, as with Debian's ssl-cert group. */
const OWNER_AND_GROUP = 0o040;
/**
 * A certificate this close to expiry is overdue for renewal, because certbot renews 30 days before expiry.
 */
const EXPIRES_SOON_MS = 14 * DAY_MS;

export const TlsOptions = z.strictObject({
  cert: scalar.describe('PEM file with the server certificate, followed by its issuers.'),
  key: scalar.describe('PEM file with the unencrypted private key.'),
});

/** The server certificate and its private key. Never log this object. */
export type TlsPair = {
  /** The certificate, followed by its issuer chain. */
  certPem: string;
  keyPem: string;
  certificate: X509Certificate;
  notAfterMs: number;
  /** The host names in the certificate, in lowercase and excluding wildcards. */
  names: string[];
};

/**
 * The configured certificate and key paths, which can be relative to `directory`. The files are reloaded when
 * they change.
 */
export type TlsPaths = {
  cert: string;
  key: string;
  directory: string;
  spot(field: 'cert' | 'key'): ConfigLocation;
};

/** `pair` is the content of the files at startup. */
export type TlsConfig = { written: TlsPaths; pair: TlsPair };

/**
 * Reads `tls`, with the environment taking precedence. Returns null if it is unset or invalid, and reports
 * the latter.
 */
export function readTls(
  fromEnvironment: Section<typeof TlsOptions>,
  fromFile: Section<typeof TlsOptions>,
  { files, nowMs }: { files: Files; nowMs: number },
): TlsConfig | null {
  const { findings } = fromEnvironment;
  const [missing, ...others] = (['cert', 'key'] as const).filter((key) => !fromEnvironment.has(key));
  if (missing !== undefined && others.length === 0) {
    const what = `is required with ${VARIABLES[missing === 'cert' ? 'key' : 'cert']}`;
    fromEnvironment.problem(what, 'set it, or unset the other', missing);
    return null;
  }
  const section = missing === undefined ? fromEnvironment : fromFile;
  const [cert, key] = [section.path('cert'), section.path('key')];
  // Schema validation has already reported missing keys.
  if (cert === undefined || key === undefined) return null;
  const spot = (field: 'cert' | 'key') => section.spot(field);
  const written = { cert: cert.path, key: key.path, directory: cert.directory, spot };
  const texts = readTlsFiles(written, files, findings);
  if (texts === null) return null;
  warnIfKeyExposed(key, OWNER_AND_GROUP, files, findings);
  const pair = validateTlsPair(texts, written, nowMs, findings);
  return pair && { written, pair };
}

/** Reads both files, or reports a problem and returns null. */
export function readTlsFiles(
  { cert, key, directory, spot }: TlsPaths,
  files: Files,
  findings: ConfigDiagnostics,
): Pick<TlsPair, 'certPem' | 'keyPem'> | null {
  const certPem = readPemFile({ path: cert, directory, spot: spot('cert') }, files, findings);
  const keyPem = readPemFile({ path: key, directory, spot: spot('key') }, files, findings);
  return certPem === null || keyPem === null ? null : { certPem, keyPem };
}

/**
 * Checks that the certificate and key are usable for TLS. Otherwise reports a problem and returns null. Being outside
 * the validity period is only a warning, because monitoring and alerts must survive a restart on any date.
 */
export function validateTlsPair(
  { certPem, keyPem }: Pick<TlsPair, 'certPem' | 'keyPem'>,
  { cert, spot }: TlsPaths,
  nowMs: number,
  findings: ConfigDiagnostics,
): TlsPair | null {
  const certificate = parsePemCertificate(certPem, spot('cert'), findings);
  const key = parsePrivateKey(keyPem, spot('key'), findings);
  if (certificate === null || key === null) return null;
  if (!certificate.checkPrivateKey(key)) {
    const remedy = 'use the matching key, and put the server certificate first in the certificate file';
    findings.problem(spot('key'), 'does not match the certificate', remedy);
    return null;
  }
  const invalid = validityProblem(certificate, cert, nowMs);
  const soon = expiresSoon(certificate.validToDate.getTime(), nowMs);
  if (invalid !== null) findings.warning(spot('cert'), invalid.what, invalid.remedy);
  else if (soon !== null) findings.warning(spot('cert'), soon, renewalAdvice(cert));
  if (!isUsableForTls(certPem, keyPem)) {
    const what = 'cannot be used for TLS: its key or signature is too weak, or its chain is corrupt';
    findings.problem(spot('cert'), what, 'use a certificate and chain issued by certbot or a company CA');
    return null;
  }
  const rejection = browserRejection(certificate);
  if (rejection !== null) {
    const remedy = 'get a server certificate with a P-256 (prime256v1) or RSA key';
    findings.warning(spot('cert'), rejection, remedy);
  }
  const days = Math.ceil((certificate.validToDate.getTime() - certificate.validFromDate.getTime()) / DAY_MS);
  if (days > MAX_VALIDITY_DAYS) {
    const what = `is valid for ${days} days, and browsers on macOS and iOS reject more than ${MAX_VALIDITY_DAYS}`;
    findings.warning(spot('cert'), what, 'get a certificate that is valid for one year');
  }
  const names = namesIn(certificate);
  if (names === null) {
    const what = 'has no host name or IP address (subjectAltName), so browsers reject it';
    findings.warning(spot('cert'), what, 'get a certificate for the host name that browsers use');
  }
  return { certPem, keyPem, certificate, notAfterMs: certificate.validToDate.getTime(), names: names ?? [] };
}

const renewalAdvice = (path: string): string =>
  path === SELF_SIGNED.cert
    ? `run ${INVOCATION.publicCommand} setup to renew the certificate`
    : 'renew the certificate';

/** Returns null if the certificate, which was read from `path`, is within its validity period. */
export function validityProblem(
  certificate: X509Certificate,
  path: string,
  nowMs: number,
): { what: string; remedy: string } | null {
  const [fromMs, untilMs] = [certificate.validFromDate.getTime(), certificate.validToDate.getTime()];
  if (untilMs <= nowMs) return { what: `expired on ${toDay(untilMs)}`, remedy: renewalAdvice(path) };
  if (fromMs > nowMs)
    return { what: `is not valid until ${toDay(fromMs)}`, remedy: "check this machine's clock" };
  return null;
}

/** Returns a message if the certificate has expired or expires within 14 days, otherwise null. */
export function expiresSoon(notAfterMs: number, nowMs: number): string | null {
  const leftMs = notAfterMs - nowMs;
  if (leftMs <= 0) return `expired on ${toDay(notAfterMs)}`;
  if (leftMs > EXPIRES_SOON_MS) return null;
  const days = Math.floor(leftMs / DAY_MS);
  return `expires on ${toDay(notAfterMs)}, in ${days === 0 ? 'less than a day' : days === 1 ? '1 day' : `${days} days`}`;
}

function isUsableForTls(certPem: string, keyPem: string): boolean {
  try {
    createSecureContext({ cert: certPem, key: keyPem });
    return true;
  } catch {
    return false;
  }
}

/**
 * Apple's limit on certificate validity, which applies to every issuer. Source: support.apple.com/103769,
 * "Requirements for trusted certificates".
 */
const MAX_VALIDITY_DAYS = 825;

/** All browsers support these curves, and Chromium supports no others. */
const CURVES: readonly (string | undefined)[] = ['prime256v1', 'secp384r1'];
/** Extended key usages that allow server authentication: serverAuth and anyExtendedKeyUsage. */
const SERVER_USAGES: readonly string[] = ['1.3.6.1.5.5.7.3.1', '2.5.29.37.0'];

/** OIDs of the RFC 5280 extensions that browsers support. */
const SUPPORTED_EXTENSIONS: ReadonlySet<string> = new Set(
  [15, 17, 19, 30, 32, 33, 36, 37, 54].map((number) => `2.5.29.${number}`),
);

/**
 * Returns the reason why browsers would reject a certificate that Node and curl accept, or null. Users cannot
 * bypass these errors.
 */
function browserRejection({ publicKey, keyUsage, raw }: X509Certificate): string | null {
  const { asymmetricKeyType: kind = 'unknown', asymmetricKeyDetails: details } = publicKey;
  if (kind === 'ec' ? !CURVES.includes(details?.namedCurve) : kind !== 'rsa') {
    const name = kind === 'ec' ? `on the curve ${details?.namedCurve ?? '(custom)'}` : `of type ${kind}`;
    return `has a key ${name}, which browsers reject (ERR_SSL_VERSION_OR_CIPHER_MISMATCH)`;
  }
  // Despite its type, `keyUsage` is undefined if the certificate lacks that extension.
  const usages: readonly string[] = keyUsage ?? [];
  if (usages.length > 0 && !usages.some((usage) => SERVER_USAGES.includes(usage)))
    return 'is not a server certificate (extendedKeyUsage), so browsers reject it';
  // Loaded lazily because the library is large and is needed only when TLS is configured.
  const load = createRequire(import.meta.url);
  load('reflect-metadata');
  const x509: typeof X509 = load('@peculiar/x509');
  const { KeyUsageFlags, KeyUsagesExtension } = x509;
  const certificate = new x509.X509Certificate(raw);
  const uses = certificate.getExtension(KeyUsagesExtension)?.usages ?? KeyUsageFlags.digitalSignature;
  if ((uses & KeyUsageFlags.digitalSignature) === 0)
    return 'does not allow digital signatures (keyUsage), so browsers reject it';
  const unknown = certificate.extensions.find(
    ({ critical, type }) => critical && !SUPPORTED_EXTENSIONS.has(type),
  );
  return unknown === undefined
    ? null
    : `has an unknown critical extension (${unknown.type}), so browsers reject it`;
}

/** Returns the lowercase host names without wildcards, or null if the certificate has no DNS or IP names. */
function namesIn({ subjectAltName }: X509Certificate): string[] | null {
  if (subjectAltName === undefined || !/(?:^|, )(?:DNS|IP Address):/.test(subjectAltName)) return null;
  return subjectAltName.split(', ').flatMap((entry) => hostNameOf(/^DNS:(.+)$/.exec(entry)?.[1] ?? ''));
}

/** Warns about configured hosts that the certificate does not cover. */
export function warnOfUncoveredHosts(
  { pair: { certificate }, written }: TlsConfig,
  hosts: readonly string[],
  findings: ConfigDiagnostics,
): void {
  for (const host of new Set(hosts)) {
    const match =
      isIP(host) === 0 ? certificate.checkHost(host, { subject: 'never' }) : certificate.checkIP(host);
    if (match !== undefined) continue;
    findings.warning(
      written.spot('cert'),
      `does not cover ${quote(host)}, which is listed in hosts or publicUrl, so browsers will show a warning`,
      'reissue the certificate with this name, or remove the name',
      { uncoveredHost: host },
    );
  }
}
