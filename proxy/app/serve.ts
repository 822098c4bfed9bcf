/** Everything that runs while Rollcall serves: a roll call for each cluster, the board, the HTTP side. */
import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import type { FastifyBaseLogger, FastifyInstance } from 'fastify';
import { buildApp } from './app.ts';
import { openClusters, type Clusters } from '../cluster/clusters.ts';
import { createPinMemory } from '../cluster/pin-memory.ts';
import { type Reloading, reloadSettings } from '../cluster/reload.ts';
import type { Config, TlsConfig } from '../config/config.ts';
import { systemFiles } from '../config/files.ts';
import { isLoopback } from '../config/values.ts';
import type { ConfigResult } from '../config/parse-config.ts';
import { type Place, bytesOnDisk, nameOfPlace, placeOf } from '../history/place.ts';
import type { PlaceInUse } from '../history/place-in-use.ts';
import { lastChangeId } from '../history/recall.ts';
import type { HistoryStore } from '../history/store.ts';
import { untilFree } from './free-port.ts';
import { refusePlainHttp } from '../http/plugins/errors.ts';
import { createEndpointMemory } from '../cluster/endpoint-memory.ts';
import { startAlerts } from '../features/alerts/alerts.ts';
import { startSharedAlerts } from '../features/alerts/shared-alerts.ts';
import { send } from '../features/alerts/send.ts';
import type { Enrolling } from '../features/enroll/routes.ts';
import { watchForLeaps } from '../steady-clock.ts';
import { tellSettings } from '../features/settings/settings-answer.ts';
import { type PairKeeper, keepPair } from '../http/tls/reload-certificates.ts';
import { type TlsFront, createTlsFront } from '../http/tls/server.ts';
import { startLogIns } from './start-auth.ts';
import { startUpkeep } from '../history/upkeep.ts';

export type ServeDeps = {
  config: Config;
  log: FastifyBaseLogger;
  version: string;
  staticDir: string | null;
  /** Enrols a cluster into the settings. */
  enrolling: Enrolling;
  /** Reads the settings again, and the files that they name. */
  readSettings(): ConfigResult;
  /** Ends this service, and has another one with these settings take its place; says why that can't be, or null. */
  replace(read: ConfigResult): string | null;
  /** The port of the service before this one, which browsers know; undefined: there was none. */
  port?: number | undefined;
  /** Opens the store of the past; null: what is shown is made up, and kept nowhere. Closed with the rest. */
  openStore(place: Place | null): Promise<HistoryStore>;
  now(): number;
  random(): number;
};

export type Service = {
  /** Where it listens, as a URL. */
  url: string;
  app: FastifyInstance;
  /** Ends roll calls, streams, connections and the simulated cluster; resolves when all are gone. */
  close(): Promise<void>;
};

/** How long it is waited for the port that the service before this one had. */
const OURS_AGAIN_WITHIN_MS = 10_000;
/** Small files: their reading is not to be noticed. */
const LOOK_AT_FILES_EVERY_MS = 5000;

/** Starts all of it. Rejects with the system's error when the address can't be listened on (EADDRINUSE, EACCES, ...). */
export async function serve(deps: ServeDeps): Promise<Service> {
  const { config, log, now, random } = deps;
  const demo = config.clusters.length === 0 ? await (await import('./lazy-modules.ts')).startDemo(now) : null;
  const configured = demo === null ? config.clusters : [demo.cluster];
  if (demo !== null) log.warn('DEMO: no cluster is configured, so a simulated one is shown');
  const memory = createEndpointMemory(config.dataDir, (error) => {
    log.warn(
      { err: error },
      'the addresses of members could not be kept; they are learned anew after a restart',
    );
  });
  const startedAtMs = now();
  const inUse =
    config.store === null || demo !== null
      ? null
      : await (await import('./lazy-modules.ts')).placeInUse(config);
  if (inUse !== null) tellPassedOver(inUse, log);
  const place = demo === null ? (inUse?.place ?? placeOf(config)) : null;
  const store = await deps.openStore(place);
  const unwritten = await demo?.writePast(store, config);
  if (unwritten) log.warn({ reason: unwritten }, 'the demo has no past');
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
    lastChangeId: await lastChangeId(store, now()),
    addresses: demo === null ? memory : null,
    ...(demo === null ? { pins: createPinMemory(config.dataDir) } : {}),
    rollCallIntervalMs: config.rollCallIntervalMs,
    probeIntervalMs: config.probeIntervalMs,
    log,
    now,
    random,
  });
  logChanges(clusters, log);
  const stopUpkeep = startUpkeep(store, config.history.retention, { now });

  const logIns = await startLogIns({ config, store, peers, demo: demo !== null, log, now });
  const { alerts: settings, publicUrl } = config;
  const alerting = { settings, clusters, store, publicUrl, send, log, now };
  const alerts = await (peers === null ? startAlerts(alerting) : startSharedAlerts(alerting, peers));
  const tls = config.tls === null ? null : createTlsFront(config.tls.pair, refusePlainHttp);
  let port: number | null = null;
  const app = await buildApp({
    clusters,
    store,
    hosts: config.hosts,
    enrolling: mayEnrol(config) ? deps.enrolling : null,
    ...logIns,
    alerts,
    peers,
    settings: () =>
      tellSettings(config, {
        version: deps.version,
        startedAtMs,
        nowMs: now(),
        clusters: clusters.all().map((each) => ({ cluster: each.config(), snapshot: each.view().snapshot })),
        pair: tls?.presented() ?? null,
        port,
        file:
          place === null
            ? null
            : { path: nameOfPlace(place), bytes: typeof place === 'string' ? bytesOnDisk(place) : null },
      }),
    tls,
    log,
    version: deps.version,
    run,
    beatMs: config.rollCallIntervalMs,
    staticDir: deps.staticDir,
    now,
  });
  const keeper = tls === null || config.tls === null ? null : keepPresented(config.tls, tls, deps);
  let reloading: Reloading | null = null;
  let stopLeaps: (() => void) | null = null;
  const stopPolling = async (): Promise<void> => {
    await (peers ?? clusters).stop();
  };
  const close = async (): Promise<void> => {
    stopLeaps?.();
    keeper?.stop();
    await reloading?.stop();
    stopUpkeep();
    alerts.stop();
    await Promise.all([app.close(), stopPolling().then(() => store.close())]);
    await clusters.close();
    await demo?.close();
  };
  try {
    const address = { ...config.listen, port: deps.port ?? config.listen.port };
    if (deps.port !== undefined) await untilFree(address, OURS_AGAIN_WITHIN_MS);
    const url = await app.listen(address);
    port = Number(new URL(url).port) || null;
    if (peers === null) clusters.start();
    else await peers.start(clusters);
    stopLeaps = watchForLeaps(now, (byMs) => {
      log.warn({ byMs }, 'the clock of this machine was set');
      clusters.clockSet(byMs);
    });
    reloading = reloadSettings({
      running: config,
      readSettings: deps.readSettings,
      take: clusters.take,
      replace: deps.replace,
      log,
      everyMs: LOOK_AT_FILES_EVERY_MS,
    });
    return { url, app, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/**
 * Who can reach it from elsewhere must not be able to have it write files, and where browsers know it by a name, a reverse proxy
 * is in front. Clusters of the environment hide those of a file.
 */
const mayEnrol = ({ clusters, access, hosts, listen }: Config): boolean =>
  clusters.every(({ from }) => from === 'file') &&
  access === null &&
  hosts.every((host) => host === listen.host) &&
  isLoopback(listen.host);

function tellPassedOver({ place, passedOver }: PlaceInUse, log: FastifyBaseLogger): void {
  if (passedOver === null) return;
  const [file, database] = [place, passedOver].map(nameOfPlace);
  log.warn(
    { file, database },
    `the database has no history yet, so the one in the file is used: move it with "rollcall history move --to ${database}", and restart Rollcall; or, if the database is another program's, unset DATABASE_URL for Rollcall`,
  );
}

/** Has the certificate presented that is in the files, whenever they change. */
const keepPresented = (tls: TlsConfig, { present }: TlsFront, { log, now }: ServeDeps): PairKeeper =>
  keepPair({ tls, files: systemFiles, present, log, everyMs: LOOK_AT_FILES_EVERY_MS, now });

/** The log tells the same story as the page: one line for each change. */
function logChanges(clusters: Clusters, log: FastifyBaseLogger): void {
  clusters.listen((cluster, _view, { changes }) => {
    for (const { kind, member, before, after, note } of changes.toReversed()) {
      log.info({ cluster, kind, member, before, after, note }, 'change');
    }
  });
}
