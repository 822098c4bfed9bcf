import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { Worker } from 'node:worker_threads';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { openSqlite } from './sqlite.ts';
import type { HistoryStore } from './store.ts';
import {
  DAY,
  DAY_0,
  DISPLAY,
  HOUR,
  batch,
  change,
  fact,
  lifecycle,
  operationEnded,
  sample,
  usageSample,
} from './testing/batches.ts';
import { type Scratch, makeScratch } from './testing/scratch.ts';
import { runUpkeep, valueOf } from './testing/store-suite.ts';
import { checkHistory } from './upkeep/check.ts';
import { DEFAULT_RETENTION } from './upkeep/retention.ts';
import { openInThread } from './worker.ts';

const DURING = { cluster: 'prod', fromMs: 0, toMs: DAY_0 + DAY, limit: 1 };
const NOTE = { fromMs: DAY_0, toMs: null, text: 'a cable', author: 'ana', editedAtMs: DAY_0 + 1 };
const ENTRY = { kind: 'log-in', name: 'ana', by: 'account', address: '192.0.2.1', detail: null } as const;

/** One call for each store method, run in this order. */
const CALLS: { [M in Exclude<keyof HistoryStore, 'close'>]: (store: HistoryStore) => Promise<unknown> } = {
  write: (store) =>
    store.write(
      batch(1, DAY_0, {
        facts: [fact('node-1', DAY_0, { list: [1, null] })],
        changes: [change(7, DAY_0), change(8, DAY_0)],
        occurrences: [operationEnded(DAY_0 + 2, DAY_0), lifecycle(DAY_0, 'web-1')],
        samples: [sample(DAY_0), sample(DAY_0, { member: 'node-2' })],
        usage: [usageSample(DAY_0)],
      }),
    ),
  last: (store) => store.last('prod'),
  lastChangeId: (store) => store.lastChangeId(),
  at: (store) => store.at('prod', ['member'], DAY_0),
  over: (store) => store.over('prod', ['member'], DAY_0, DAY_0 + 1),
  changes: (store) => store.changes(DURING),
  occurrences: (store) => store.occurrences(DURING),
  activitySummary: (store) => store.activitySummary({ cluster: 'prod', fromMs: 0, toMs: 1 }),
  digestOccurrences: (store) =>
    store.digestOccurrences({ cluster: 'prod', fromMs: 0, toMs: 2 * DAY_0, limit: 1 }),
  instanceNames: (store) => store.instanceNames('prod', 'web'),
  operationsUnderWay: (store) => store.operationsUnderWay('prod', DAY_0 + 1),
  samples: (store) => store.samples({ ...DURING, stepMs: HOUR }),
  sampleSteps: (store) => store.sampleSteps({ ...DURING, stepMs: HOUR }),
  samplesAt: (store) => store.samplesAt('prod', DAY_0, HOUR, 'node-2'),
  usageSummary: (store) =>
    store.usageSummary({
      cluster: 'prod',
      fromMs: DAY_0,
      toMs: DAY_0 + 60_000,
      stepMs: 60_000,
      series: ['cpuCores'],
    }),
  usage: (store) => store.usage(DURING),
  addNote: (store) => store.addNote('prod', { ...NOTE, createdAtMs: DAY_0 }),
  reviseNote: (store) => store.reviseNote('prod', 1, 1, { ...NOTE, deleted: true }),
  revisions: (store) => store.revisions('prod', 1),
  notes: (store) => store.notes('prod', DAY_0, DAY_0 + 1, true),
  addAudit: (store) => store.addAudit({ ...ENTRY, atMs: DAY_0 }),
  audit: (store) => store.audit(DURING),
  addEnding: (store) =>
    store.addEnding({ kind: 'session', subject: 'one', atMs: DAY_0, untilMs: DAY_0 + DAY }),
  endings: (store) => store.endings(),
  putToken: (store) => store.putToken(DISPLAY, 0),
  tokens: (store) => store.tokens(),
  putRecords: (store) =>
    store.putRecords([{ kind: 'alert', id: 'a', atMs: DAY_0, untilMs: null, body: { keys: [] } }], DAY_0),
  records: (store) => store.records({ kinds: ['alert'] }),
  upkeep: (store) => store.upkeep(DEFAULT_RETENTION, DAY_0 + HOUR),
  usedBytes: (store) => store.usedBytes(),
  size: (store) => store.size(),
};

test('a store in a worker thread returns the same results as a direct one', async () => {
  const scratch = await makeScratch();
  onTestFinished(() => scratch.dispose());
  const plain = valueOf(await openSqlite(scratch.path('plain.db')));
  const threaded = openInThread(scratch.path('threaded.db'));
  for (const [method, ask] of Object.entries(CALLS)) {
    const expected = await ask(plain);
    expect([method, expected]).toMatchObject([method, { ok: true }]);
    expect([method, await ask(threaded)]).toEqual([method, expected]);
  }
  for (const store of [plain, threaded]) await store.close();
  expect(await threaded.last('prod')).toEqual(await plain.last('prod'));
});

describe('worker thread recovery', () => {
  let scratch: Scratch;
  let store: HistoryStore;
  beforeEach(async () => {
    scratch = await makeScratch();
  });
  afterEach(async () => {
    await store.close();
    await scratch.dispose();
  });

  const changeIn = (seq: number) => batch(seq, DAY_0 + seq, { changes: [change(seq, DAY_0 + seq)] });

  test('restarts a crashed thread', async () => {
    const threads: Worker[] = [];
    store = openInThread(scratch.path('rollcall.db'), undefined, (workerData) => {
      const thread = new Worker(new URL('worker/thread.ts', import.meta.url), { workerData });
      threads.push(thread);
      return thread;
    });
    valueOf(await store.write(changeIn(1)));
    const ending = threads[0]?.terminate();
    const pending = store.lastChangeId();
    await ending;
    expect(await pending).toMatchObject({ ok: false, error: { kind: 'failed' } });
    valueOf(await store.write(changeIn(2)));
    expect(valueOf(await store.lastChangeId())).toBe(2);
    expect(threads).toHaveLength(2);
  });

  test('retries opening the file after a failure', async () => {
    await writeFile(scratch.path('data'), 'in the way of the directory');
    store = openInThread(scratch.path('data/rollcall.db'));
    expect(await store.write(changeIn(1))).toMatchObject({ ok: false, error: { kind: 'cannot-open' } });
    expect(await store.lastChangeId()).toMatchObject({ ok: false, error: { kind: 'cannot-open' } });
    await rm(scratch.path('data'));
    valueOf(await store.write(changeIn(1)));
  });

  test('reports a corrupt file on every call', async () => {
    await mkdir(scratch.path('data'));
    await writeFile(scratch.path('data/rollcall.db'), 'x'.repeat(10_000));
    store = openInThread(scratch.path('data/rollcall.db'));
    for (let times = 0; times < 2; times += 1)
      expect(await store.last('prod')).toMatchObject({ ok: false, error: { kind: 'corrupt' } });
  });

  test('recreates a removed file at the next upkeep', { tags: 'slow' }, async () => {
    store = openInThread(scratch.path('rollcall.db'));
    valueOf(await store.write(changeIn(1)));
    await rename(scratch.path('rollcall.db'), scratch.path('elsewhere.db'));
    await runUpkeep(store, DAY_0);
    expect(valueOf(await store.lastChangeId())).toBe(0);
    // The next write fails with `forgotten`, so the writer must restart its run.
    expect(await store.write(changeIn(2))).toMatchObject({ ok: false, error: { kind: 'forgotten' } });
    valueOf(await store.write({ ...changeIn(2), seq: 1 }));
    await store.close();
    // The new file must not reuse the deleted file's `-wal` and `-shm` files.
    expect(valueOf(await checkHistory(scratch.path('rollcall.db')))).toEqual([]);
    store = openInThread(scratch.path('rollcall.db'));
    expect(valueOf(await store.lastChangeId())).toBe(2);
  });
});
