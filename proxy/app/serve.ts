/** Starts and stops the service: the store, cluster polling, authentication and the HTTP server. */

import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import type { FastifyBaseLogger, FastifyInstance } from 'fastify';
import { openClusters, type Clusters } from '../core/cluster/clusters.ts';
import { createEndpointCache } from '../core/cluster/endpoint-cache.ts';
import { createPinStore } from '../core/cluster/pin-store.ts';
import { type ConfigReloader, FILE_CHECK_INTERVAL_MS, watchConfig } from '../core/cluster/reload.ts';
import type { Config, TlsConfig } from '../core/config/config.ts';
import { systemFiles } from '../core/config/files.ts';
import type { ConfigResult } from '../core/config/parse-config.ts';
import { type StoreLocation, configuredLocation } from '../core/history/location/location.ts';
import { damageAdvice } from '../core/history/remedy.ts';
import { lastChangeId } from '../core/history/resume/saved-state.ts';
import type { HistoryStore } from '../core/history/store.ts';
import { startUpkeep } from '../core/history/upkeep/upkeep.ts';
import type { Enroller } from '../core/http/enroller.ts';
import { createPlainHttpHandler } from '../core/http/tls/plain-http.ts';
import { type CertificateReloader, startCertificateReloader } from '../core/http/tls/reload-certificates.ts';
import { type TlsServer, createTlsServer } from '../core/http/tls/server.ts';
import { watchClockJumps } from '../core/util/monotonic-clock.ts';
import type { NetworkIdentity } from '../core/util/network-identity.ts';
import { buildApp } from './app.ts';
import { waitForFreePort } from './free-port.ts';
import { startAuth } from './start-auth.ts';

export type ServeDeps = {
  config: Config;
  log: FastifyBaseLogger;
  version: string;
  staticDir: string | null;
  enrolling: Enroller;
  /** Re-reads the configuration and the files it refers to. */
  readSettings(): ConfigResult;
  /**
   * Restarts the service with a new configuration. Returns the reason if that is not possible, otherwise
   * null.
   */
  replace(read: ConfigResult): string | null;
  /** After a restart, the port of the previous service. It is reused so that browsers can reconnect. */
  port?: number | undefined;
  /** When a reload stopped the previous service of this process. */
  reloadedAtMs?: number | undefined;
  /** A null location selects an in-memory store, for the demo. The service closes the store. */
  openStore(place: StoreLocation | null): Promise<HistoryStore>;
  /** Without it, Rollcall does not look for its own host in the clusters. */
  networkIdentity?: () => NetworkIdentity;
  now(): number;
  random(): number;
};

export type Service = {
  url: string;
  app: FastifyInstance;
  /** Reads the configuration and the certificates without waiting for the next periodic check. */
  reload(): void;
  /** Resolves after polling, all connections and the demo cluster have stopped. */
  close(): Promise<void>;
};

/** How long to wait for the port of the previous service to become free. */
const PORT_WAIT_TIMEOUT_MS = 10_000;

/** Rejects with the system error (such as EADDRINUSE or EACCES) if it cannot listen on the address. */
export async function serve(deps: ServeDeps): Promise<Service> {
  const { config, log, now, random } = deps;
  const demo = config.clusters.length === 0 ? await (await import('./lazy-modules.ts')).startDemo(now) : null;
  const configured = demo === null ? config.clusters : [demo.cluster];
  if (demo !== null) log.warn('DEMO: no cluster is configured, so a simulated one is shown');
  const endpointCache = createEndpointCache(config.dataDir, (error) => {
    log.warn(
      { err: error },
      'could not save the member addresses; they will be rediscovered after a restart',
    );
  });
  const startedAtMs = now();
  const inUse =
    config.store === null || demo !== null
      ? null
      : await (await import('./lazy-modules.ts')).resolveLocationAtStartup(config, (text) => log.warn(text));
  const place = demo === null ? (inUse ?? configuredLocation(config)) : null;
  const store = await deps.openStore(place);
  const demoHistoryError = await demo?.writeHistory(store, config);
  if (demoHistoryError) log.warn({ reason: demoHistoryError }, 'could not generate the demo history');
  const peers =
    place === null || typeof place === 'string'
      ? null
      : (await import('./lazy-modules.ts')).openPeers({
          place,
          name: `${hostname()}:${config.listen.port}`,
          log,
          now,
        });
  const run = randomUUID();
  const clusters = await openClusters(configured, {
    store,
    run,
    reloadedAtMs: deps.reloadedAtMs,
    lastChangeId: await lastChangeId(store, now()),
    addresses: demo === null ? endpointCache : null,
    ...(demo === null ? { pins: createPinStore(config.dataDir), networkIdentity: deps.networkIdentity } : {}),
    rollCallIntervalMs: config.rollCallIntervalMs,
    probeIntervalMs: config.probeIntervalMs,
    log,
    now,
    random,
  });
  logChanges(clusters, log);
  const stopUpkeep = startUpkeep(store, config.history.retention, { now }, ({ kind, message }) => {
    const problem = 'cannot delete or summarize old history';
    const advice = damageAdvice(kind);
    if (advice !== undefined) log.error({ reason: message }, `${problem}; ${advice}`);
    else log.warn({ reason: message }, `${problem}; retrying every minute`);
  });

  const auth = await startAuth({ config, store, peers, demo: demo !== null, log, now });
  const served = { hosts: new Set(config.hosts), root: auth.access.root };
  const tls =
    config.tls === null
      ? null
      : createTlsServer(config.tls.pair, createPlainHttpHandler(served, { log, now }));
  let reloading: ConfigReloader | null = null;
  const app = await buildApp({
    ...(demo !== null && { demoFeature: demo.feature }),
    reloadProblem: () => reloading?.problem() ?? null,
    config,
    clusters,
    clusterConfigs: () => clusters.all().map((cluster) => cluster.config()),
    store,
    storeLocation: place,
    peers,
    ...auth,
    enroller: deps.enrolling,
    tls,
    log,
    version: deps.version,
    run,
    startedAtMs,
    staticDir: deps.staticDir,
    now,
  });
  const certificateWatcher =
    tls === null || config.tls === null ? null : watchCertificate(config.tls, tls, deps);
  let stopClockWatch: (() => void) | null = null;
  const stopPolling = async (): Promise<void> => {
    await (peers ?? clusters).stop();
  };
  const close = async (): Promise<void> => {
    stopClockWatch?.();
    certificateWatcher?.stop();
    await reloading?.stop();
    stopUpkeep();
    await Promise.all([app.close(), stopPolling()]);
    await store.close();
    await clusters.close();
    await demo?.close();
  };
  try {
    const address = { ...config.listen, port: deps.port ?? config.listen.port };
    if (deps.port !== undefined) await waitForFreePort(address, PORT_WAIT_TIMEOUT_MS);
    const url = await app.listen(address);
    if (peers === null) clusters.start();
    else await peers.start(clusters);
    stopClockWatch = watchClockJumps(now, (byMs) => {
      log.warn({ byMs }, 'the system clock was changed');
      clusters.onClockJump(byMs);
    });
    reloading = watchConfig({
      running: config,
      readConfig: deps.readSettings,
      applyClusters: clusters.reconfigure,
      replace: deps.replace,
      suspendAccounts(names) {
        auth.passwords?.suspend(names);
        auth.access.checkSessions();
      },
      now,
      log,
      everyMs: FILE_CHECK_INTERVAL_MS,
    });
    const reload = (): void => {
      certificateWatcher?.reload();
      reloading?.reload();
    };
    return { url, app, reload, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Reloads the TLS certificate when its files change. */
const watchCertificate = (
  tls: TlsConfig,
  { setCertificate }: TlsServer,
  { log, now }: ServeDeps,
): CertificateReloader =>
  startCertificateReloader({
    tls,
    files: systemFiles,
    setCertificate,
    log,
    everyMs: FILE_CHECK_INTERVAL_MS,
    now,
  });

/** Logs one line per cluster change, oldest first. */
function logChanges(clusters: Clusters, log: FastifyBaseLogger): void {
  clusters.listen((cluster, _view, { changes }) => {
    for (const { kind, member, before, after, note } of changes.toReversed()) {
      log.info({ cluster, kind, member, before, after, note }, 'change');
    }
  });
}
