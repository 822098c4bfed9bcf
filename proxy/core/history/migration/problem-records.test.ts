import { describe, expect, it } from 'vitest';
import { change } from '#core/domain/testing/history.ts';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { snapshotOf } from '#core/domain/testing/snapshots.ts';
import { span, statusHistoryOf } from '#core/domain/testing/status-history.ts';
import { readProblems } from '../read/problem-reader.ts';
import { fact } from '../testing/batches.ts';
import { converted } from '../testing/converted.ts';
import { frameFact } from '../write/encode.ts';
import { deriveProblems } from './derive-problems.ts';
import { problemRecords } from './problem-records.ts';

const down = (fromMs: number, toMs: number | null) => problemInterval('offline', 'a', fromMs, toMs);

const derive = (
  lanes: Parameters<typeof statusHistoryOf>[0],
  changes: Parameters<typeof deriveProblems>[1] = [],
) =>
  deriveProblems(
    statusHistoryOf({ firstMs: 0, fromMs: 0, toMs: 100, nowMs: 1000, ...lanes }),
    changes,
    async () => [],
  );

describe('deriveProblems', () => {
  it('has one outage from the first evidence to the first response', async () => {
    const a = [span(0), span(10, 'Offline'), span(20, 'Offline', 'silent'), span(40, 'Offline'), span(50)];
    expect(await derive({ members: { a } })).toEqual([down(10, 40)]);
  });

  it('bounds a removal within a data gap', async () => {
    const a = [span(0), span(10, 'Offline', 'silent'), span(60, null, 'absent')];
    expect(
      await derive({ members: { a }, blind: [{ fromMs: 20, toMs: 60, cause: 'not-running' }] }),
    ).toMatchObject([{ end: { afterMs: 20, atMs: 60, outcome: 'removed' } }]);
  });

  it('treats the downtime of an evacuated member as planned', async () => {
    const a = [span(0), span(10, 'Evacuated'), span(20, 'Evacuated', 'silent'), span(30)];
    expect(await derive({ members: { a } })).toMatchObject([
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
    expect(await derive({}, changes)).toEqual([
      problemInterval('instance-error', subject, 10, 30, { level: 'notice' }),
    ]);
  });
});

describe('a history that a later format has continued at 50 ms', () => {
  const frame = frameFact(snapshotOf({ members: [] }), undefined);
  const lane = (atMs: number, isUp: boolean) =>
    fact(
      'member:a',
      atMs,
      isUp ? { status: 'Online', ours: 'answering' } : { status: 'Offline', ours: 'silent' },
      'lane',
    );
  const facts = [
    fact('', 0, frame, 'frame'),
    fact('', 50, { ...frame, recordsProblems: true }, 'frame'),
    fact('verdict', 0, { level: 'ok' }, 'lane'),
    lane(0, true),
    lane(10, false),
    lane(20, true),
    lane(40, false),
  ];
  const read = async (more: typeof facts) =>
    readProblems(
      await converted(problemRecords, 1000, { facts: [...facts, ...more] }),
      { cluster: 'prod', fromMs: 0, toMs: 100, recordedByMs: 1000 },
      [],
    );

  it('lists an outage that spans the upgrade once', async () => {
    const versions = [
      fact('member-down/a', 50, down(39, null), 'problem'),
      fact('member-down/a', 70, down(39, 69), 'problem'),
    ];
    expect(await read(versions)).toEqual([down(10, 20), down(39, 69)]);
  });

  it('ends a problem that the later format did not find', async () => {
    expect(await read([])).toMatchObject([down(10, 20), { end: { atMs: 50, outcome: 'unmonitored' } }]);
  });
});
