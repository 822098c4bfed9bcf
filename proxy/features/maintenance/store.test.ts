import { pino } from 'pino';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { DAY_MS } from '#core/domain/time.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { HistoryStore } from '#core/history/store.ts';
import { LATEST_RUN_KIND, downtimeKind, finishedRunKind } from '#core/history/stored/maintenance-run.ts';
import { DAY_0 } from '#core/history/testing/batches.ts';
import { type Scratch, makeScratch } from '#core/history/testing/scratch.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { exportHistory } from '#core/history/transfer/export.ts';
import { importHistory } from '#core/history/transfer/import.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { recordSchema } from '#core/history/upkeep/row-schemas.ts';
import { type RollingRun, newRun } from './run.ts';
import { type RollingStore, createRollingStore } from './store.ts';

const NONE = { run: null, revision: null };
const DOWNTIME = [
  {
    project: 'default',
    name: 'web',
    member: 'a',
    interruptions: 2,
    downtimeMs: 900,
    isExact: true,
    status: 'Running',
    location: 'a',
  },
];
const runOf = (cluster: string, id: string): RollingRun =>
  newRun(
    cluster,
    { id, members: ['a'], waitFor: 'reboot' },
    { name: null, by: 'open', address: '::1' },
    DAY_0,
  );
const rollingStore = (store: HistoryStore): RollingStore =>
  createRollingStore({ store, log: pino({ level: 'silent' }), now: () => DAY_0 });

let scratch: Scratch;
let history: HistoryStore;
let runs: RollingStore;
beforeEach(async () => {
  scratch = await makeScratch();
  history = valueOf(await openSqlite(scratch.path('original.db')));
  runs = rollingStore(history);
  const ended = { ...runOf('prod', 'old'), end: { state: 'aborted', atMs: DAY_0 } } as const;
  const latest = valueOf(await runs.write(ended, NONE, DOWNTIME));
  valueOf(await runs.write(runOf('prod', 'active'), latest, []));
  valueOf(await runs.write(runOf('lab', 'other'), NONE, []));
});
afterEach(async () => {
  await history.close();
  await scratch.dispose();
});

it('rejects a write that is based on an earlier revision, even within one millisecond', async () => {
  const basedOn = valueOf(await runs.readLatest()).get('prod') ?? NONE;
  valueOf(await runs.write(runOf('prod', 'active'), basedOn, []));
  expect(await runs.write(runOf('prod', 'active'), basedOn, [])).toMatchObject({
    error: { kind: 'conflict' },
  });
});

it('writes records that history check can validate', async () => {
  const kinds = [LATEST_RUN_KIND, finishedRunKind('prod'), downtimeKind('prod')];
  const { items } = valueOf(await history.records({ kinds }));
  expect(items.map(({ kind, body }) => recordSchema(kind)?.safeParse(body).success)).toEqual([
    true,
    true,
    true,
    true,
  ]);
});

it('deletes finished runs with the changes, but never an active run', async () => {
  const expireAt = async (nowMs: number): Promise<number[]> => {
    while (valueOf(await history.upkeep(DEFAULT_RETENTION, nowMs)));
    return [
      valueOf(await runs.readFinished('prod')).length,
      valueOf(await runs.readDowntime('prod', 'old')).length,
    ];
  };
  expect(await expireAt(DAY_0 + DEFAULT_RETENTION.changesMs - DAY_MS)).toEqual([1, 1]);
  expect(await expireAt(DAY_0 + DEFAULT_RETENTION.changesMs + 2 * DAY_MS)).toEqual([0, 0]);
  expect(valueOf(await runs.readLatest()).get('prod')?.run?.id).toBe('active');
});

it('exports the runs of one cluster, and pauses the active one in the copy', async () => {
  await history.close();
  let text = '';
  const write = async (part: string): Promise<void> => void (text += part);
  valueOf(await exportHistory(scratch.path('original.db'), write, { cluster: 'prod' }));
  async function* lines(): AsyncGenerator<string> {
    yield* text.split('\n');
  }
  valueOf(await importHistory(scratch.path('copy.db'), lines()));
  history = valueOf(await openSqlite(scratch.path('copy.db')));
  runs = rollingStore(history);
  expect([...valueOf(await runs.readLatest()).values()]).toMatchObject([
    { run: { id: 'active', pause: { kind: 'operator' } } },
  ]);
  expect(valueOf(await runs.readDowntime('prod', 'old'))).toEqual(DOWNTIME);
});
