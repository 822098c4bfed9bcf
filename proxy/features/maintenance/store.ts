/**
 * Stores rolling maintenance runs. Every write names the revision that it replaces, so two proxies can never
 * both advance a run, and a command is never overwritten.
 */

import type { FastifyBaseLogger } from 'fastify';
import { createRecordParser } from '#core/history/read/record-parser.ts';
import type { HistoryStore, StoreResult, StoredRecord } from '#core/history/store.ts';
import {
  LATEST_RUN_KIND,
  StoredDowntime,
  StoredMaintenanceRun,
  downtimeKind,
  finishedRunKind,
} from '#core/history/stored/maintenance-run.ts';
import { ok } from '#core/util/result.ts';
import type { InstanceDowntime } from '#core/wire/maintenance-run.ts';
import type { RollingRun } from './run.ts';

/**
 * The newest run of a cluster. `revision` is null if there is no record, and undefined if the record is too
 * damaged to have one.
 */
export type Latest = { run: RollingRun | null; revision: number | null | undefined };

export type RollingStore = {
  /** Returns the newest run of every cluster that has one. */
  readLatest(): StoreResult<Map<string, Latest>>;
  /** Fails with `conflict` unless `basedOn` is still stored. `downtime` is stored only if the run has ended. */
  write(run: RollingRun, basedOn: Latest, downtime: InstanceDowntime[]): StoreResult<Latest>;
  /** Newest first. */
  readFinished(cluster: string, id?: string): StoreResult<RollingRun[]>;
  readDowntime(cluster: string, id: string): StoreResult<InstanceDowntime[]>;
};

export type RollingStoreDeps = {
  store: Pick<HistoryStore, 'records' | 'putRecords'>;
  log: Pick<FastifyBaseLogger, 'error'>;
  now(): number;
};

export function createRollingStore({ store, log, now }: RollingStoreDeps): RollingStore {
  const parse = createRecordParser(log);
  return {
    async readLatest() {
      const rows = await store.records({ kinds: [LATEST_RUN_KIND] });
      if (!rows.ok) return rows;
      const runs = new Map(parse(StoredMaintenanceRun, rows.value).map((run) => [run.cluster, run]));
      const latest = new Map<string, Latest>();
      for (const { name } of rows.value.unreadable) latest.set(name, { run: null, revision: undefined });
      for (const { id, atMs } of rows.value.items)
        latest.set(id, { run: runs.get(id) ?? null, revision: atMs });
      return ok(latest);
    },
    async write(next, basedOn, downtime) {
      const run = next.end === null ? next : withoutTurns(next);
      const revision = Math.max(Math.round(now()), (basedOn.revision ?? 0) + 1);
      const key = { kind: LATEST_RUN_KIND, id: run.cluster };
      const records = [
        { ...key, atMs: revision, untilMs: null, body: run },
        ...finishedRecords(run, downtime),
      ];
      const expected = basedOn.revision === undefined ? undefined : { ...key, atMs: basedOn.revision };
      const written = await store.putRecords(records, now(), expected);
      return written.ok ? ok({ run, revision }) : written;
    },
    async readFinished(cluster, id) {
      const rows = await store.records({ kinds: [finishedRunKind(cluster)], id });
      return rows.ok ? ok(parse(StoredMaintenanceRun, rows.value).toReversed()) : rows;
    },
    async readDowntime(cluster, id) {
      const rows = await store.records({ kinds: [downtimeKind(cluster)], id });
      return rows.ok ? ok(parse(StoredDowntime, rows.value).flatMap(({ instances }) => instances)) : rows;
    },
  };
}

/** The baselines list every instance, and are not needed once the downtime is stored. */
const withoutTurns = (run: RollingRun): RollingRun => ({
  ...run,
  members: run.members.map((member) => ({ ...member, turn: null })),
});

function finishedRecords(run: RollingRun, instances: InstanceDowntime[]): StoredRecord[] {
  const { cluster, id, end } = run;
  if (end === null) return [];
  const common = { id, atMs: Math.round(end.atMs), untilMs: null };
  return [
    { ...common, kind: finishedRunKind(cluster), body: run },
    { ...common, kind: downtimeKind(cluster), body: { cluster, instances } },
  ];
}
