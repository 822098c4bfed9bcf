import 'reflect-metadata';
import { generateKeyPairSync } from 'node:crypto';
import {
  Extension,
  KeyUsageFlags,
  KeyUsagesExtension,
  SubjectAlternativeNameExtension,
} from '@peculiar/x509';
import type { Files } from '../files.ts';
import { type ConfigResult, type ConfigSources, parseConfig } from '../parse-config.ts';
import { formatProblem } from '../problems.ts';
import { makePair } from './certificates.ts';

export const NOW_MS = Date.UTC(2026, 10, 23);
const [PAST, FUTURE, LONG_AGO] = [new Date('2026-01-01'), new Date('2036-01-01'), new Date('2020-01-01')];

/** Browsers reject certificates that are valid for many years. */
const UNTIL = new Date('2028-01-01');
export const client = await makePair('rollcall', PAST, FUTURE);
export const server = await makePair('cluster', PAST, FUTURE);
const expired = await makePair('expired', LONG_AGO, PAST);
const early = await makePair('early', FUTURE, new Date('2040-01-01'));
export const own = await makePair('rollcall', PAST, UNTIL, ['Rollcall.example.org', '*.example.org']);
const soon = await makePair('soon', PAST, new Date(NOW_MS + 3.5 * 86_400_000), ['rollcall.example.org']);
const NAMES = ['rollcall.example.org'];
const p521 = await makePair('p521', PAST, UNTIL, NAMES, { key: 'P-521' });
const ed25519 = await makePair('ed25519', PAST, UNTIL, NAMES, { key: 'Ed25519' });
const forClients = await makePair('client', PAST, UNTIL, NAMES, { only: 'clientAuth' });
const forYears = await makePair('years', PAST, FUTURE, NAMES);
const nameless = await makePair('nameless', PAST, UNTIL);
const forSigning = await makePair('authority', PAST, UNTIL, NAMES, {
  also: [new KeyUsagesExtension(KeyUsageFlags.keyCertSign | KeyUsageFlags.cRLSign, true)],
});
const forMail = await makePair('mail', PAST, UNTIL, [], {
  also: [new SubjectAlternativeNameExtension([{ type: 'email', value: 'admin@example.org' }])],
});
const demanding = await makePair('demanding', PAST, UNTIL, NAMES, {
  also: [new Extension('1.3.6.1.4.1.99999.1', true, new Uint8Array([5, 0]))],
});
const forServers = await makePair('server', PAST, UNTIL, NAMES, { only: 'serverAuth' });
const encryptedKey = generateKeyPairSync('ec', {
  namedCurve: 'P-256',
  publicKeyEncoding: { type: 'spki', format: 'pem' },
  privateKeyEncoding: { type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'secret' },
}).privateKey;

/** The in-memory file system. See `parse` for the file modes. */
const FILES: Record<string, string> = {
  '/etc/rollcall/client.crt': client.cert,
  '/etc/rollcall/client.key': client.key,
  '/etc/rollcall/open.key': client.key,
  '/etc/rollcall/cluster.crt': server.cert,
  '/etc/rollcall/other.key': server.key,
  '/etc/rollcall/expired.crt': expired.cert,
  '/etc/rollcall/expired.key': expired.key,
  '/etc/rollcall/early.crt': early.cert,
  '/etc/rollcall/encrypted.key': encryptedKey,
  '/etc/rollcall/garbage.crt': '-----BEGIN CERTIFICATE-----\nZ2FyYmFnZQ==\n-----END CERTIFICATE-----\n',
  '/etc/rollcall/notes.txt': 'not a key',
  '/etc/rollcall/own.crt': own.cert,
  '/etc/rollcall/own.key': own.key,
  '/etc/rollcall/group.key': own.key,
  '/etc/rollcall/world-open.key': own.key,
  '/etc/rollcall/own-damaged-chain.crt': `${own.cert}\n-----BEGIN CERTIFICATE-----\nZ2FyYmFnZQ==\n-----END CERTIFICATE-----\n`,
  '/etc/rollcall/own-chain-first.crt': `${server.cert}\n${own.cert}`,
  '/etc/rollcall/soon.crt': soon.cert,
  '/etc/rollcall/soon.key': soon.key,
  '/etc/rollcall/early.key': early.key,
  '/etc/rollcall/p521.crt': p521.cert,
  '/etc/rollcall/p521.key': p521.key,
  '/etc/rollcall/ed25519.crt': ed25519.cert,
  '/etc/rollcall/ed25519.key': ed25519.key,
  '/etc/rollcall/for-clients.crt': forClients.cert,
  '/etc/rollcall/for-clients.key': forClients.key,
  '/etc/rollcall/for-years.crt': forYears.cert,
  '/etc/rollcall/for-years.key': forYears.key,
  '/etc/rollcall/nameless.crt': nameless.cert,
  '/etc/rollcall/nameless.key': nameless.key,
  '/etc/rollcall/for-signing.crt': forSigning.cert,
  '/etc/rollcall/for-signing.key': forSigning.key,
  '/etc/rollcall/for-mail.crt': forMail.cert,
  '/etc/rollcall/for-mail.key': forMail.key,
  '/etc/rollcall/demanding.crt': demanding.cert,
  '/etc/rollcall/demanding.key': demanding.key,
  '/etc/rollcall/for-servers.crt': forServers.cert,
  '/etc/rollcall/for-servers.key': forServers.key,
  '/etc/rollcall/oidc.secret': 'the secret of the file\n',
  '/etc/rollcall/open.secret': 'the secret of the file\n',
  '/etc/rollcall/empty.secret': '\n',
};

/** Lines of key material that must never appear in output. Short final lines are excluded. */
export const SECRETS = [
  client.key,
  server.key,
  expired.key,
  own.key,
  soon.key,
  early.key,
  encryptedKey,
].flatMap((pem) => pem.split('\n').filter((line) => line.length >= 48 && !line.startsWith('-----')));

/**
 * Parses a configuration in /etc/rollcall. `yaml` is the content of rollcall.yaml, or null if the file does
 * not exist.
 */
export function parse(
  yaml: string | null,
  env: ConfigSources['env'] = {},
  flags: ConfigSources['flags'] = {},
): ConfigResult {
  const contents = yaml === null ? FILES : { ...FILES, '/etc/rollcall/rollcall.yaml': yaml };
  const text = new Map(Object.entries(contents));
  const files: Files = {
    read: (path) => text.get(path) ?? fail(path === '/etc/rollcall/locked.crt' ? 'EACCES' : 'ENOENT'),
    accessClass: () => 'owner',
    mode: (path) =>
      /open\.(?:key|secret)$/.test(path) ? 0o100_644 : path.endsWith('group.key') ? 0o100_640 : 0o100_600,
  };
  return parseConfig({ env, flags, cwd: '/etc/rollcall', files, nowMs: NOW_MS });
}

function fail(code: string): never {
  throw Object.assign(new Error(code), { code });
}

export function problemsOf(result: ConfigResult): string[] {
  return result.ok ? [] : result.problems.map(formatProblem);
}

export function warningsOf(result: ConfigResult): string[] {
  return result.warnings.map(formatProblem);
}

/** Returns a file with one valid cluster. `lines` replaces individual lines, and '' removes one. */
export function fileWith(lines: Record<string, string> = {}): string {
  const good: Record<string, string> = {
    name: 'name: prod',
    endpoints: 'endpoints: ["https://10.0.0.1:8443"]',
    clientCert: 'clientCert: client.crt',
    clientKey: 'clientKey: client.key',
    serverCert: 'serverCert: cluster.crt',
  };
  const body = Object.values({ ...good, ...lines }).filter((line) => line !== '');
  return `clusters:\n  - ${body.join('\n    ')}\n`;
}

/** The same valid cluster, defined in the environment. */
export const GOOD_ENVIRONMENT = {
  LXD_ENDPOINTS: 'https://10.0.0.1:8443, https://10.0.0.2',
  LXD_CLIENT_CERT: 'client.crt',
  LXD_CLIENT_KEY: 'client.key',
  LXD_SERVER_CERT: 'cluster.crt',
};
