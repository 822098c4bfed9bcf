/**
 * Coordinates proxies that share a database. One proxy polls and records the clusters and shares its state,
 * so more proxies add no load on a cluster. The state is passed through a table, and NOTIFY only signals
 * changes because its payload is limited to 8,000 bytes.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import type { FastifyBaseLogger } from 'fastify';
import type { ServedClusters } from '../cluster/clusters.ts';
import type { PostgresPlace } from '../history/place.ts';
import { POLLING } from '../history/sql/postgres-peers.ts';
import { ok } from '../result.ts';
import { steadyMs } from '../steady-clock.ts';
import { type Claims, createClaims } from './claims.ts';
import { type PeerDatabase, openPeerDatabase } from './database.ts';
import { BEAT_MS, type Role, createLease } from './lease.ts';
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
  whenTurned(listener: (speaks: boolean) => void): void;
  sessionKeys: PeerDatabase['sessionKeys'];
  claims: Claims;
  /** Starts as leader or follower, and resolves when the role is known. */
  start(clusters: ServedClusters): Promise<void>;
  /** Stops polling and releases the lease, so that another proxy can take over immediately. */
  stop(): Promise<void>;
};

/** Interval for updating this proxy's row, which `rollcall doctor` reads. */
const NOTE_EVERY_MS = 5000;
/** An unreachable database must not block shutdown. */
const RELEASE_WITHIN_MS = 1000;

export type PeersDeps = {
  place: PostgresPlace;
  /** Display name of this proxy. */
  name: string;
  log: FastifyBaseLogger;
  now(): number;
};

export function openPeers({ place, name, log, now }: PeersDeps): Peers {
  const listeners: { table: SharedTable; listener: () => unknown }[] = [];
  const turned: ((speaks: boolean) => void)[] = [];
  let exchange = async (): Promise<void> => {};
  const database = openPeerDatabase(place, (news) => {
    if (news === null || news === 'live') void exchange();
    for (const { table, listener } of listeners) if (news === null || news === table) listener();
  });
  const id = randomUUID();
  const claims = createClaims(database, id, steadyMs);
  let end = async (): Promise<void> => {};
  return {
    listen: (table, listener) => void listeners.push({ table, listener }),
    whenTurned: (listener) => void turned.push(listener),
    sessionKeys: database.sessionKeys,
    claims,
    async start(clusters) {
      let speaks: boolean | null = null;
      const tellStrange = (isSo: boolean): void => {
        if (isSo) log.warn(STRANGE);
        else log.info('the cluster state shared by the polling Rollcall is readable again');
      };
      const polling = createPolling(clusters, database, tellStrange, (role) => {
        log[role.kind === 'alone' ? 'warn' : 'info'](wordsOf(role));
        speaks = speaksAs(role, speaks);
        for (const listener of turned) listener(speaks);
      });
      ({ exchange } = polling);
      await polling.beat();
      let isOutdated = false;
      const note = async (): Promise<void> => {
        void database.note({ id, name, run: polling.run(), nowMs: now() });
        const found = await database.isOutdated();
        if (!found.ok || found.value === isOutdated) return;
        isOutdated = found.value;
        if (isOutdated) log.error(OUTDATED);
      };
      void note();
      const noting = setInterval(() => void note(), NOTE_EVERY_MS);
      const beating = setInterval(() => {
        void polling.beat();
        void claims.beat();
        void exchange();
      }, BEAT_MS);
      end = async () => {
        clearInterval(beating);
        clearInterval(noting);
        await polling.end();
      };
    },
    async stop() {
      await end();
      await inShort(database.close());
    },
  };
}

/**
 * Connects the lease to the clusters. `exchange` writes the shared state on the leader and reads it on a
 * follower.
 */
function createPolling(
  clusters: ServedClusters,
  database: PeerDatabase,
  onStrange: (isSo: boolean) => void,
  onTurned: (role: Role) => void,
) {
  const parts = createLiveParts({ clusters, database, onStrange });
  let hasEnded = false;
  const onTurn = (role: Role): void => {
    if (hasEnded) return;
    if (role.kind === 'follows') {
      clusters.follow();
      parts.follow();
    } else {
      parts.lead(role.run);
      void clusters.takeOver(role.run, role.kind === 'leads');
    }
    onTurned(role);
  };
  const lease = createLease({
    async renew(run) {
      const renewed = await database.renew(run, [POLLING]);
      return renewed.ok ? ok(renewed.value.includes(POLLING)) : renewed;
    },
    take: (run, replaces) => database.take(POLLING, run, replaces),
    newRun: randomUUID,
    steadyMs,
    onTurn,
  });
  return {
    beat: oneByOne(lease.beat),
    run(): string | null {
      const role = lease.role();
      return role === null || role.kind === 'follows' ? null : role.run;
    },
    exchange: oneByOne(async () => {
      const kind = lease.role()?.kind;
      if (kind === 'leads') await parts.write();
      if (kind === 'follows') await parts.read();
    }),
    async end() {
      hasEnded = true;
      await clusters.stop();
      const role = lease.role();
      if (role?.kind === 'leads') await inShort(database.release(role.run));
    },
  };
}

/** `previous` is the result for the previous role, or null at startup. */
function speaksAs(role: Role, spoke: boolean | null): boolean {
  if (role.kind !== 'alone') return role.kind === 'leads';
  // During a database outage only the previous sender continues, to avoid duplicate alerts. If there is known
  // to be no leader, duplicates are better than no alerts.
  return role.isAway ? (spoke ?? true) : true;
}

function wordsOf(role: Role): string {
  if (role.kind === 'leads')
    return 'this Rollcall polls the clusters for all proxies that share the database';
  if (role.kind === 'follows') return 'another Rollcall polls the clusters, and this one serves its results';
  const reason = role.isAway
    ? 'the database is not responding'
    : 'no running Rollcall can write to the database';
  return `${reason}: this Rollcall polls the clusters itself and records no history`;
}

const STRANGE =
  'the polling Rollcall has a different version and some of its data is unreadable: this one polls the affected clusters itself until the versions match';
const OUTDATED =
  'a newer Rollcall has migrated the history tables: this one cannot write to the database until it is upgraded';

const inShort = (work: Promise<unknown>): Promise<unknown> =>
  Promise.race([work, pause(RELEASE_WITHIN_MS, undefined, { ref: false })]);

/** Prevents concurrent runs of `work`. Calls during a run trigger one more run afterwards. */
function oneByOne(work: () => Promise<void>): () => Promise<void> {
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
