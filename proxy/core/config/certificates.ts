import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import type { ConfigDiagnostics, ConfigLocation } from './problems.ts';

/**
 * Parses a PEM certificate, or reports a problem and returns null. An expired certificate is only a warning,
 * because the connection may still work and the UI must be able to show the expiry.
 */
export function parseCertificate(
  pem: string,
  spot: ConfigLocation,
  nowMs: number,
  findings: ConfigDiagnostics,
): X509Certificate | null {
  const certificate = parsePemCertificate(pem, spot, findings);
  if (certificate === null) return null;
  const [fromMs, untilMs] = [certificate.validFromDate.getTime(), certificate.validToDate.getTime()];
  if (untilMs <= nowMs) findings.warning(spot, `expired on ${toDay(untilMs)}`, 'renew the certificate');
  else if (fromMs > nowMs)
    findings.warning(spot, `is not valid until ${toDay(fromMs)}`, "check this machine's clock");
  return certificate;
}

/** Parses a PEM certificate without checking its validity period, or reports a problem and returns null. */
export function parsePemCertificate(
  pem: string,
  spot: ConfigLocation,
  findings: ConfigDiagnostics,
): X509Certificate | null {
  const isPem = pem.includes('-----BEGIN CERTIFICATE-----');
  const certificate = isPem ? attempt(() => new X509Certificate(pem)) : null;
  if (certificate !== null) return certificate;
  const bundle = bundleProblem(pem, 'certificate');
  if (bundle !== null) {
    findings.problem(spot, bundle.what, bundle.remedy);
    return null;
  }
  const what = pem.includes('PRIVATE KEY-----')
    ? 'contains a private key, not a certificate'
    : 'is not a PEM certificate';
  findings.problem(spot, what, 'use the file that starts with -----BEGIN CERTIFICATE-----');
  return null;
}

/** Returns the SHA-256 fingerprint as 64 lowercase hex digits. */
export function toFingerprint(certificate: X509Certificate): string {
  return certificate.fingerprint256.replaceAll(':', '').toLowerCase();
}

/** Parses an unencrypted PEM private key, or reports a problem and returns null. */
export function parsePrivateKey(
  pem: string,
  spot: ConfigLocation,
  findings: ConfigDiagnostics,
): KeyObject | null {
  if (/-----BEGIN ENCRYPTED |^Proc-Type: .*ENCRYPTED/m.test(pem)) {
    findings.problem(
      spot,
      'is encrypted with a passphrase',
      'decrypt it: openssl pkey -in OLD.key -out NEW.key',
    );
    return null;
  }
  const key = attempt(() => createPrivateKey(pem));
  const bundle = key === null ? bundleProblem(pem, 'key') : null;
  if (bundle !== null) {
    findings.problem(spot, bundle.what, bundle.remedy);
    return null;
  }
  if (key === null) {
    const what = pem.includes('BEGIN CERTIFICATE-----')
      ? 'contains a certificate, not a key'
      : 'is not a PEM private key';
    findings.problem(spot, what, 'use the file that starts with -----BEGIN PRIVATE KEY-----');
  }
  return key;
}

/** Describes a bundle that must be converted before use. Returns null for any other content. */
export function bundleProblem(
  pem: string,
  wanted: 'certificate' | 'key',
): { what: string; remedy: string } | null {
  if (pem.includes('-----BEGIN PKCS12-----')) {
    const options = wanted === 'key' ? '-nocerts -nodes -out NEW.key' : '-nokeys -out NEW.crt';
    return {
      what: 'is a PFX (PKCS #12) file',
      remedy: `extract the ${wanted}: openssl pkcs12 -in FILE.pfx ${options} (add -legacy for an older file)`,
    };
  }
  if (wanted === 'certificate' && pem.includes('-----BEGIN PKCS7-----')) {
    return {
      what: 'is a PKCS #7 file',
      remedy:
        'convert it: openssl pkcs7 -print_certs -in FILE.p7b -out NEW.crt (add -inform der for a binary file)',
    };
  }
  return null;
}

/** Formats a timestamp as a UTC date, such as `2026-11-23`. */
export function toDay(atMs: number): string {
  return new Date(atMs).toISOString().slice(0, 10);
}

const attempt = <T>(read: () => T): T | null => {
  try {
    return read();
  } catch {
    return null;
  }
};
