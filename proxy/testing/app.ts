/** Builds the app with test clusters. */

import { type AddressInfo } from 'node:net';
import type { FastifyInstance } from 'fastify';
import { pino } from 'pino';
import { type AppDeps, buildApp } from '../app/app.ts';
import { createOpenAuthenticator } from '../core/auth/authenticator.ts';
import type { Config } from '../core/config/config.ts';
import { NOW_MS, snapshotOf } from '../core/domain/testing/snapshots.ts';
import { openMemory } from '../core/history/testing/memory-store.ts';
import type { ClusterSnapshot } from '../core/wire/snapshot.ts';
import { createTestClusters } from './clusters.ts';
import { TEST_CONFIG } from './config.ts';
import type { TestHistory } from './history.ts';
import { type Upstream } from './upstream.ts';

export const RUN = 'run-1';

export type TestApp = Partial<Omit<AppDeps, 'config'>> & {
  /** Overrides for `TEST_CONFIG`. */
  config?: Partial<Config>;
  hosts?: readonly string[];
  /** The heartbeat interval of streams. */
  beatMs?: number;
  /** Used if `clusters` is not provided. */
  snapshots?: readonly ClusterSnapshot[];
  /** Overrides for the other parts of each cluster. */
  partsOf?: Parameters<typeof createTestClusters>[1];
  history?: TestHistory;
};

/** Creates an app with one cluster, `prod`, that is healthy at `NOW_MS`. The app does not listen yet. */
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
      ...(history === undefined ? {} : { history: history.past(key) }),
      ...partsOf?.(key),
    })),
    store: history?.store ?? openMemory(),
    storeLocation: null,
    config: { ...TEST_CONFIG, hosts: [...hosts], rollCallIntervalMs: beatMs, ...config },
    clusterConfigs: () => [],
    reloadProblem: () => null,
    access: createOpenAuthenticator(),
    passwords: null,
    oidc: null,
    tokens: null,
    peers: null,
    tls: null,
    log: pino({ level: 'silent' }),
    version: '1.2.3',
    run: RUN,
    startedAtMs: NOW_MS,
    enroller: null,
    staticDir: null,
    now: () => NOW_MS,
    ...deps,
  });

/** Creates an app that forwards to these clusters. The first one is also served without a path prefix. */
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

/** Listens on a free loopback port and returns it. */
export async function listen(app: FastifyInstance): Promise<number> {
  await app.listen({ host: '127.0.0.1', port: 0 });
  const isTcp = (address: AddressInfo | string | null): address is AddressInfo =>
    typeof address === 'object' && address !== null;
  const address = app.server.address();
  if (!isTcp(address)) throw new Error('the app listens on no port');
  return address.port;
}
