/**
 * Coordinates proxies that share a database. One proxy polls and records the clusters and shares its state,
 * so more proxies add no load on a cluster. The state is passed through a table, and NOTIFY only signals
 * changes because its payload is limited to 8,000 bytes.
 */

import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import type { FastifyBaseLogger } from 'fastify';
import type { ManagedClusters } from '../cluster/clusters.ts';
import type { PostgresLocation } from '../history/location/location.ts';
import { POLLING_LEASE } from '../history/sql/postgres/peers.ts';
import { POOLING_PROBLEM, POOLING_REMEDY, inspectConnection } from '../history/upkeep/postgres-inspect.ts';
import { monotonicMs } from '../util/monotonic-clock.ts';
import { ok } from '../util/result.ts';
import { type Claims, createClaims } from './claims.ts';
import { type PeerDatabase, openPeerDatabase } from './database.ts';
import { HEARTBEAT_MS, type PeerRole, createLease } from './lease.ts';
import { createLiveParts } from './live-parts.ts';

/** Tables other than history that several proxies write to. */
export type SharedTable = 'session_keys' | 'access_endings' | 'displays' | 'records';

export type Peers = {
  /** Calls the listener when another proxy may have modified the table. */
  listen(table: SharedTable, listener: () => unknown): void;
  /**
   * Calls the listener on each role change. `sendsAlerts` is true for the leader and for a proxy that started
   * without the database.
   */
  onRoleChange(listener: (sendsAlerts: boolean) => void): void;
  sessionKeys: PeerDatabase['sessionKeys'];
  claims: Claims;
  /** Starts as leader or follower, and resolves when the role is known. */
  start(clusters: ManagedClusters): Promise<void>;
  /** Stops polling and releases the lease, so that another proxy can take over immediately. */
  stop(): Promise<void>;
};

/** Interval for updating this proxy's row, which `rollcall doctor` reads. */
const REGISTER_INTERVAL_MS = 5000;
/** An unreachable database must not block shutdown. */
const RELEASE_TIMEOUT_MS = 1000;

export type PeersDeps = {
  place: PostgresLocation;
  /** Display name of this proxy. */
  name: string;
  log: FastifyBaseLogger;
  now(): number;
};

export function openPeers({ place, name, log, now }: PeersDeps): Peers {
  const listeners: { table: SharedTable; listener: () => unknown }[] = [];
  const roleListeners: ((sendsAlerts: boolean) => void)[] = [];
  let exchange = async (): Promise<void> => {};
  let resync = (): void => {};
  const database = openPeerDatabase(place, (changedTable) => {
    if (changedTable === null) resync();
    if (changedTable === null || changedTable === 'live') void exchange();
    for (const { table, listener } of listeners)
      if (changedTable === null || changedTable === table) listener();
  });
  const id = randomUUID();
  const claims = createClaims(database, id, monotonicMs);
  let end = async (): Promise<void> => {};
  return {
    listen: (table, listener) => void listeners.push({ table, listener }),
    onRoleChange: (listener) => void roleListeners.push(listener),
    sessionKeys: database.sessionKeys,
    claims,
    async start(clusters) {
      let sendsAlerts: boolean | null = null;
      const logMismatch = (differs: boolean): void => {
        if (differs) log.warn(VERSION_MISMATCH_MESSAGE);
        else log.info('the polling Rollcall has the same version again, and this one serves its results');
      };
      const polling = createPolling(clusters, database, logMismatch, (role) => {
        log[role.kind === 'alone' ? 'warn' : 'info'](describeRole(role));
        sendsAlerts = shouldSendAlerts(role, sendsAlerts);
        for (const listener of roleListeners) listener(sendsAlerts);
      });
      ({ exchange, resync } = polling);
      await polling.beat();
      let isOutdated = false;
      const checkPooling = createPoolingCheck(place, log);
      const register = async (): Promise<void> => {
        void checkPooling();
        void database.register({ id, name, run: polling.run(), nowMs: now() });
        const found = await database.isOutdated();
        if (!found.ok || found.value === isOutdated) return;
        isOutdated = found.value;
        if (isOutdated) log.error(OUTDATED_MESSAGE);
      };
      void register();
      const registerTimer = setInterval(() => void register(), REGISTER_INTERVAL_MS);
      const heartbeatTimer = setInterval(() => {
        void polling.beat();
        void claims.heartbeat();
        void exchange();
      }, HEARTBEAT_MS);
      end = async () => {
        clearInterval(heartbeatTimer);
        clearInterval(registerTimer);
        await polling.end();
      };
    },
    async stop() {
      await end();
      await withShutdownTimeout(database.close());
    },
  };
}

/** Logs an error if a pooler shares the sessions. Calls have no effect once the database has responded. */
function createPoolingCheck(place: PostgresLocation, log: FastifyBaseLogger): () => Promise<void> {
  let isDue = true;
  return async () => {
    if (!isDue) return;
    isDue = false;
    const inspected = await inspectConnection(place);
    if (!inspected.ok) isDue = true;
    else if (inspected.value.sharesSessions) log.error(`${POOLING_PROBLEM}; ${POOLING_REMEDY}`);
  };
}

/**
 * Starts or stops polling as this proxy's role changes. The returned `exchange` writes the shared state on
 * the leader and reads it on a follower.
 */
function createPolling(
  clusters: ManagedClusters,
  database: PeerDatabase,
  onVersionMismatch: (differs: boolean) => void,
  afterRoleChange: (role: PeerRole) => void,
) {
  const parts = createLiveParts({ clusters, database, onVersionMismatch });
  let hasEnded = false;
  const onRoleChange = (role: PeerRole): void => {
    if (hasEnded) return;
    if (role.kind === 'follows') {
      clusters.follow();
      parts.follow();
    } else {
      parts.lead(role.run);
      void clusters.takeOver(role.run, role.kind === 'leads');
    }
    afterRoleChange(role);
  };
  const lease = createLease({
    async renew(run) {
      const renewed = await database.renew(run, [POLLING_LEASE]);
      return renewed.ok ? ok(renewed.value.includes(POLLING_LEASE)) : renewed;
    },
    acquire: (run, replaces) => database.acquire(POLLING_LEASE, run, replaces),
    newRun: randomUUID,
    monotonicMs,
    onRoleChange,
  });
  return {
    beat: serialize(lease.heartbeat),
    resync: parts.resync,
    run(): string | null {
      const role = lease.role();
      return role === null || role.kind === 'follows' ? null : role.run;
    },
    exchange: serialize(async () => {
      const kind = lease.role()?.kind;
      if (kind === 'leads') await parts.write();
      if (kind === 'follows') await parts.read();
    }),
    async end() {
      hasEnded = true;
      await clusters.stop();
      const role = lease.role();
      if (role?.kind === 'leads') await withShutdownTimeout(database.release(role.run));
    },
  };
}

/**
 * Decides whether this proxy sends alerts. `previous` is the decision for its previous role, or null at
 * startup.
 */
function shouldSendAlerts(role: PeerRole, previous: boolean | null): boolean {
  if (role.kind !== 'alone') return role.kind === 'leads';
  // During a database outage, only the proxy that was already sending alerts continues, to avoid duplicates.
  // If the database is up but there is no leader, every proxy sends them, because duplicates are better than
  // no alerts.
  return role.isDatabaseDown ? (previous ?? true) : true;
}

function describeRole(role: PeerRole): string {
  if (role.kind === 'leads')
    return 'this Rollcall polls the clusters for all proxies that share the database';
  if (role.kind === 'follows') return 'another Rollcall polls the clusters, and this one serves its results';
  const reason = role.isDatabaseDown
    ? 'the database is not responding or is read-only'
    : 'no running Rollcall can write to the database';
  return `${reason}: this Rollcall polls the clusters itself and records no history`;
}

const VERSION_MISMATCH_MESSAGE =
  'the polling Rollcall has a different version: this one polls the clusters itself until the versions match';
const OUTDATED_MESSAGE =
  'a newer Rollcall has migrated the history tables: this one cannot write to the database until it is upgraded';

const withShutdownTimeout = (work: Promise<unknown>): Promise<unknown> =>
  Promise.race([work, pause(RELEASE_TIMEOUT_MS, undefined, { ref: false })]);

/** Prevents concurrent runs of `work`. Calls during a run trigger one more run afterwards. */
function serialize(work: () => Promise<void>): () => Promise<void> {
  let isBusy = false;
  let isWanted = false;
  return async () => {
    isWanted = true;
    if (isBusy) return;
    isBusy = true;
    while (isWanted) {
      isWanted = false;
      await work();
    }
    isBusy = false;
  };
}
