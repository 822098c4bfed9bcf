/** Reloads the TLS certificate when its files change, and warns before it expires. */

import type { FastifyBaseLogger } from 'fastify';
import { toDay, toFingerprint } from '#core/config/certificates.ts';
import type { TlsConfig, TlsPair, TlsPaths } from '#core/config/config.ts';
import type { Files } from '#core/config/files.ts';
import { validateTlsPair, expiresSoon, readTlsFiles, validityProblem } from '#core/config/options/tls.ts';
import { ConfigDiagnostics, formatProblem } from '#core/config/problems.ts';
import { DAY_MS } from '#core/domain/time.ts';

export type CertificateReloaderDeps = {
  tls: TlsConfig;
  files: Files;
  setCertificate(pair: TlsPair): void;
  log: FastifyBaseLogger;
  everyMs: number;
  now(): number;
};

export type CertificateReloader = { reload(): void; stop(): void };

/**
 * Polls the files because file watching is unreliable: certbot replaces symlinks, Kubernetes swaps a parent
 * directory, editors replace the file, and network file systems emit no events.
 */
export function startCertificateReloader({
  tls,
  files,
  setCertificate,
  log,
  everyMs,
  now,
}: CertificateReloaderDeps): CertificateReloader {
  let { pair } = tls;
  let lastError = NO_ERROR;
  let warnedAtMs: number | null = null;

  const reload = (isRequested = false): void => {
    const found = readPair(tls.written, pair, files, now());
    if (found.kind === 'trouble') {
      lastError = { what: found.what, seen: lastError.what === found.what ? lastError.seen + 1 : 1 };
      // Ignore the first failure, because the files may be partly written.
      if (isRequested || lastError.seen === 2) log.warn({ reason: found.what }, RELOAD_FAILED_MESSAGE);
      return;
    }
    lastError = NO_ERROR;
    if (found.kind === 'same') return;
    pair = found.pair;
    setCertificate(pair);
    warnedAtMs = null;
    const sha256 = toFingerprint(pair.certificate);
    log.info({ sha256, validUntil: toDay(pair.notAfterMs) }, 'tls: loaded a new certificate');
  };

  const warnIfExpiring = (): void => {
    const soon = expiresSoon(pair.notAfterMs, now());
    if (soon === null || (warnedAtMs !== null && now() - warnedAtMs < DAY_MS)) return;
    warnedAtMs = now();
    log.warn(
      { file: tls.written.cert },
      `tls: the certificate ${soon}; renew it, because browsers reject expired certificates`,
    );
  };

  warnIfExpiring();
  const timer = setInterval(() => {
    reload();
    warnIfExpiring();
  }, everyMs);
  return { reload: () => reload(true), stop: () => clearInterval(timer) };
}

const NO_ERROR: { what: string | null; seen: number } = { what: null, seen: 0 };
const RELOAD_FAILED_MESSAGE =
  'tls: the certificate or key file is invalid; using the previous certificate until it is fixed';

type ReloadResult = { kind: 'same' } | { kind: 'new'; pair: TlsPair } | { kind: 'trouble'; what: string };

/** Reads the files and compares them with the certificate in use. */
function readPair(written: TlsPaths, presented: TlsPair, files: Files, nowMs: number): ReloadResult {
  const findings = new ConfigDiagnostics();
  const texts = readTlsFiles(written, files, findings);
  if (texts?.certPem === presented.certPem && texts.keyPem === presented.keyPem) return { kind: 'same' };
  const pair = texts === null ? null : validateTlsPair(texts, written, nowMs, findings);
  // Unlike at startup, there is a previous certificate to keep.
  const invalid = pair && validityProblem(pair.certificate, written.cert, nowMs);
  if (invalid !== null) findings.problem(written.spot('cert'), invalid.what, invalid.remedy);
  else if (pair !== null) return { kind: 'new', pair };
  return { kind: 'trouble', what: findings.problems.map(formatProblem).join('; ') };
}
