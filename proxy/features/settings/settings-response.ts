/**
 * Builds the `/api/settings` response. Fields are listed explicitly so that new `Config` fields are never
 * exposed by accident.
 */

import { X509Certificate } from 'node:crypto';
import { toFingerprint } from '#core/config/certificates.ts';
import type { AccessConfig, ClientPair, ClusterConfig, Config, TlsPair } from '#core/config/config.ts';
import { formatListen, isLoopback } from '#core/config/values.ts';
import type { ActionsRights, ClusterSettings, LoginSettings, SettingsResponse } from '#core/wire/settings.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

type RunningCluster = { cluster: ClusterConfig; snapshot: ClusterSnapshot; rights?: ActionsRights | null };

/** Runtime state that can differ from the configuration at startup. */
export type RuntimeState = {
  version: string;
  startedAtMs: number;
  nowMs: number;
  /** The clusters being polled, each with its latest snapshot. */
  clusters: readonly RunningCluster[];
  /** The certificate in use, or null for plain HTTP. */
  pair: TlsPair | null;
  /** The bound port, which the OS may have chosen. Null until the server is listening. */
  port: number | null;
  /**
   * The path and size of the history file. For PostgreSQL, `path` is the database URL and `bytes` is null.
   * Null for an in-memory store.
   */
  file: { path: string; bytes: number | null } | null;
};

export function buildSettingsResponse(config: Config, running: RuntimeState): SettingsResponse {
  const { listen, publicUrl, trustedProxies, hosts, access } = config;
  const { pair, file } = running;
  const { changesMs, rawMs, minuteMs, quarterMs, maxBytes } = config.history.retention;
  return {
    nowMs: running.nowMs,
    clusters: running.clusters.map(clusterOf),
    access: {
      logIn: access === null ? null : loginSettingsOf(access),
      listen: formatListen({ host: listen.host, port: running.port ?? listen.port }),
      loopback: isLoopback(listen.host),
      publicUrl,
      trustedProxies,
      tls: pair && {
        fingerprint: toFingerprint(pair.certificate),
        notAfterMs: pair.notAfterMs,
        names: pair.names,
      },
      hosts,
    },
    record: {
      // A configured database may be ignored in favor of the file. Only a file has a size.
      store: file === null ? 'memory' : file.bytes === null ? 'postgres' : 'sqlite',
      file: file?.path ?? null,
      bytes: file?.bytes ?? null,
      retention: { changesMs, rawMs, minuteMs, quarterMs, maxBytes },
    },
    program: {
      version: running.version,
      startedAtMs: running.startedAtMs,
      rollCallIntervalMs: config.rollCallIntervalMs,
      probeIntervalMs: config.probeIntervalMs,
      timeZone: config.timeZone,
      configFile: config.file,
      source: config.source,
    },
  };
}

export const fingerprintOf = ({ clientCertPem }: ClientPair): string =>
  toFingerprint(new X509Certificate(clientCertPem));

/** The demo's certificates never expire. */
const expiryOf = ({ clientCertNotAfterMs }: ClientPair): number | null =>
  Number.isFinite(clientCertNotAfterMs) ? clientCertNotAfterMs : null;

function clusterOf({ cluster, snapshot, rights = null }: RunningCluster): ClusterSettings {
  const { key, name, from, endpoints, serverFingerprint, actions, metrics } = cluster;
  const { certificates, trust, recording } = snapshot;
  return {
    key,
    name,
    from,
    product: snapshot.cluster.product,
    serverVersion: snapshot.cluster.serverVersion,
    ...(snapshot.cluster.hasIdentities === undefined ? {} : { hasIdentities: true }),
    endpoints,
    pin: serverFingerprint,
    grant: trust.grant,
    ...(cluster.monitoring?.allowWriteAccess === true && { allowWriteAccess: true }),
    ...(metrics && {
      metricsNotAfterMs: metrics.clientCertNotAfterMs,
      metricsFingerprint: fingerprintOf(metrics),
    }),
    ...(actions && {
      actions: {
        fingerprint: fingerprintOf(actions),
        notAfterMs: expiryOf(actions),
        withoutLogIn: actions.withoutLogIn,
        rights,
      },
    }),
    clientFingerprint: fingerprintOf(cluster),
    clientNotAfterMs: expiryOf(cluster),
    serverNotAfterMs: certificates.serverNotAfterMs ?? cluster.serverCertNotAfterMs,
    recording,
  };
}

function loginSettingsOf({ accounts, oidc, header, sessions }: AccessConfig): LoginSettings {
  const numberOf = (role: 'operator' | 'viewer'): number =>
    accounts.filter((account) => account.role === role).length;
  return {
    accounts: { operator: numberOf('operator'), viewer: numberOf('viewer') },
    provider: oidc && { host: new URL(oidc.issuer).host, label: oidc.label },
    header: header && { name: header.name, from: [...header.from] },
    sessions: { idleMs: sessions.idleMs, longestMs: sessions.longestMs },
  };
}
