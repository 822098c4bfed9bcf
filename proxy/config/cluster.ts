import { isIP } from 'node:net';
import { resolve } from 'node:path';
import { X509Certificate } from 'node:crypto';
import { parseCertificate, parsePrivateKey, toFingerprint } from './certificates.ts';
import type { ClientPair, ClusterConfig, ClusterFiles } from './config.ts';
import type { Settings } from './file-schema.ts';
import { type Files, readPemFile, warnOfOpenKey } from './files.ts';
import { parseHostName } from './front.ts';
import { quote } from './problems.ts';
import type { Section } from './section.ts';
import {
  idFromName,
  once,
  parseClusterId,
  parseClusterName,
  parseEndpoint,
  parseFingerprint,
  parseLabel,
  parseLabelName,
  parseYesOrNo,
  type Parsed,
  wrong,
} from './values.ts';

export type WrittenCluster = Section<NonNullable<Settings['clusters']>[number]>;

type Around = { files: Files; nowMs: number };

/** Validates one cluster. Reports the problems and returns null if it is invalid. */
export function readCluster(written: WrittenCluster, around: Around): ClusterConfig | null {
  const { problems } = written.findings;
  const before = problems.length;
  const name = written.read('name', parseClusterName);
  const key = written.has('id') ? written.read('id', parseClusterId) : idFromName(name ?? '');
  const parseAddress = once(parseEndpoint, 'is listed twice', 'remove one of them');
  const endpoints = written.list('endpoints', parseAddress);
  const members = readMembers(written);
  const labels = readLabels(written);
  const client = readClientPair(written, around);
  const server = readServerPin(written, around);
  const authority = readAuthority(written, around);
  const actions = readActions(written, client, around);
  if (name === undefined || key === undefined || client === null || server === null) return null;
  if (problems.length > before || endpoints.length === 0) return null;
  return {
    key,
    name,
    from: written.place.from,
    endpoints,
    ...client,
    ...server,
    ...(members === undefined ? {} : { members }),
    ...(labels === undefined ? {} : { labels }),
    ...(authority === undefined ? {} : { authority }),
    ...(actions === undefined ? {} : { actions }),
    files: filesOf(written),
  };
}

function filesOf(written: WrittenCluster): ClusterFiles {
  const pathOf = (key: 'clientCert' | 'clientKey' | 'serverCert') =>
    resolve(written.place.directory, written.text(key) ?? '');
  const serverCert = written.has('serverCert') ? pathOf('serverCert') : null;
  return { clientCert: pathOf('clientCert'), clientKey: pathOf('clientKey'), serverCert };
}

/** Returns the endpoint overrides by member name, or undefined if none are configured. */
function readMembers(written: WrittenCluster): Record<string, string> | undefined {
  const members = written.section('members');
  if (members === undefined) return undefined;
  const names = new Map<string, string>();
  for (const name of members.keys()) {
    const endpoint = members.read(name, parseEndpoint);
    if (endpoint === undefined) continue;
    const other = names.get(endpoint);
    if (other === undefined) names.set(endpoint, name);
    else {
      const what = `${quote(endpoint)} is already the address of ${quote(other)}`;
      members.problem(what, 'give each member a unique address', name);
    }
  }
  return Object.fromEntries([...names].map(([endpoint, name]) => [name, endpoint]));
}

function readLabels(written: WrittenCluster): Record<string, string> | undefined {
  const labels = written.section('labels');
  if (labels === undefined) return undefined;
  return Object.fromEntries(
    labels.keys().flatMap((name) => {
      const named = parseLabelName(name);
      if (!named.ok) labels.problem(named.what, named.remedy, name);
      const value = labels.read(name, parseLabel);
      return value === undefined ? [] : [[name, value]];
    }),
  );
}

/** No group or other permission bits are allowed on a client key. */
const OWNER_ALONE = 0;

type PairSettings = { clientCert: string; clientKey: string };

function readClientPair<Shape extends PairSettings>(
  written: Section<Shape>,
  around: Around,
): ClientPair | null {
  const { findings } = written;
  const certificate = readCertificate(written, 'clientCert', around);
  const keyPath = written.path('clientKey');
  const clientKeyPem = keyPath === undefined ? null : readPemFile(keyPath, around.files, findings);
  if (keyPath === undefined || clientKeyPem === null) return null;
  warnOfOpenKey(keyPath, OWNER_ALONE, around.files, findings);
  const key = parsePrivateKey(clientKeyPem, keyPath.spot, findings);
  if (certificate === null || key === null) return null;
  const { pem: clientCertPem, parsed } = certificate;
  if (!parsed.checkPrivateKey(key)) {
    const remedy = 'use the key that was generated with clientCert';
    written.problem('does not match the client certificate', remedy, 'clientKey');
  }
  return { clientCertPem, clientKeyPem, clientCertNotAfterMs: parsed.validToDate.getTime() };
}

/**
 * Reads the actions certificate. It must differ from the polling certificate, which is in constant use and
 * should be read-only.
 */
function readActions(
  written: WrittenCluster,
  reading: ClientPair | null,
  around: Around,
): ClusterConfig['actions'] {
  const actions = written.section('actions');
  const pair = actions === undefined ? null : readClientPair(actions, around);
  const withoutLogIn = actions?.read('withoutLogIn', parseYesOrNo) ?? false;
  if (actions === undefined || pair === null) return undefined;
  if (reading !== null && isSameCertificate(pair, reading)) {
    const remedy = 'create a separate certificate for actions: rollcall enroll --actions TOKEN --name NAME';
    actions.problem('is the same as the cluster client certificate', remedy, 'clientCert');
  }
  return { ...pair, withoutLogIn };
}

const isSameCertificate = (a: ClientPair, b: ClientPair): boolean =>
  toFingerprint(new X509Certificate(a.clientCertPem)) === toFingerprint(new X509Certificate(b.clientCertPem));

function readServerPin(
  written: WrittenCluster,
  around: Around,
): Pick<ClusterConfig, 'serverFingerprint' | 'serverCertNotAfterMs'> | null {
  const [certKey, fingerprintKey] = [written.spot('serverCert').key, written.spot('serverFingerprint').key];
  const [hasCert, hasFingerprint] = [written.has('serverCert'), written.has('serverFingerprint')];
  if (hasCert && hasFingerprint) {
    written.problem(`is set together with ${certKey}`, 'keep one of the two', 'serverFingerprint');
  } else if (!hasCert && !hasFingerprint) {
    const remedy = 'specify the cluster certificate (cluster.crt) or its SHA-256 fingerprint';
    written.problem(`neither ${certKey} nor ${fingerprintKey} is set`, remedy);
  }
  if (hasCert) {
    const parsed = readCertificate(written, 'serverCert', around)?.parsed;
    if (parsed === undefined) return null;
    return { serverFingerprint: toFingerprint(parsed), serverCertNotAfterMs: parsed.validToDate.getTime() };
  }
  const serverFingerprint = written.read('serverFingerprint', parseFingerprint);
  return serverFingerprint === undefined ? null : { serverFingerprint, serverCertNotAfterMs: null };
}

/** Reads the CA that may sign a replacement for the pinned certificate, for example after an ACME renewal. */
function readAuthority(written: WrittenCluster, around: Around): ClusterConfig['authority'] {
  const given = (['serverCa', 'serverName'] as const).filter((key) => written.has(key));
  if (given[0] === undefined) return undefined;
  if (given.length === 1) {
    const missing = given[0] === 'serverCa' ? 'serverName' : 'serverCa';
    const remedy = 'a CA is trusted for one host name only, so set both or neither';
    written.problem(`is set without ${written.spot(missing).key}`, remedy, given[0]);
    return undefined;
  }
  const name = written.read('serverName', parseServerName);
  const caPem = readCertificate(written, 'serverCa', around)?.pem;
  return name === undefined || caPem === undefined ? undefined : { caPem, name };
}

const parseServerName = (text: string): Parsed<string> => {
  const name: Parsed<string> = isIP(text) === 0 ? parseHostName(text) : { ok: true, value: text };
  const remedy = 'use the host name in the cluster certificate, such as lxd.example.org';
  return name.ok ? name : wrong(name.what, remedy);
};

/**
 * Reads the certificate file that `key` points to. Returns null if it is unset or invalid, and reports the
 * latter.
 */
function readCertificate<Shape>(
  written: Section<Shape>,
  key: keyof Shape & ('clientCert' | 'serverCert' | 'serverCa'),
  { files, nowMs }: Around,
): { pem: string; parsed: X509Certificate } | null {
  const path = written.path(key);
  const pem = path === undefined ? null : readPemFile(path, files, written.findings);
  const parsed = pem === null ? null : parseCertificate(pem, written.spot(key), nowMs, written.findings);
  return pem === null || parsed === null ? null : { pem, parsed };
}
