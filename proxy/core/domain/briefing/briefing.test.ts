import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { snapshots } from '../testing/arbitraries.ts';
import { problemOf } from '../testing/problem-records.ts';
import { cutOff, listFailing, one, three, two } from '../testing/reasons.ts';
import {
  MINUTE,
  NOW_MS,
  type SnapshotOverrides,
  evacuated,
  failed,
  offline,
  online,
  silent,
  snapshotOf,
} from '../testing/snapshots.ts';
import { assessmentOf } from './assessment.ts';
import { isFaultItem } from './statement.ts';

const briefingOf = (scene: SnapshotOverrides) => assessmentOf(snapshotOf(scene)).briefing;
const dead = offline('node-2', MINUTE, { probe: silent({}, 'timeout') });
const outage: ProblemRecord = { ...problemOf('offline'), key: 'member-down/node-2' };
const workload = (params: ProblemRecord['params']): ProblemRecord => ({
  ...problemOf('workload-down'),
  key: 'workload/node-2',
  params,
});
const fullPool: ProblemRecord = {
  ...problemOf('pool-full', 'pool', 'local'),
  subject: { kind: 'pool', name: 'local', member: 'node-3' },
  members: ['node-3'],
  params: { percent: 97 },
};

it('leads with a summary if nothing is wrong', () => {
  expect(briefingOf({})).toMatchObject([{ level: 'ok', title: 'All 3 members are online', problems: [] }]);
});

it('does not cut off a headline that has no shorter form', () => {
  const name = 'n'.repeat(63);
  const pool: ProblemRecord = { ...fullPool, subject: { kind: 'pool', name, member: name }, members: [name] };
  const [item] = briefingOf({ members: [one, two, online(name)], problems: [pool] });
  expect(item?.title).toContain('97% full');
  expect(item?.title).not.toContain('…');
});

it('lists the instances of a dead host under its outage, and another problem on its own', () => {
  const problems = [outage, workload({ pending: ['db'], pendingCount: 3, unknownCount: 3 }), fullPool];
  expect(briefingOf({ members: [one, dead, three], problems })).toMatchObject([
    {
      title: 'node-2 is offline, 3 instances affected',
      sinceMs: NOW_MS,
      instances: [{ state: 'unknown', instances: [{ name: 'db' }], count: 3 }],
      nextStep: { action: null },
    },
    { title: 'Storage pool local is 97% full on node-3', instances: [] },
  ]);
});

it('lists the instances that healing left down under the member, and offers its restore', () => {
  const stopped = {
    ...problemOf('instance-stopped', 'instance', 'db', 'default'),
    params: { cause: 'healing', causeMember: 'node-2' },
  };
  const scene = { members: [one, evacuated('node-2'), three], problems: [problemOf('healed'), stopped] };
  const problem = { project: 'default', name: 'db', member: 'node-2', watched: true, since: stopped.since };
  const instanceProblems = [{ ...problem, kind: 'stopped' as const }];
  expect(briefingOf({ ...scene, instanceProblems })).toMatchObject([
    { instances: [{ state: 'down' }], nextStep: { action: { kind: 'restore', member: 'node-2' } } },
  ]);
});

it('offers to restore a healed member whose evacuation is incomplete', () => {
  const problems = [problemOf('evacuation-incomplete'), problemOf('healed')];
  const [headline] = briefingOf({ members: [one, evacuated('node-2'), three], problems });
  expect(headline?.nextStep?.action).toEqual({ kind: 'restore', member: 'node-2' });
});

it('keeps the warning not to power off a member whose evacuation is incomplete', () => {
  const members = [one, evacuated('node-2', MINUTE, { leftRunning: 1 }), three];
  const [headline] = briefingOf({ members, problems: [problemOf('evacuation-incomplete')] });
  expect(headline?.detail).toContain('Do not power it off.');
});

it('states a loss of quorum and its members as one item', () => {
  const [headline, ...others] = briefingOf(listFailing('timeout', 1, MINUTE));
  expect(headline).toMatchObject({ level: 'critical', members: ['node-2', 'node-3'] });
  expect(headline?.nextStep?.text).toMatch(/node-2 or node-3/);
  expect(others.filter(isFaultItem)).toEqual([]);
});

it('dates a loss of quorum from its own start, not from that of the first outage', () => {
  const earlier = { ...outage, since: { atMs: NOW_MS - 9 * MINUTE, witnessed: true } };
  const lost = {
    ...problemOf('quorum-lost', 'cluster'),
    key: 'cluster/database',
    level: 'critical' as const,
  };
  const [headline] = briefingOf({ members: [one, dead, three], problems: [earlier, lost] });
  expect(headline).toMatchObject({ level: 'critical', sinceMs: NOW_MS });
});

it('blames no member if none responds', () => {
  expect(briefingOf(cutOff)[0]).toMatchObject({ level: 'unknown', instances: [] });
});

it('names the instances that depend on an unavailable pool', () => {
  const instances = { count: 1, names: [{ project: 'default', name: 'db-1' }] };
  const pool = { kind: 'pool' as const, name: 'data', since: { atMs: NOW_MS, witnessed: true }, instances };
  const [headline] = briefingOf({
    members: [one, two, online('node-3', undefined, { unavailable: [pool] })],
  });
  expect(headline?.instances).toMatchObject([{ state: 'dependent', instances: instances.names }]);
});

it('has a fault of the same level as the verdict, and covers every member with a fault', async () => {
  await fc.assert(
    fc.property(snapshots, (snapshot) => {
      const { verdict, briefing } = assessmentOf(snapshot);
      const faults = briefing.filter(isFaultItem);
      expect(faults[0]?.level ?? 'ok').toBe(verdict.level);
      expect(new Set(briefing.map(({ key }) => key)).size).toBe(briefing.length);
      expect(faults.flatMap(({ members }) => members)).toEqual(
        expect.arrayContaining(
          verdict.reasons.flatMap(({ level, members }) => (level === 'notice' ? [] : members)),
        ),
      );
    }),
  );
});

it('gives each member with a full pool its own advice and problem', () => {
  const problems = ['node-1', 'node-3'].map((member) => ({
    ...fullPool,
    key: `pool/${member}`,
    subject: { ...fullPool.subject, member },
    members: [member],
  }));
  expect(briefingOf({ problems })[0]?.byMember).toEqual({
    'node-1': {
      nextStep: { text: expect.stringContaining('on node-1'), action: null },
      problems: ['pool/node-1'],
    },
    'node-3': {
      nextStep: { text: expect.stringContaining('on node-3'), action: null },
      problems: ['pool/node-3'],
    },
  });
  expect(briefingOf({ problems: [fullPool] })[0]).not.toHaveProperty('byMember');
});

const deadServer = (failure: 'timeout' | 'refused'): SnapshotOverrides => ({
  cluster: { ...snapshotOf().cluster, answeringMember: 'nas', clustered: false },
  members: [online('nas', [], { failure_domain: '', probe: silent({ forMs: MINUTE }, failure) })],
  parts: { members: failed(failure, MINUTE), server: failed(failure, MINUTE) },
});

it.each<[string, SnapshotOverrides, RegExp]>([
  ['a silent standalone server', deadServer('timeout'), /host or the network/],
  ['a standalone server without its daemon', deadServer('refused'), /refuses connections/],
  ['a silent database', listFailing('lxd-error', 3, 4 * MINUTE), /3 of 3 voters/],
  ['an unreachable cluster', cutOff, /No member/],
])('leaves the duration of %s to the page, which has its start', (_case, scene, cause) => {
  const [item] = briefingOf(scene);
  expect(item).toMatchObject({ sinceMs: expect.any(Number), detail: expect.stringMatching(cause) });
  expect(item?.detail).not.toMatch(/\d (s|min)\b/);
});

it.each<[string, SnapshotOverrides, RegExp]>([
  ['online', { ...deadServer('timeout'), members: [online('nas', [])], parts: {} }, /^prod is online/],
  ['silent', deadServer('timeout'), /^prod is unreachable/],
  ['without its daemon', deadServer('refused'), /\bprod\b/],
])('calls a standalone server that is %s by its configured name', (_case, scene, title) => {
  const [item] = briefingOf(scene);
  expect(item?.title).toMatch(title);
  expect(item?.title).not.toContain('nas');
});

it('keeps the name of a pool that is named after its standalone server', () => {
  const pool = {
    ...fullPool,
    key: 'pool/nas',
    subject: { kind: 'pool', name: 'nas', member: 'nas' },
  } as const;
  const scene = { ...deadServer('timeout'), members: [online('nas', [])], parts: {}, problems: [pool] };
  expect(briefingOf(scene)[0]?.title).toMatch(/pool nas\b/i);
});
