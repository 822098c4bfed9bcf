import { expect, it } from 'vitest';
import { UNKNOWN } from '#core/domain/instances/instance.ts';
import { instance, lifecycle, operation } from '#core/domain/testing/snapshots.ts';
import type { Operation } from '#core/wire/operation.ts';
import { trackFreezes } from './freezes.ts';

it.each([
  { status: UNKNOWN, reason: 'requested' },
  { status: 'Running', reason: undefined },
])('gives a freeze the reason $reason if a list showed $status after the pause', ({ status, reason }) => {
  const freezes = trackFreezes([], [], 0);
  const read = (listed: string, nowMs: number, operations: Operation[] = []) => {
    const list = new Map([['db', instance('db', 'node-1', { status: listed })]]);
    freezes.applyList(list, list, nowMs);
    freezes.advance(list, {
      nowMs,
      readAtMs: () => nowMs,
      operations,
      operationsOf: () => operations,
      seesOperations: true,
      hasOperations: true,
    });
  };
  freezes.onEvent('db', lifecycle(1, { action: 'instance-paused' }), 1000);
  read('Running', 1000, [
    operation('pause', { description: 'Freezing instance', status_code: 200, createdAtMs: 1000 }),
  ]);
  read(status, 20_000);
  read('Frozen', 60_000);
  expect(new Map(freezes.reasons()).get('db')?.kind).toBe(reason);
});

function watchFrozen() {
  const freezes = trackFreezes([], [], 0);
  const list = new Map([['db', instance('db', 'node-1', { status: 'Frozen' })]]);
  /** `operations` is null until they have been listed. */
  return (nowMs: number, operations: Operation[] | null) => {
    freezes.applyList(list, list, nowMs);
    freezes.advance(list, {
      nowMs,
      readAtMs: () => nowMs,
      operations: operations ?? [],
      operationsOf: () => operations ?? [],
      seesOperations: true,
      hasOperations: operations !== null,
    });
    return new Map(freezes.reasons()).get('db')?.kind;
  };
}

it('keeps the reason of an operation that has ended until the thaw can have been read', () => {
  const reasonAt = watchFrozen();
  const snapshot = operation('1', { description: 'Snapshotting instance for replication' });
  const ended = { ...snapshot, status_code: 200 };
  expect([
    reasonAt(0, [snapshot]),
    reasonAt(1000, [ended]),
    reasonAt(20_000, []),
    reasonAt(40_000, []),
  ]).toEqual(['operation', 'operation', 'operation', undefined]);
});

it('does not call a freeze unexplained before the operations have been listed', () => {
  const reasonAt = watchFrozen();
  expect([reasonAt(0, null), reasonAt(500, [])]).toEqual(['unrecorded', undefined]);
});

it.each([
  { endedAgoMs: 100, reasons: ['operation', undefined] },
  { endedAgoMs: 10_000, reasons: [undefined, undefined] },
])(
  'gives a freeze $reasons if it is first read $endedAgoMs ms after a snapshot',
  ({ endedAgoMs, reasons }) => {
    const reasonAt = watchFrozen();
    const snapshot = (updatedAtMs: number): Operation =>
      operation('1', { description: 'Snapshotting instance', status_code: 200, updatedAtMs });
    expect([reasonAt(20_000, [snapshot(20_000 - endedAgoMs)]), reasonAt(50_000, [snapshot(50_000)])]).toEqual(
      reasons,
    );
  },
);
