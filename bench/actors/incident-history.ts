/** Builds a year of history by repeating the resolved incidents that a release recorded. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { toStoredValue } from '#core/domain/resources/metrics.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import { VIEW_KINDS, instanceKind } from '#core/history/facts.ts';
import { historyFile } from '#core/history/location/location.ts';
import { incidentRecords } from '#core/history/read/incidents.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { Fact, Sample, UsageSample } from '#core/history/store.ts';
import { INCIDENT_KIND, PastIncident } from '#core/history/stored/incident-records.ts';
import { batch } from '#core/history/testing/batches.ts';
import { readReleased } from '#testing/released.ts';
import { BASELINE_STORE_FORMAT } from '../harness/baseline.ts';

export const INCIDENTS = 2000;
/** A search without a match reads every incident. */
export const SEARCH = '/api/incidents?q=no-such-name';

const MEMBERS = ['node-1', 'node-2', 'node-3', 'node-4', 'node-5'];

/** Version 1.1.0, whose history every later release can open. */
const RECORDED_RELEASE = '311a6a95';

type Recording = { facts: Fact[]; incidents: PastIncident[]; firstMs: number; lastMs: number };

async function readRecording(directory: string): Promise<Recording> {
  const path = join(directory, 'recording.db');
  await writeFile(path, readReleased('rollcall.db', RECORDED_RELEASE));
  const store = await unwrap(openSqlite(path));
  const { firstMs = 0, atMs: lastMs = 0 } = (await unwrap(store.last('lxd'))) ?? {};
  const kinds = [...VIEW_KINDS, 'lane', 'instance-state', ...MEMBERS.map(instanceKind)];
  const facts = await unwrap(store.over('lxd', kinds, 0, lastMs + 1));
  const { items } = await unwrap(store.records({ kinds: [INCIDENT_KIND] }));
  await store.close();
  return { facts, incidents: items.map(({ body }) => PastIncident.parse(body)), firstMs, lastMs };
}

/** Moves the recording so that it starts at `startMs`. Any number near its time is taken for a timestamp. */
function moved(recording: Recording, startMs: number): Recording {
  const move = (_key: string, value: unknown): unknown =>
    typeof value === 'number' && Math.abs(value - recording.firstMs) < DAY_MS
      ? value - recording.firstMs + startMs
      : value;
  return JSON.parse(JSON.stringify(recording), move);
}

/** Latency and load are high, because the page draws no chart for a line that is low and flat. */
const READINGS = [
  ['answered', 1],
  ['latency', 80],
  ['load1', 64],
  ['memoryUsed', 2 ** 32],
  ['memoryFree', 2 ** 32],
] as const;

/** Fills the charts of the recording's incidents, at the steps that the store has after a day. */
function measurementsOf({ incidents, lastMs }: Recording): { samples: Sample[]; usage: UsageSample[] } {
  const times = (stepMs: number): number[] =>
    Array.from({ length: HOUR_MS / stepMs }, (_, index) => lastMs - HOUR_MS + (index + 1) * stepMs);
  const samples = times(10 * SECOND_MS).flatMap((atMs) =>
    READINGS.flatMap(([metric, reading]) => {
      const value = toStoredValue(metric, reading);
      return MEMBERS.map((member) => ({
        member,
        metric,
        atMs,
        count: 1,
        min: value,
        sum: value,
        max: value,
      }));
    }),
  );
  const used = { stepMs: 5 * MINUTE_MS, cpuCores: 0.5, memoryBytes: 2 ** 29, memoryTotalBytes: 2 ** 30 };
  const usage = incidents
    .flatMap(({ problems }) => problems)
    .flatMap(({ subject: { kind, project = 'default', name, member } }) =>
      kind === 'instance' && name !== null && member !== null
        ? times(used.stepMs).map((atMs) => ({ project, name, member, atMs, ...used }))
        : [],
    );
  return { samples, usage };
}

/** Returns the ID of the latest incident. Only the last hour of the history has measurements. */
export async function writeIncidents(directory: string, cluster: string, count: number): Promise<string> {
  const recording = await readRecording(directory);
  const copies = Math.ceil(count / recording.incidents.length);
  const store = await unwrap(openSqlite(historyFile(directory)));
  const nowMs = Date.now();
  for (let seq = 1; seq <= copies; seq += 1) {
    const startMs = nowMs - DAY_MS - Math.floor((364 * DAY_MS * (copies - seq)) / copies);
    const copy = moved(recording, startMs);
    const { facts, incidents, firstMs, lastMs } = copy;
    const ends = facts.flatMap((fact) =>
      fact.kind === 'problem' || fact.kind === 'instance-state'
        ? { ...fact, fromMs: lastMs + 1, value: null }
        : [],
    );
    const contents = {
      cluster,
      facts: [...facts, ...ends],
      ...(seq === 1 && { beginsMs: firstMs }),
      ...(seq === copies && measurementsOf(copy)),
    };
    await unwrap(store.write(batch(seq, lastMs + 1, contents)));
    const records = incidents.flatMap((each) =>
      incidentRecords({ ...each, id: `${each.id}-${seq}`, cluster }),
    );
    await unwrap(store.putRecords(records, nowMs));
  }
  await store.close();
  // The baseline rejects a later format, although it can read these rows.
  const database = new DatabaseSync(historyFile(directory));
  database.exec(`PRAGMA user_version = ${BASELINE_STORE_FORMAT}`);
  database.close();
  return `${recording.incidents.at(-1)?.id}-${copies}`;
}
