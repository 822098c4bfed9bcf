import { X509Certificate } from 'node:crypto';
import { toDay, toFingerprint } from '../config/certificates.ts';
import type { ClusterConfig, Config, TlsConfig } from '../config/config.ts';
import { expiresSoon } from '../config/options/tls.ts';
import type { ConfigResult } from '../config/parse-config.ts';
import { formatProblem, type Problem } from '../config/problems.ts';
import { formatDuration, formatListen, formatSize } from '../config/values.ts';
import { type PostgresLocation, formatLocation } from '../history/location/location.ts';
import { escapeControlCharacters } from '../util/escape-control-characters.ts';
import { INVOCATION } from '../util/invocation.ts';
import { describeAlerts } from './check-alerts.ts';
import { EXIT, type Output, successOutput } from './output.ts';

/** Runs `rollcall check`, which prints the effective configuration or its errors. */
export function check(result: ConfigResult, nowMs: number): Output {
  if (!result.ok) return configErrorOutput(result);
  return successOutput(describeConfig(result.config, nowMs), formatWarnings(result.warnings));
}

export function configErrorOutput({
  problems,
  warnings,
}: {
  problems: Problem[];
  warnings: Problem[];
}): Output {
  return {
    exitCode: EXIT.wrongSettings,
    stdout: '',
    stderr: formatWarnings(warnings) + formatList(problems, ''),
  };
}

/** A wrong file can have thousands of findings, which would push the first ones off the screen. */
const MAX_LINES = 50;

function formatList(findings: readonly Problem[], label: string): string {
  const more = findings.length - MAX_LINES;
  return [
    ...findings.slice(0, MAX_LINES).map((each) => escapeControlCharacters(formatProblem(each))),
    ...(more > 0 ? [`and ${more} more`] : []),
  ]
    .map((line) => `rollcall: ${label}${line}\n`)
    .join('');
}

export const formatWarnings = (warnings: readonly Problem[]): string => formatList(warnings, 'warning: ');

function describeConfig(config: Config, nowMs: number): string {
  const lines = [
    `config     ${config.source}`,
    `listen     ${config.tls === null ? 'http' : 'https'}://${formatListen(config.listen)}${config.publicUrl === null ? '' : `, public URL ${config.publicUrl}`}`,
    ...(config.tls === null ? [] : describeTls(config.tls, nowMs)),
    `access     ${describeAccess(config)}`,
    `data       ${config.dataDir}`,
    ...(config.store === null ? [] : [`store      ${describeStore(config.store)}`]),
    `intervals  member list ${formatDuration(config.rollCallIntervalMs)}, probe ${formatDuration(config.probeIntervalMs)}`,
    `history    ${describeRetention(config)}`,
    `time zone  ${config.timeZone}`,
    ...describeAlerts(config.alerts),
    ...(config.clusters.length === 0
      ? [`clusters   none: ${INVOCATION.command} start shows a simulated cluster (DEMO)`]
      : []),
    ...config.clusters.flatMap(describeCluster),
  ];
  return `${lines.map(escapeControlCharacters).join('\n')}\n`;
}

function describeEncryption({ tls }: PostgresLocation): string {
  if (tls === null) return 'not encrypted';
  if (tls.mode === 'allow') return 'not encrypted unless the server requires TLS';
  return tls.mode === 'prefer' ? 'not encrypted unless the server offers TLS' : 'using TLS';
}

const describeStore = (store: PostgresLocation): string =>
  `${formatLocation(store)}, ${describeEncryption(store)}`;

function describeTls({ written, pair }: TlsConfig, nowMs: number): string[] {
  const { certificate, names, notAfterMs } = pair;
  const soon = expiresSoon(notAfterMs, nowMs);
  return [
    `  cert     ${written.cert}, sha256 ${toFingerprint(certificate)}`,
    `  for      ${names.length === 0 ? 'no host name' : names.join(', ')}`,
    `  until    ${toDay(notAfterMs)}${soon === null ? '' : `; it ${soon}: renew it`}`,
  ];
}

function describeAccess({ access }: Config): string {
  if (access === null) return 'no login';
  const { accounts, oidc, header } = access;
  const ways = [
    ...(accounts.length === 0 ? [] : [accounts.map(({ name, role }) => `${name} (${role})`).join(', ')]),
    ...(oidc === null ? [] : [`OIDC ${oidc.issuer} as ${oidc.clientId}, redirect URI ${oidc.redirectUri}`]),
    ...(header === null ? [] : [`reverse proxy ${header.from.join(', ')} with header ${header.name}`]),
  ];
  const { idleMs, longestMs } = access.sessions;
  return `${ways.join('; ')}; sessions expire after ${formatDuration(idleMs)} idle, at most ${formatDuration(longestMs)}`;
}

function describeRetention({ history: { retention }, clusters }: Config): string {
  if (clusters.length === 0) return 'in memory only (simulated cluster)';
  const { changesMs, rawMs, minuteMs, quarterMs, maxBytes } = retention;
  return (
    `changes ${formatDuration(changesMs)}; metrics every 10 s ${formatDuration(rawMs)}, ` +
    `every minute ${formatDuration(minuteMs)}, every 15 min ${formatDuration(quarterMs)}; at most ${formatSize(maxBytes)}`
  );
}

function describeCluster(cluster: ClusterConfig): string[] {
  const client = new X509Certificate(cluster.clientCertPem);
  const until = (atMs: number | null): string => (atMs === null ? '' : `, valid until ${toDay(atMs)}`);
  return [
    `cluster    ${cluster.name}`,
    ...cluster.endpoints.map((endpoint) => `  endpoint ${endpoint}`),
    `  client   ${client.subject.replaceAll('\n', ', ')}${until(cluster.clientCertNotAfterMs)}`,
    `  server   sha256 ${cluster.serverFingerprint}${until(cluster.serverCertNotAfterMs)}`,
    ...(cluster.monitoring?.ceph?.managers ?? []).map(({ url }) => `  ceph     ${new URL(url).origin}`),
  ];
}
