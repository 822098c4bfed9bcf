import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { resolve } from 'node:path';
import { z } from 'zod';
import { INVOCATION } from '#core/util/invocation.ts';
import { parseHostName } from '../addresses.ts';
import { parseCertificate, parsePrivateKey, toFingerprint } from '../certificates.ts';
import { type Files, readPemFile, warnIfKeyExposed } from '../files.ts';
import { quote } from '../problems.ts';
import { type Section, withoutUnset } from '../section.ts';
import {
  type Parsed,
  exactlyOneOf,
  idFromName,
  invalid,
  parseClusterId,
  parseClusterName,
  parseEndpoint,
  parseFingerprint,
  parseLabel,
  parseLabelName,
} from '../values.ts';
import { CephOptions } from './ceph.ts';
import { MaintenanceOptions } from './maintenance-checks.ts';
import { MonitoringOptions, readMonitoring } from './monitoring.ts';
import { NO_NAME, flag, listOf, optionalScalar, reject, scalar, scalarOf } from './option.ts';

const PairOptions = z.strictObject({
  clientCert: scalar.describe('PEM file with the client certificate.'),
  clientKey: scalar.describe('PEM file with the unencrypted key of the client certificate.'),
});

export const ActionsOptions = PairOptions.extend({
  withoutLogIn: flag.describe('Allows actions without login, if only this machine can reach Rollcall.'),
});

export const ClusterOptions = z.strictObject({
  name: scalarOf(parseClusterName).describe('Display name of the cluster.'),
  id: scalarOf(parseClusterId).optional().describe('ID in URLs and the history. Derived from name if unset.'),
  endpoints: listOf(parseEndpoint, 'list at least one member, such as https://10.0.0.1:8443')
    .superRefine(checkEndpoints)
    .describe('HTTPS URLs of one or more members. Rollcall discovers the others.'),
  ...PairOptions.shape,
  serverCert: optionalScalar.describe('The cluster certificate, cluster.crt. Set this or serverFingerprint.'),
  serverFingerprint: scalarOf(parseFingerprint).optional().describe('SHA-256 fingerprint of cluster.crt.'),
  serverCa: optionalScalar.describe('PEM file with the CA that may issue a new cluster certificate.'),
  serverName: scalarOf(parseServerName).optional().describe('The host name for which serverCa is trusted.'),
  members: z
    .record(z.string(), scalarOf(parseEndpoint))
    .superRefine(checkMembers)
    .optional()
    .describe('URLs by member name, for members that are unreachable at their listed address.'),
  labels: z
    .record(z.string(), scalarOf(parseLabel))
    .superRefine(checkLabelNames)
    .optional()
    .describe('Labels to group and filter clusters, such as "site: vienna".'),
  actions: ActionsOptions.optional().describe('A second certificate, which enables actions.'),
  metrics: PairOptions.optional().describe('A certificate of type metrics, used to read instance usage.'),
  ...MonitoringOptions.shape,
  maintenance: MaintenanceOptions.optional().describe('Conditions for rolling maintenance.'),
  ceph: CephOptions.optional().describe("Monitors Ceph's health through its managers."),
});
type ClusterSection = Section<typeof ClusterOptions>;

/** Contains a private key. Never log this object. */
export type ClientPair = { clientCertPem: string; clientKeyPem: string; clientCertNotAfterMs: number };

/** Contains private keys. Never log this object. */
export type ClusterConfig = Omit<NonNullable<ReturnType<typeof readCluster>>, 'from' | 'files'> & {
  from: 'file' | 'environment' | 'demo';
  /** The fingerprint in the configuration. Set only if the cluster has since changed its certificate. */
  settingsFingerprint?: string;
  /** Null if the certificates were not read from files. */
  files: ClusterFiles | null;
};

/** Absolute paths. `serverCert` is null if only a fingerprint is configured. */
type ClusterFiles = {
  clientCert: string;
  clientKey: string;
  serverCert: string | null;
  metrics?: { clientCert: string; clientKey: string };
};

type ClusterReadContext = { files: Files; nowMs: number };

/** Validates one cluster. Reports the problems and returns null if it is invalid. */
export function readCluster(section: ClusterSection, context: ClusterReadContext) {
  const { problems } = section.findings;
  const before = problems.length;
  const name = section.get('name');
  const key = section.has('id') ? section.get('id') : idFromName(name ?? '');
  const endpoints = section.get('endpoints') ?? [];
  const members = section.get('members');
  const labels = section.get('labels');
  const client = readClientPair(section.at(PairOptions), context);
  const server = readServerPin(section, context);
  const authority = readAuthority(section, context);
  const actions = readActions(section.at(ActionsOptions, 'actions'), client, context);
  const metrics = readClientPair(section.at(PairOptions, 'metrics'), context) ?? undefined;
  const maintenance = section.section(MaintenanceOptions, 'maintenance');
  const ceph = section.section(CephOptions, 'ceph');
  const monitoring = readMonitoring(section.at(MonitoringOptions), { maintenance, ceph }, context.files);
  if (name === undefined || key === undefined || client === null || server === null) return null;
  if (problems.length > before || endpoints.length === 0) return null;
  return {
    /** The cluster ID in URLs, the API and the store. */
    key,
    name,
    from: section.origin.from,
    /** Unique origins in configured order, as `https://host:port`. */
    endpoints,
    ...client,
    ...server,
    ...withoutUnset({ members, labels, authority, actions, metrics }),
    ...(Object.keys(monitoring).length > 0 && { monitoring }),
    files: filesOf(section),
  };
}

/** Reads the `clusters` option of an account or a channel. */
export const readClusterIds = <Options extends z.ZodObject>(
  section: Section<Options>,
  known: readonly string[],
): string[] | undefined =>
  section.has('clusters')
    ? (section.get('clusters', listOf(exactlyOneOf(known, 'not a configured cluster'), NO_NAME)) ?? [])
    : undefined;

function filesOf(section: ClusterSection): ClusterFiles {
  const pathOf = (key: 'clientCert' | 'clientKey' | 'serverCert') =>
    resolve(section.origin.directory, section.text(key) ?? '');
  const serverCert = section.has('serverCert') ? pathOf('serverCert') : null;
  const metrics = section.section(PairOptions, 'metrics');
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

/** In this check and the next, an address that failed to parse is `z.NEVER`. */
function checkEndpoints(endpoints: string[], context: z.RefinementCtx): void {
  for (const [index, endpoint] of endpoints.entries())
    if (endpoint !== z.NEVER && endpoints.indexOf(endpoint) < index)
      reject(context, `${quote(endpoint)} is listed twice`, 'remove one of them', index);
}

function checkMembers(members: Record<string, string>, context: z.RefinementCtx): void {
  for (const [name, endpoint] of Object.entries(members)) {
    const first = Object.keys(members).find((each) => members[each] === endpoint) ?? name;
    if (endpoint === z.NEVER || first === name) continue;
    const what = `${quote(endpoint)} is already the address of ${quote(first)}`;
    reject(context, what, 'give each member a unique address', name);
  }
}

function checkLabelNames(labels: Record<string, string>, context: z.RefinementCtx): void {
  for (const name of Object.keys(labels)) {
    const parsed = parseLabelName(name);
    if (!parsed.ok) reject(context, parsed.what, parsed.remedy, name);
  }
}

/** A client key is for its owner only, unless Rollcall reads it through its group. */
const OWNER_ONLY = 0;

function readClientPair(
  section: Section<typeof PairOptions>,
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
  actions: Section<typeof ActionsOptions>,
  pollingPair: ClientPair | null,
  context: ClusterReadContext,
): (ClientPair & { withoutLogIn: boolean }) | undefined {
  const pair = readClientPair(actions.at(PairOptions), context);
  const withoutLogIn = actions.get('withoutLogIn');
  if (pair === null) return undefined;
  if (pollingPair !== null && isSameCertificate(pair, pollingPair)) {
    const remedy = `create a separate certificate for actions: ${INVOCATION.publicCommand} enroll --actions TOKEN --name NAME`;
    actions.problem('is the same as the cluster client certificate', remedy, 'clientCert');
  }
  return { ...pair, withoutLogIn };
}

const isSameCertificate = (a: ClientPair, b: ClientPair): boolean =>
  toFingerprint(new X509Certificate(a.clientCertPem)) === toFingerprint(new X509Certificate(b.clientCertPem));

/** The fingerprint has 64 lowercase hex digits. The expiry is null if only a fingerprint is configured. */
function readServerPin(
  section: ClusterSection,
  context: ClusterReadContext,
): { serverFingerprint: string; serverCertNotAfterMs: number | null } | null {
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
  const serverFingerprint = section.get('serverFingerprint');
  return serverFingerprint === undefined ? null : { serverFingerprint, serverCertNotAfterMs: null };
}

/** Reads the CA that may sign a replacement for the pinned certificate, for example after an ACME renewal. */
function readAuthority(
  section: ClusterSection,
  context: ClusterReadContext,
): { caPem: string; name: string } | undefined {
  const given = (['serverCa', 'serverName'] as const).filter((key) => section.has(key));
  if (given[0] === undefined) return undefined;
  if (given.length === 1) {
    const missing = given[0] === 'serverCa' ? 'serverName' : 'serverCa';
    const remedy = 'a CA is trusted for one host name only, so set both or neither';
    section.problem(`is set without ${section.spot(missing).key}`, remedy, given[0]);
    return undefined;
  }
  const name = section.get('serverName');
  const caPem = readCertificate(section, 'serverCa', context)?.pem;
  return name === undefined || caPem === undefined ? undefined : { caPem, name };
}

function parseServerName(text: string): Parsed<string> {
  const name: Parsed<string> = isIP(text) === 0 ? parseHostName(text) : { ok: true, value: text };
  const remedy = 'use the host name in the cluster certificate, such as lxd.example.org';
  return name.ok ? name : invalid(name.what, remedy);
}

/**
 * Reads the certificate file that `key` points to. Returns null if it is unset or invalid, and reports the
 * latter.
 */
function readCertificate<Options extends z.ZodObject>(
  section: Section<Options>,
  key: keyof Options['shape'] & ('clientCert' | 'serverCert' | 'serverCa'),
  { files, nowMs }: ClusterReadContext,
): { pem: string; parsed: X509Certificate } | null {
  const path = section.path(key);
  const pem = path === undefined ? null : readPemFile(path, files, section.findings);
  const parsed = pem === null ? null : parseCertificate(pem, section.spot(key), nowMs, section.findings);
  return pem === null || parsed === null ? null : { pem, parsed };
}
