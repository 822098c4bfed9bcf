/** Builds a year of history by repeating the resolved incidents that a release recorded. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { DAY_MS } from '../../proxy/core/domain/time.ts';
import { VIEW_KINDS, instanceKind } from '../../proxy/core/history/facts.ts';
import { historyFile } from '../../proxy/core/history/location/location.ts';
import { incidentRecords } from '../../proxy/core/history/read/incidents.ts';
import { unwrap } from '../../proxy/core/history/read/store-reads.ts';
import { openSqlite } from '../../proxy/core/history/sqlite.ts';
import type { Fact } from '../../proxy/core/history/store.ts';
import { INCIDENT_KIND, PastIncident } from '../../proxy/core/history/stored/incident-records.ts';
import { batch } from '../../proxy/core/history/testing/batches.ts';
import { readReleased } from '../../proxy/testing/released.ts';

const MEMBERS = ['node-1', 'node-2', 'node-3', 'node-4', 'node-5'];

/** Version 1.1.0, whose history every later release can open. */
const RECORDED = { commit: '311a6a95', format: 6 } as const;

type Recording = { facts: Fact[]; incidents: PastIncident[]; firstMs: number; lastMs: number };

async function readRecording(directory: string): Promise<Recording> {
  const path = join(directory, 'recording.db');
  await writeFile(path, readReleased('rollcall.db', RECORDED.commit));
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

export async function writeIncidents(directory: string, cluster: string, count: number): Promise<void> {
  const recording = await readRecording(directory);
  const copies = Math.ceil(count / recording.incidents.length);
  const store = await unwrap(openSqlite(historyFile(directory)));
  const nowMs = Date.now();
  for (let seq = 1; seq <= copies; seq += 1) {
    const startMs = nowMs - DAY_MS - Math.floor((364 * DAY_MS * (copies - seq)) / copies);
    const { facts, incidents, firstMs, lastMs } = moved(recording, startMs);
    const ends = facts.flatMap((fact) =>
      fact.kind === 'problem' || fact.kind === 'instance-state'
        ? { ...fact, fromMs: lastMs + 1, value: null }
        : [],
    );
    const contents = { cluster, facts: [...facts, ...ends], ...(seq === 1 && { beginsMs: firstMs }) };
    await unwrap(store.write(batch(seq, lastMs + 1, contents)));
    const records = incidents.flatMap((each) =>
      incidentRecords({ ...each, id: `${each.id}-${seq}`, cluster }),
    );
    await unwrap(store.putRecords(records, nowMs));
  }
  await store.close();
  // These formats have the same tables, so the baseline can open the file too.
  const database = new Database(historyFile(directory));
  database.pragma(`user_version = ${RECORDED.format}`);
  database.close();
}
