import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { problemOf } from '~domain/testing/problem-records.ts';
import { responseOf } from '~domain/testing/assessed.ts';
import {
  type SnapshotOverrides,
  MINUTE,
  NOW_MS,
  failed,
  offline,
  online,
  silent,
  snapshotOf,
  threeHealthy,
  vitals,
} from '~domain/testing/snapshots.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { pageAssessment } from '../../lib/page-assessment.ts';
import { WallVerdict } from './WallVerdict.tsx';

const full = online('node-3', undefined, {
  vitals: vitals({ fullestPool: { name: 'local', usedBytes: 97, totalBytes: 100 } }),
});
const fullSince = (agoMs: number, witnessed = true) => ({
  'pool-full/node-3': { atMs: NOW_MS - agoMs, witnessed },
});

const textOf = (markup: string): string => markup.replaceAll(/<[^>]*>/g, '');

function saidOf(scene: SnapshotOverrides, nowMs = NOW_MS) {
  const view = responseOf(snapshotOf(scene));
  const { verdict, briefing } = pageAssessment(view, nowMs, false);
  const board = { view, verdict, briefing, stale: nowMs > NOW_MS, nowMs, proxyLost: false, missing: null };
  return { wall: textOf(renderToStaticMarkup(<WallVerdict board={board} />)) };
}

it.each<[string, SnapshotOverrides, string]>([
  [
    'a full pool was there before the outage',
    {
      members: [...threeHealthy().slice(0, 1), offline('node-2', MINUTE), full],
      began: fullSince(10 * MINUTE),
    },
    'Degradedsince 03:11:07 UTC',
  ],
  [
    'the start was not observed',
    { members: [...threeHealthy().slice(0, 2), full], began: fullSince(MINUTE, false) },
    'Degradedsince before 03:11:07 UTC',
  ],
  [
    'no member responds',
    {
      members: [online('node-1', undefined, { probe: silent({ forMs: MINUTE }) })],
      parts: { members: failed('timeout', MINUTE), server: failed('timeout', MINUTE) },
    },
    'Unknownsince 03:11:07 UTC',
  ],
])('shows when the headline began: %s', (_when, scene, said) => {
  expect(saidOf(scene).wall).toContain(said);
});

it('names the second problem if there are two', () => {
  const { wall } = saidOf({ members: [...threeHealthy().slice(0, 1), offline('node-2', MINUTE), full] });
  expect(wall).toContain('node-2 is offline');
  expect(wall).toContain('Storage pool local is 97% full on node-3.');
});

const OUTAGE: ProblemRecord[] = [
  { ...problemOf('offline'), key: 'member-down/node-2' },
  {
    ...problemOf('workload-down'),
    key: 'workload/node-2',
    params: { pending: ['db', 'web'], pendingCount: 2, unknownCount: 2 },
  },
];

function outageWith(kind: 'timeout' | 'refused'): SnapshotOverrides {
  const down = offline('node-2', MINUTE, { probe: silent({}, kind) });
  return { members: threeHealthy().with(1, down), problems: OUTAGE };
}

it('counts and names the affected instances once', () => {
  const { wall } = saidOf(outageWith('timeout'));
  expect(wall.match(/2 instances affected/g)).toHaveLength(1);
  expect(wall).toContain('db, web');
});

it('shows a problem that the title of an outage omits', () => {
  const problem = {
    ...problemOf('pool-full', 'pool', 'local'),
    members: ['node-3'],
    params: { percent: 97 },
  };
  const members = [online('node-1'), offline('node-2', MINUTE), full];
  const { wall } = saidOf({ members, problems: [...OUTAGE, problem] });
  expect(wall).toMatch(/2 instances affected.*97% full on node-3/);
});

it('does not state an outage from stale data', () => {
  const { wall } = saidOf(outageWith('timeout'), NOW_MS + 10 * MINUTE);
  expect(wall).toContain('No data');
  expect(wall).not.toMatch(/is offline|affected/);
});

it('mentions an instance in error that does not affect the verdict', () => {
  const instances = {
    running: 1,
    stopped: 0,
    frozen: 0,
    error: 1,
    other: 0,
    containers: 2,
    virtualMachines: 0,
  };
  const host = online('node-3', undefined, { vitals: vitals({ instances }) });
  const wallWith = (member: typeof host) => saidOf({ members: [...threeHealthy().slice(0, 2), member] }).wall;
  expect(wallWith(host)).toMatch(/^OK.* 1 instance in error\.$/);
  expect(wallWith({ ...host, probe: silent() })).not.toContain('in error');
});
