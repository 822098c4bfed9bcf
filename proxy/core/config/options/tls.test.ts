import { describe, expect, it, test } from 'vitest';
import { fileWith, own, parse, problemsOf, SECRETS, warningsOf } from '../testing/settings.ts';
import { expiresSoon } from './tls.ts';

/** Returns a configuration with `tls` on lines 1 to 3. */
const tls = (cert: string, key: string, more = ''): string =>
  `tls:\n  cert: ${cert}\n  key: ${key}\n${more}${fileWith()}`;

describe('the HTTPS certificate', () => {
  it('is unset by default', () => {
    expect(parse(fileWith())).toMatchObject({ ok: true, config: { tls: null } });
  });

  const pair = {
    certPem: own.cert,
    keyPem: own.key,
    notAfterMs: Date.UTC(2028, 0, 1),
    names: ['rollcall.example.org'],
  };

  it('is read from two files and adds its non-wildcard names to hosts', () => {
    const result = parse(tls('own.crt', 'own.key', 'hosts: [board.example.org]\n'));
    expect(result).toMatchObject({
      ok: true,
      config: {
        hosts: ['board.example.org', 'rollcall.example.org'],
        tls: { pair, written: { cert: 'own.crt', key: 'own.key', directory: '/etc/rollcall' } },
      },
      warnings: [],
    });
  });

  it('is read from the environment, which overrides the file', () => {
    const env = { ROLLCALL_TLS_CERT: 'own.crt', ROLLCALL_TLS_KEY: '/etc/rollcall/own.key' };
    for (const yaml of [null, tls('missing.crt', 'missing.key')]) {
      expect(parse(yaml, env)).toMatchObject({ ok: true, config: { tls: { pair } }, warnings: [] });
    }
    const result = parse(null, env);
    expect(result.ok && result.config.source).toBe('environment');
  });
});

const CERT_REMEDY = 'use the file that starts with -----BEGIN CERTIFICATE-----';

test.each([
  [
    'a key that is missing',
    `tls: { cert: own.crt }\n`,
    'rollcall.yaml:1: tls.key: is missing; add a single value',
  ],
  [
    'a setting that does not exist',
    `tls: { cert: own.crt, key: own.key, chian: own.crt }\n`,
    'rollcall.yaml:1: tls.chian: unknown option; use cert, key',
  ],
  [
    'a value that is not a map',
    `tls: own.crt\n`,
    'rollcall.yaml:1: tls: is the single value "own.crt"; use a map (lines of "key: value")',
  ],
  [
    'a missing file',
    tls('nope.crt', 'own.key'),
    `rollcall.yaml:2: tls.cert: cannot read "nope.crt": no such file; use the path of a PEM file, relative to /etc/rollcall`,
  ],
  [
    'an unreadable file',
    tls('locked.crt', 'own.key'),
    `rollcall.yaml:2: tls.cert: cannot read "locked.crt": permission denied; use the path of a PEM file, relative to /etc/rollcall`,
  ],
  [
    'a key in place of the certificate',
    tls('own.key', 'own.key'),
    `rollcall.yaml:2: tls.cert: contains a private key, not a certificate; ${CERT_REMEDY}`,
  ],
  [
    'an invalid certificate',
    tls('notes.txt', 'own.key'),
    `rollcall.yaml:2: tls.cert: is not a PEM certificate; ${CERT_REMEDY}`,
  ],
  [
    'a key with a passphrase',
    tls('own.crt', 'encrypted.key'),
    'rollcall.yaml:3: tls.key: is encrypted with a passphrase; decrypt it: openssl pkey -in OLD.key -out NEW.key',
  ],
  [
    'the key of another certificate',
    tls('own.crt', 'other.key'),
    'rollcall.yaml:3: tls.key: does not match the certificate; use the matching key, and put the server certificate first in the certificate file',
  ],
  [
    "the issuer's certificate before its own",
    tls('own-chain-first.crt', 'own.key'),
    'rollcall.yaml:3: tls.key: does not match the certificate; use the matching key, and put the server certificate first in the certificate file',
  ],
  [
    'a chain that is damaged',
    tls('own-damaged-chain.crt', 'own.key'),
    'rollcall.yaml:2: tls.cert: cannot be used for TLS: its key or signature is too weak, or its chain is corrupt; use a certificate and chain issued by certbot or a company CA',
  ],
])('reports one error for %s', (_title, yaml, line) => {
  const text = yaml.includes('clusters:') ? yaml : yaml + fileWith();
  const problems = problemsOf(parse(text));
  expect(problems).toEqual([line]);
  for (const secret of SECRETS) expect(problems.join()).not.toContain(secret);
});

test('rejects setting only one of the two TLS variables', () => {
  expect(problemsOf(parse(null, { ROLLCALL_TLS_CERT: 'own.crt' }))).toEqual([
    'environment: ROLLCALL_TLS_KEY: is required with ROLLCALL_TLS_CERT; set it, or unset the other',
  ]);
  expect(problemsOf(parse(null, { ROLLCALL_TLS_KEY: 'own.key' }))).toEqual([
    'environment: ROLLCALL_TLS_CERT: is required with ROLLCALL_TLS_KEY; set it, or unset the other',
  ]);
  expect(problemsOf(parse(null, { ROLLCALL_TLS_CRT: 'own.crt' }))).toEqual([
    'environment: ROLLCALL_TLS_CRT: unknown variable "ROLLCALL_TLS_CRT"; did you mean ROLLCALL_TLS_CERT?',
  ]);
});

test.each([
  [
    'a key that everybody can read',
    tls('own.crt', 'world-open.key'),
    'rollcall.yaml:3: tls.key: the key can be read by others (mode 0644); chmod 640 the file',
  ],
  [
    'a certificate that expires soon',
    tls('soon.crt', 'soon.key'),
    'rollcall.yaml:2: tls.cert: expires on 2026-11-26, in 3 days; renew the certificate',
  ],
  [
    'a host that the certificate does not cover',
    tls('own.crt', 'own.key', 'hosts: [board]\n'),
    'rollcall.yaml:2: tls.cert: does not cover "board", which is listed in hosts or publicUrl, so browsers will show a warning; reissue the certificate with this name, or remove the name',
  ],
  [
    'a certificate with only an email address',
    tls('for-mail.crt', 'for-mail.key'),
    'rollcall.yaml:2: tls.cert: has no host name or IP address (subjectAltName), so browsers reject it; get a certificate for the host name that browsers use',
  ],
  [
    'a certificate without subjectAltName',
    tls('nameless.crt', 'nameless.key'),
    'rollcall.yaml:2: tls.cert: has no host name or IP address (subjectAltName), so browsers reject it; get a certificate for the host name that browsers use',
  ],
])('warns about %s', (_title, yaml, line) => {
  const result = parse(yaml);
  expect(result.ok).toBe(true);
  expect(warningsOf(result)).toEqual([line]);
});

test.each([
  ['expired', 'expired on 2026-01-01; renew the certificate'],
  ['early', "is not valid until 2036-01-01; check this machine's clock"],
])('serves an %s certificate with a warning', (name, warning) => {
  const result = parse(tls(`${name}.crt`, `${name}.key`));
  expect(result).toMatchObject({ ok: true, config: { tls: { written: { cert: `${name}.crt` } } } });
  expect(warningsOf(result)).toContain(`rollcall.yaml:2: tls.cert: ${warning}`);
});

test('accepts a group-readable key without a warning', () => {
  expect(warningsOf(parse(tls('own.crt', 'group.key')))).toEqual([]);
});

test.each([
  [14.1, null],
  [14, 'expires on 2026-01-15, in 14 days'],
  [1.5, 'expires on 2026-01-02, in 1 day'],
  [0.1, 'expires on 2026-01-01, in less than a day'],
  [0, 'expired on 2026-01-01'],
  [-400, 'expired on 2024-11-27'],
])('expiresSoon handles a certificate with %d days left', (days, said) => {
  const nowMs = Date.UTC(2026, 0, 1);
  expect(expiresSoon(nowMs + days * 86_400_000, nowMs)).toBe(said);
});

describe('browser compatibility of the certificate', () => {
  const remedy = 'get a server certificate with a P-256 (prime256v1) or RSA key';
  it.each([
    ['p521', 'has a key on the curve secp521r1, which browsers reject (ERR_SSL_VERSION_OR_CIPHER_MISMATCH)'],
    ['ed25519', 'has a key of type ed25519, which browsers reject (ERR_SSL_VERSION_OR_CIPHER_MISMATCH)'],
    ['for-clients', 'is not a server certificate (extendedKeyUsage), so browsers reject it'],
    ['for-signing', 'does not allow digital signatures (keyUsage), so browsers reject it'],
    ['demanding', 'has an unknown critical extension (1.3.6.1.4.1.99999.1), so browsers reject it'],
  ])('warns about the certificate %s', (name, what) => {
    const result = parse(tls(`${name}.crt`, `${name}.key`));
    expect(result.ok).toBe(true);
    expect(warningsOf(result)).toEqual([`rollcall.yaml:2: tls.cert: ${what}; ${remedy}`]);
  });

  it('warns about a validity period that macOS and iOS reject', () => {
    expect(warningsOf(parse(tls('for-years.crt', 'for-years.key')))).toEqual([
      'rollcall.yaml:2: tls.cert: is valid for 3652 days, and browsers on macOS and iOS reject more than 825; get a certificate that is valid for one year',
    ]);
  });

  it('accepts a server certificate without a warning', () => {
    expect(warningsOf(parse(tls('for-servers.crt', 'for-servers.key')))).toEqual([]);
  });
});
