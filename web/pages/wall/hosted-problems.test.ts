import { expect, it } from 'vitest';
import { NOW_MS, snapshotOf } from '~domain/testing/snapshots.ts';
import type { Reason, ReasonCode, ReasonSubject } from '~wire/verdict.ts';
import { hostedProblemLabels } from './hosted-problems.ts';
import { membersWithProblems, problemLabels, toWallMembers } from './wall-members.ts';

const reason = (
  code: ReasonCode,
  kind: ReasonSubject['kind'],
  names: string[],
  level: Reason['level'] = 'degraded',
): Reason => ({
  code,
  level,
  members: ['node-2'],
  subjects: names.map((name) => ({ kind, name, member: 'node-2' })),
  text: '',
  sinceMs: null,
});

it('leads with an unavailable pool and counts the other problems', () => {
  const reasons = [
    reason('instance-stopped', 'instance', ['a', 'b']),
    reason('pool-unavailable', 'pool', ['data']),
  ];
  expect(hostedProblemLabels(reasons).get('node-2')).toEqual([
    'pool data unavailable, +2',
    'pool unavailable',
    'no pool',
  ]);
});

it('ignores notices', () => {
  expect(hostedProblemLabels([reason('instance-stopped', 'instance', ['a'], 'notice')]).size).toBe(0);
});

it('lists the hosting member as needing attention, and keeps its status Online', () => {
  const snapshot = snapshotOf();
  const hosted = hostedProblemLabels([reason('instance-stopped', 'instance', ['db-1'])]);
  const context = {
    snapshot,
    nowMs: NOW_MS,
    stale: false,
    marks: new Map(),
    full: new Set<string>(),
    hosted,
  };
  const listed = membersWithProblems(toWallMembers(snapshot.members, context));
  expect(listed).toMatchObject([{ name: 'node-2', status: 'Online', worse: { shape: 'attention' } }]);
  expect(listed.map((member) => problemLabels(member)[0])).toEqual(['db-1 stopped']);
});
