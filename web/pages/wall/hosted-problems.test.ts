import { expect, it } from 'vitest';
import { memberFaults } from '~domain/members/listed-members.ts';
import { NOW_MS, evacuated, snapshotOf, threeHealthy } from '~domain/testing/snapshots.ts';
import { problemOf } from '~domain/testing/problem-records.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { hostedProblemLabels } from './hosted-problems.ts';
import { membersWithProblems, problemLabels, toWallMembers } from './wall-members.ts';

const stopped = problemOf('instance-stopped', 'instance', 'db-1');
function listedWith(problem: ProblemRecord, members = threeHealthy()) {
  const snapshot = snapshotOf({ members, problems: [problem] });
  return membersWithProblems(
    toWallMembers(members, {
      snapshot,
      nowMs: NOW_MS,
      stale: false,
      marks: new Map(),
      faults: memberFaults(snapshot, NOW_MS),
    }),
  );
}

it('leads with an unavailable pool and counts the other problems', () => {
  expect(hostedProblemLabels([stopped, problemOf('pool-unavailable', 'pool', 'data')])).toEqual([
    'pool data unavailable, +1',
    'pool unavailable',
    '1 pool',
  ]);
});

it('ignores notices', () => {
  expect(listedWith({ ...stopped, level: 'notice' })).toEqual([]);
});

it('lists the hosting member as needing attention, and keeps its status Online', () => {
  const listed = listedWith(stopped);
  expect(listed).toMatchObject([{ name: 'node-2', status: 'Online', worse: { shape: 'attention' } }]);
  expect(listed.map((member) => problemLabels(member)[0])).toEqual(['db-1 stopped']);
});

it('labels a healed member as needing a restore', () => {
  const listed = listedWith(problemOf('healed'), [evacuated('node-2')]);
  expect(listed).toMatchObject([{ worse: { shape: 'attention' } }]);
  expect(listed.flatMap(problemLabels)).toContain('Evacuated, needs restore');
});
