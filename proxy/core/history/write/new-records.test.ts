import { expect, it } from 'vitest';
import { deltaOf } from '#core/domain/delta.ts';
import { NOW_MS, failed, ok, snapshotOf } from '#core/domain/testing/snapshots.ts';
import type { ClusterView } from '#core/wire/delta.ts';
import type { PartState } from '#core/wire/snapshot.ts';
import { createRecordWriter } from './new-records.ts';

it('records the recovery of the event socket at once, and limits the records of a flapping one', () => {
  const writer = createRecordWriter({
    detail: () => undefined,
    hardware: () => undefined,
    allInstances: () => null,
  });
  let before: ClusterView = { seq: 0, snapshot: snapshotOf(), changes: [], events: [], flapping: [] };
  const recordAt = (afterMs: number, events: PartState): unknown[] => {
    const snapshot = snapshotOf({
      observedAtMs: NOW_MS + afterMs,
      rings: { events: { ...events, everyMs: 0 } },
    });
    const view = { ...before, seq: before.seq + 1, snapshot };
    const { facts } = writer.recordView(view, deltaOf(before, view));
    before = view;
    return facts.filter(({ kind }) => kind === 'rings').map(({ value }) => value);
  };
  expect(recordAt(0, failed('timeout', 0))).toMatchObject([{ events: { status: 'failed' } }]);
  expect(recordAt(1000, ok())).toMatchObject([{ events: { status: 'ok' } }]);
  expect(recordAt(2000, failed('timeout', 0))).toEqual([]);
  expect(recordAt(3000, ok())).toEqual([]);
});
