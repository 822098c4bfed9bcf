import { writeFile } from 'node:fs/promises';
import { pino } from 'pino';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { recordCluster, type ClusterRecording } from '#core/cluster/recording.ts';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import { readReleased } from '#testing/released.ts';
import type { HistoryReader } from '../history.ts';
import { readSavedState } from '../resume/saved-state.ts';
import { connect } from '../sql/connect.ts';
import { openSqlite } from '../sqlite.ts';
import type { HistoryStore } from '../store.ts';
import { type Scratch, makeScratch } from '../testing/scratch.ts';
import { valueOf } from '../testing/store-suite.ts';

/**
 * Simulates rows from an incompatible version: the member and lane facts of node-3, one event and one change.
 */
const FOREIGN = `
  UPDATE facts SET value = json_remove(value, '$.url', '$.ours') WHERE value IS NOT NULL
    AND entity IN (SELECT id FROM entities WHERE name IN ('node-3', 'member:node-3') AND kind IN ('member', 'lane'));
  UPDATE facts SET value = json_remove(value, '$.part')
    WHERE entity IN (SELECT id FROM entities WHERE kind = 'server' AND name = 'node-1');
  UPDATE occurrences SET body = json_remove(body, '$.event.action')
    WHERE id = (SELECT max(id) FROM occurrences WHERE kind = 'lifecycle');
  UPDATE changes SET kind = 'dreamt' WHERE id = (SELECT max(id) FROM changes);
`;

const watched = { key: 'lxd', name: 'lxd', demo: false, rollCallIntervalMs: 2000, probeIntervalMs: 2000 };
const RANGE = { fromMs: 0, toMs: Number.MAX_SAFE_INTEGER, limit: 1000 };

let scratch: Scratch;
let recording: ClusterRecording;
let store: HistoryStore;
let history: HistoryReader;
let endMs: number;
const logged: string[] = [];
beforeAll(async () => {
  scratch = await makeScratch();
  const path = scratch.path('rollcall.db');
  await writeFile(path, readReleased('rollcall.db'));
  const { database } = connect(path);
  database.exec(FOREIGN);
  database.close();

  store = valueOf(await openSqlite(path));
  endMs = valueOf(await store.last('lxd'))?.atMs ?? 0;
  recording = recordCluster({
    store,
    watched,
    members: createMemberDetails(),
    operations: () => [],
    numberFrom: () => {},
    onReadable: () => {},
    log: pino({ base: null }, { write: (line: string) => void logged.push(line) }),
    now: () => endMs,
  });
  recording.start('run', await readSavedState(store, 'lxd'));
  ({ history } = recording);
});
afterAll(async () => {
  await recording.stop();
  await store.close();
  await scratch.dispose();
});

it('a past view counts unreadable rows and has an unknown verdict', async () => {
  const { view, moment } = valueOf(await history.view(endMs));
  expect(view.snapshot.members.map(({ server_name }) => server_name)).toEqual([
    'node-1',
    'node-2',
    'node-4',
    'node-5',
  ]);
  expect(moment.unreadable).toBe(3);
  expect(assess(view.snapshot, endMs).level).toBe('unknown');
});

it('an unreadable member detail is reported as a failed poll', async () => {
  expect(valueOf(await history.detail('node-1', endMs))).toMatchObject({
    server: { part: { status: 'failed', failure: { kind: 'garbage' } }, value: null },
    state: { part: { status: 'ok' } },
  });
});

it('lists report unreadable rows, and the status history shows unknown', async () => {
  expect(valueOf(await history.changes(RANGE)).unreadable).toHaveLength(1);
  expect(valueOf(await history.occurrences(RANGE)).unreadable).toHaveLength(1);
  const statusHistory = valueOf(await history.statusHistory(endMs - 1000, endMs, endMs));
  expect(statusHistory?.members['node-3']).toEqual([{ fromMs: endMs - 1000, status: null, ours: 'unknown' }]);
});

it('logs unreadable rows once, with the first as an example', async () => {
  await history.view(endMs);
  await history.changes(RANGE);
  expect(logged.map((line): unknown => JSON.parse(line))).toMatchObject([
    {
      level: 40,
      cluster: 'lxd',
      first: { kind: 'member', name: 'node-3', problem: expect.stringMatching(/^url: /) },
    },
  ]);
});
