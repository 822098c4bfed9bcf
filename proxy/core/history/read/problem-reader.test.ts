import { describe, expect, it } from 'vitest';
import { change } from '#core/domain/testing/history.ts';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { snapshotOf } from '#core/domain/testing/snapshots.ts';
import { span, statusHistoryOf } from '#core/domain/testing/status-history.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { StatusHistory } from '#core/wire/series.ts';
import type { Fact } from '../store.ts';
import { openMemory } from '../testing/memory-store.ts';
import { frameFact } from '../write/encode.ts';
import { createProblemReader } from './problem-reader.ts';
import { unwrap } from './store-reads.ts';

const recordsFrom = (fromMs: number): Fact => ({
  kind: 'frame',
  name: '',
  fromMs,
  value: frameFact(snapshotOf({ problems: [] }), undefined),
});
const version = (fromMs: number, value: ProblemRecord | null): Fact => ({
  kind: 'problem',
  name: 'member-down/a',
  fromMs,
  value,
});
const down = (fromMs: number, toMs: number | null): ProblemRecord =>
  problemInterval('offline', 'a', fromMs, toMs);

/** Reads the first 100 ms of a history of 1 s. */
async function read(facts: Fact[], lanes: Partial<StatusHistory> = {}, changes: RecordedChange[] = []) {
  const store = openMemory();
  await unwrap(
    store.write({
      cluster: 'prod',
      run: 'a',
      seq: 1,
      atMs: 1000,
      facts,
      changes,
      occurrences: [],
      samples: [],
    }),
  );
  const history = statusHistoryOf({ firstMs: 0, fromMs: 0, toMs: 100, nowMs: 1000, ...lanes });
  return createProblemReader({
    store,
    cluster: 'prod',
    lanes: async (fromMs, toMs) => ({ ...history, fromMs, toMs }),
    snapshotAt: async () => snapshotOf(),
  })({ ...history, recordedByMs: history.nowMs }, []);
}

it('returns the last version of each occurrence, even if it was written after the range', async () => {
  const versions = [
    version(12, down(10, null)),
    version(22, down(10, 20)),
    version(110, down(90, null)),
    version(500, down(90, 400)),
    version(600, down(600, null)),
  ];
  expect(await read([recordsFrom(0), ...versions])).toEqual([down(10, 20), down(90, 400)]);
});

it('bounds the end of a record that was dropped while open', async () => {
  expect(await read([recordsFrom(0), version(12, down(10, null)), version(50, null)])).toMatchObject([
    { end: { afterMs: 12, atMs: 50, outcome: 'unmonitored' } },
  ]);
});

describe('history without recorded problems', () => {
  it('has one outage from the first evidence to the first response', async () => {
    const a = [span(0), span(10, 'Offline'), span(20, 'Offline', 'silent'), span(40, 'Offline'), span(50)];
    expect(await read([], { members: { a } })).toEqual([down(10, 40)]);
  });

  it('bounds a removal within a data gap', async () => {
    const a = [span(0), span(10, 'Offline', 'silent'), span(60, null, 'absent')];
    expect(
      await read([], { members: { a }, blind: [{ fromMs: 20, toMs: 60, cause: 'not-running' }] }),
    ).toMatchObject([{ end: { afterMs: 20, atMs: 60, outcome: 'removed' } }]);
  });

  it('treats the downtime of an evacuated member as planned', async () => {
    const a = [span(0), span(10, 'Evacuated'), span(20, 'Evacuated', 'silent'), span(30)];
    expect(await read([], { members: { a } })).toMatchObject([
      { code: 'evacuated', planned: true },
      { code: 'down-for-maintenance', planned: true },
    ]);
  });

  it('pairs the changes of an instance that moved', async () => {
    const changes = [
      change(10, {
        kind: 'instance-problem',
        member: 'a',
        before: 'shop/db',
        after: 'is in Error',
        note: 'not watched',
      }),
      change(30, {
        kind: 'instance-problem',
        member: 'b',
        before: 'shop/db',
        after: 'no longer has a problem',
      }),
    ];
    const subject = { kind: 'instance', project: 'shop', name: 'db', member: 'a' } as const;
    expect(await read([], {}, changes)).toEqual([
      problemInterval('instance-error', subject, 10, 30, { level: 'notice' }),
    ]);
  });

  it('lists an outage that spans the upgrade once', async () => {
    const a = [span(0), span(10, 'Offline', 'silent'), span(20), span(40, 'Offline', 'silent'), span(70)];
    expect(
      await read([recordsFrom(50), recordsFrom(300), version(70, down(39, 69))], { members: { a } }),
    ).toEqual([down(10, 20), down(39, 69)]);
  });
});
