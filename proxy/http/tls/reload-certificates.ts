/** Reloads the TLS certificate when its files change, and warns before it expires. */
import type { FastifyBaseLogger } from 'fastify';
import { toDay, toFingerprint } from '../../config/certificates.ts';
import type { TlsConfig, TlsPair, WrittenTls } from '../../config/config.ts';
import type { Files } from '../../config/files.ts';
import { Findings, formatProblem } from '../../config/problems.ts';
import { examinePair, expiresSoon, readTexts } from '../../config/tls.ts';
import { DAY_MS } from '../../domain/time.ts';

export type PairKeeperDeps = {
  tls: TlsConfig;
  files: Files;
  present(pair: TlsPair): void;
  log: FastifyBaseLogger;
  everyMs: number;
  now(): number;
};

export type PairKeeper = { stop(): void };

/**
 * Polls the files because file watching is unreliable: certbot replaces symlinks, Kubernetes swaps a parent
 * directory, editors replace the file, and network file systems emit no events.
 */
export function keepPair({ tls, files, present, log, everyMs, now }: PairKeeperDeps): PairKeeper {
  let { pair } = tls;
  let trouble = NO_TROUBLE;
  let warnedAtMs: number | null = null;

  const look = (): void => {
    const found = readPair(tls.written, pair, files, now());
    if (found.kind === 'trouble') {
      trouble = { what: found.what, seen: trouble.what === found.what ? trouble.seen + 1 : 1 };
      // Ignore the first failure, because the files may be partly written.
      if (trouble.seen === 2) log.warn({ reason: found.what }, STILL_THE_OLD);
      return;
    }
    trouble = NO_TROUBLE;
    if (found.kind === 'same') return;
    pair = found.pair;
    present(pair);
    warnedAtMs = null;
    const sha256 = toFingerprint(pair.certificate);
    log.info({ sha256, validUntil: toDay(pair.notAfterMs) }, 'tls: loaded a new certificate');
  };

  const warnOfItsEnd = (): void => {
    const soon = expiresSoon(pair.notAfterMs, now());
    if (soon === null || (warnedAtMs !== null && now() - warnedAtMs < DAY_MS)) return;
    warnedAtMs = now();
    log.warn(
      { file: tls.written.cert },
      `tls: the certificate ${soon}; renew it, because browsers reject expired certificates`,
    );
  };

  warnOfItsEnd();
  const timer = setInterval(() => {
    look();
    warnOfItsEnd();
  }, everyMs);
  return { stop: () => clearInterval(timer) };
}

const NO_TROUBLE: { what: string | null; seen: number } = { what: null, seen: 0 };
const STILL_THE_OLD =
  'tls: the certificate or key file is invalid; using the previous certificate until it is fixed';

type Found = { kind: 'same' } | { kind: 'new'; pair: TlsPair } | { kind: 'trouble'; what: string };

/** Reads the files and compares them with the certificate in use. */
function readPair(written: WrittenTls, presented: TlsPair, files: Files, nowMs: number): Found {
  const findings = new Findings();
  const texts = readTexts(written, files, findings);
  if (texts?.certPem === presented.certPem && texts.keyPem === presented.keyPem) return { kind: 'same' };
  const pair = texts === null ? null : examinePair(texts, written.spot, nowMs, findings);
  if (pair !== null) return { kind: 'new', pair };
  return { kind: 'trouble', what: findings.problems.map(formatProblem).join('; ') };
}
