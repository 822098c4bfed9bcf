/** The app on a clusters of one's own, listening on a free port of loopback. */
import { type AddressInfo } from 'node:net';
import type { FastifyInstance } from 'fastify';
import { pino } from 'pino';
import { openAccess } from '../auth/authenticator.ts';
import { type AppDeps, buildApp } from '../app/app.ts';
import type { Config } from '../config/config.ts';
import { openMemory } from '../history/testing/memory-store.ts';
import { NOW_MS, snapshotOf } from '../domain/testing/scenes.ts';
import { TEST_CONFIG } from './config.ts';
import { type Upstream } from './upstream.ts';
import { createTestClusters } from './clusters.ts';
import type { TestHistory } from './past.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';

export const RUN = 'run-1';

export type TestApp = Partial<Omit<AppDeps, 'config'>> & {
  /** Overrides for `TEST_CONFIG`. */
  config?: Partial<Config>;
  hosts?: readonly string[];
  /** The heartbeat interval of streams. */
  beatMs?: number;
  /** Of clusters that are not given. */
  snapshots?: readonly ClusterSnapshot[];
  /** What there is of them beside the snapshot. */
  partsOf?: Parameters<typeof createTestClusters>[1];
  /** The past of a cluster, and the store that it is in. */
  history?: TestHistory;
};

/** An app that serves one cluster, `prod`, in which all is well at `NOW_MS`; nothing of it listens. */
export const makeApp = ({
  snapshots = [snapshotOf()],
  partsOf,
  history,
  config,
  hosts = [],
  beatMs = 2000,
  ...deps
}: TestApp = {}): Promise<FastifyInstance> =>
  buildApp({
    clusters: createTestClusters(snapshots, (key) => ({
      ...(history === undefined ? {} : { past: history.past(key) }),
      ...partsOf?.(key),
    })),
    store: history?.store ?? openMemory(),
    storeLocation: null,
    config: { ...TEST_CONFIG, hosts: [...hosts], rollCallIntervalMs: beatMs, ...config },
    clusterConfigs: () => [],
    access: openAccess(),
    passwords: null,
    oidc: null,
    tokens: null,
    peers: null,
    tls: null,
    log: pino({ level: 'silent' }),
    version: '1.2.3',
    run: RUN,
    startedAtMs: NOW_MS,
    enrolling: null,
    staticDir: null,
    now: () => NOW_MS,
    ...deps,
  });

/** An app that forwards to these clusters, the first of them under the bare path. */
export const makeForwardingApp = (
  upstreams: Readonly<Record<string, Upstream>>,
  deps: TestApp = {},
): Promise<FastifyInstance> =>
  makeApp({
    snapshots: Object.values(upstreams).map(({ snapshot }) => snapshot),
    partsOf(key) {
      const { get } = upstreams[key] ?? {};
      return get === undefined ? {} : { get };
    },
    now: () => 0,
    ...deps,
  });

/** Has it listen; returns the port. */
export async function listen(app: FastifyInstance): Promise<number> {
  await app.listen({ host: '127.0.0.1', port: 0 });
  const isTcp = (address: AddressInfo | string | null): address is AddressInfo =>
    typeof address === 'object' && address !== null;
  const address = app.server.address();
  if (!isTcp(address)) throw new Error('the app listens on no port');
  return address.port;
}
