import { isIP } from 'node:net';
import { resolve } from 'node:path';
import { X509Certificate } from 'node:crypto';
import { INVOCATION } from '../util/invocation.ts';
import { parseCertificate, parsePrivateKey, toFingerprint } from './certificates.ts';
import type { ClientPair, ClusterConfig, ClusterFiles } from './config.ts';
import type { Settings } from './file-schema.ts';
import { type Files, readPemFile, warnIfKeyExposed } from './files.ts';
import { parseHostName } from './addresses.ts';
import { readMonitoring } from './monitoring.ts';
import { quote } from './problems.ts';
import type { Section } from './section.ts';
import {
  idFromName,
  rejectDuplicates,
  parseClusterId,
  parseClusterName,
  parseEndpoint,
  parseFingerprint,
  parseLabel,
  parseLabelName,
  parseBoolean,
  type Parsed,
  invalid,
} from './values.ts';

export type ClusterSection = Section<NonNullable<Settings['clusters']>[number]>;

type ClusterReadContext = { files: Files; nowMs: number };

/** Validates one cluster. Reports the problems and returns null if it is invalid. */
export function readCluster(section: ClusterSection, context: ClusterReadContext): ClusterConfig | null {
  const { problems } = section.findings;
  const before = problems.length;
  const name = section.read('name', parseClusterName);
  const key = section.has('id') ? section.read('id', parseClusterId) : idFromName(name ?? '');
  const parseAddress = rejectDuplicates(parseEndpoint, 'is listed twice', 'remove one of them');
  const endpoints = section.list('endpoints', parseAddress);
  const members = readMembers(section);
  const labels = readLabels(section);
  const client = readClientPair(section, context);
  const server = readServerPin(section, context);
  const authority = readAuthority(section, context);
  const actions = readActions(section, client, context);
  const metricsSection = section.section('metrics');
  const metrics = metricsSection === undefined ? null : readClientPair(metricsSection, context);
  const monitoring = readMonitoring(section, context.files);
  if (name === undefined || key === undefined || client === null || server === null) return null;
  if (problems.length > before || endpoints.length === 0) return null;
  return {
    key,
    name,
    from: section.origin.from,
    endpoints,
    ...client,
    ...server,
    ...(members === undefined ? {} : { members }),
    ...(labels === undefined ? {} : { labels }),
    ...(authority === undefined ? {} : { authority }),
    ...(actions === undefined ? {} : { actions }),
    ...(metrics === null ? {} : { metrics }),
    ...(monitoring === undefined ? {} : { monitoring }),
    files: filesOf(section),
  };
}

function filesOf(section: ClusterSection): ClusterFiles {
  const pathOf = (key: 'clientCert' | 'clientKey' | 'serverCert') =>
    resolve(section.origin.directory, section.text(key) ?? '');
  const serverCert = section.has('serverCert') ? pathOf('serverCert') : null;
  const metrics = section.section('metrics');
  const metricsPath = (key: 'clientCert' | 'clientKey') =>
    resolve(section.origin.directory, metrics?.text(key) ?? '');
  return {
    clientCert: pathOf('clientCert'),
    clientKey: pathOf('clientKey'),
    serverCert,
    ...(metrics && {
      metrics: { clientCert: metricsPath('clientCert'), clientKey: metricsPath('clientKey') },
    }),
  };
}

/** Returns the endpoint overrides by member name, or undefined if none are configured. */
function readMembers(section: ClusterSection): Record<string, string> | undefined {
  const members = section.section('members');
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

function readLabels(section: ClusterSection): Record<string, string> | undefined {
  const labels = section.section('labels');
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

/** A client key is for its owner only, unless Rollcall reads it through its group. */
const OWNER_ONLY = 0;

type PairSettings = { clientCert: string; clientKey: string };

function readClientPair<Shape extends PairSettings>(
  section: Section<Shape>,
  context: ClusterReadContext,
): ClientPair | null {
  const { findings } = section;
  const certificate = readCertificate(section, 'clientCert', context);
  const keyPath = section.path('clientKey');
  const clientKeyPem = keyPath === undefined ? null : readPemFile(keyPath, context.files, findings);
  if (keyPath === undefined || clientKeyPem === null) return null;
  warnIfKeyExposed(keyPath, OWNER_ONLY, context.files, findings);
  const key = parsePrivateKey(clientKeyPem, keyPath.spot, findings);
  if (certificate === null || key === null) return null;
  const { pem: clientCertPem, parsed } = certificate;
  if (!parsed.checkPrivateKey(key)) {
    const remedy = 'use the key that was generated with clientCert';
    section.problem('does not match the client certificate', remedy, 'clientKey');
  }
  return { clientCertPem, clientKeyPem, clientCertNotAfterMs: parsed.validToDate.getTime() };
}

/**
 * Reads the actions certificate. It must differ from the polling certificate, which is in constant use and
 * should be read-only.
 */
function readActions(
  section: ClusterSection,
  pollingPair: ClientPair | null,
  context: ClusterReadContext,
): ClusterConfig['actions'] {
  const actions = section.section('actions');
  const pair = actions === undefined ? null : readClientPair(actions, context);
  const withoutLogIn = actions?.read('withoutLogIn', parseBoolean) ?? false;
  if (actions === undefined || pair === null) return undefined;
  if (pollingPair !== null && isSameCertificate(pair, pollingPair)) {
    const remedy = `create a separate certificate for actions: ${INVOCATION.publicCommand} enroll --actions TOKEN --name NAME`;
    actions.problem('is the same as the cluster client certificate', remedy, 'clientCert');
  }
  return { ...pair, withoutLogIn };
}

const isSameCertificate = (a: ClientPair, b: ClientPair): boolean =>
  toFingerprint(new X509Certificate(a.clientCertPem)) === toFingerprint(new X509Certificate(b.clientCertPem));

function readServerPin(
  section: ClusterSection,
  context: ClusterReadContext,
): Pick<ClusterConfig, 'serverFingerprint' | 'serverCertNotAfterMs'> | null {
  const [certKey, fingerprintKey] = [section.spot('serverCert').key, section.spot('serverFingerprint').key];
  const [hasCert, hasFingerprint] = [section.has('serverCert'), section.has('serverFingerprint')];
  if (hasCert && hasFingerprint) {
    section.problem(`is set together with ${certKey}`, 'keep one of the two', 'serverFingerprint');
  } else if (!hasCert && !hasFingerprint) {
    const remedy = 'specify the cluster certificate (cluster.crt) or its SHA-256 fingerprint';
    section.problem(`neither ${certKey} nor ${fingerprintKey} is set`, remedy);
  }
  if (hasCert) {
    const parsed = readCertificate(section, 'serverCert', context)?.parsed;
    if (parsed === undefined) return null;
    return { serverFingerprint: toFingerprint(parsed), serverCertNotAfterMs: parsed.validToDate.getTime() };
  }
  const serverFingerprint = section.read('serverFingerprint', parseFingerprint);
  return serverFingerprint === undefined ? null : { serverFingerprint, serverCertNotAfterMs: null };
}

/** Reads the CA that may sign a replacement for the pinned certificate, for example after an ACME renewal. */
function readAuthority(section: ClusterSection, context: ClusterReadContext): ClusterConfig['authority'] {
  const given = (['serverCa', 'serverName'] as const).filter((key) => section.has(key));
  if (given[0] === undefined) return undefined;
  if (given.length === 1) {
    const missing = given[0] === 'serverCa' ? 'serverName' : 'serverCa';
    const remedy = 'a CA is trusted for one host name only, so set both or neither';
    section.problem(`is set without ${section.spot(missing).key}`, remedy, given[0]);
    return undefined;
  }
  const name = section.read('serverName', parseServerName);
  const caPem = readCertificate(section, 'serverCa', context)?.pem;
  return name === undefined || caPem === undefined ? undefined : { caPem, name };
}

const parseServerName = (text: string): Parsed<string> => {
  const name: Parsed<string> = isIP(text) === 0 ? parseHostName(text) : { ok: true, value: text };
  const remedy = 'use the host name in the cluster certificate, such as lxd.example.org';
  return name.ok ? name : invalid(name.what, remedy);
};

/**
 * Reads the certificate file that `key` points to. Returns null if it is unset or invalid, and reports the
 * latter.
 */
function readCertificate<Shape>(
  section: Section<Shape>,
  key: keyof Shape & ('clientCert' | 'serverCert' | 'serverCa'),
  { files, nowMs }: ClusterReadContext,
): { pem: string; parsed: X509Certificate } | null {
  const path = section.path(key);
  const pem = path === undefined ? null : readPemFile(path, files, section.findings);
  const parsed = pem === null ? null : parseCertificate(pem, section.spot(key), nowMs, section.findings);
  return pem === null || parsed === null ? null : { pem, parsed };
}
