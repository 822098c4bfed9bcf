import { expect, it } from 'vitest';
import { CODES, KINDS } from '~domain/problems/registry.ts';
import { situationOf } from '~domain/problems/situation.ts';
import { problemOf } from '~domain/testing/problem-records.ts';
import {
  MINUTE,
  NOW_MS,
  evacuated,
  offline,
  online,
  silent,
  snapshotOf,
  threeHealthy,
} from '~domain/testing/snapshots.ts';
import { assess } from '~domain/verdict/assess.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { ClusterIdentity, Member } from '~wire/snapshot.ts';
import { headlineOf } from '../../lib/headline.ts';
import { actionOf } from './problem-actions.ts';
import { type ProblemRow, problemRows } from './problem-rows.ts';

function rowsFor(members: Member[], problems?: ProblemRecord[]): ProblemRow[] {
  const snapshot = snapshotOf({ members, ...(problems && { problems }) });
  const situation = situationOf(snapshot, NOW_MS);
  return problemRows(situation, headlineOf(assess(snapshot, NOW_MS), situation));
}
const actionFor = (problem: ProblemRecord, members = threeHealthy()) =>
  actionOf(problem, situationOf(snapshotOf({ members }), NOW_MS));
const down = (name: string, kind: 'refused' | 'timeout'): Member =>
  offline(name, MINUTE, { probe: silent({}, kind) });

it('offers the next step of every kind', () => {
  for (const code of CODES)
    expect(actionFor(problemOf(code))?.text).toBe(KINDS[code].nextStep?.(problemOf(code)));
});

it('lists each outage once, and a stopped daemon before a dead host', () => {
  const rows = rowsFor([...threeHealthy(), down('node-4', 'timeout'), down('node-5', 'refused')]);
  expect(rows.map(({ members, action }) => [members, action?.commands?.[0]?.command])).toEqual([
    [['node-5'], 'sudo systemctl start snap.lxd.daemon'],
    [['node-4'], 'systemctl status snap.lxd.daemon'],
  ]);
});

it('takes the start and the instances of an outage from the recorded problems', () => {
  const problems = [
    { ...problemOf('offline'), key: 'member-down/node-2' },
    { ...problemOf('workload-down'), key: 'workload/node-2', params: { pending: ['db'], pendingCount: 3 } },
  ];
  expect(rowsFor([online('node-1'), down('node-2', 'timeout')], problems)).toMatchObject([
    { sinceMs: NOW_MS, impact: { text: 'Affects db and 2 others.', subjects: [{ name: 'db' }] } },
  ]);
});

it('offers the log and start commands for a stopped instance, with quoted arguments', () => {
  expect(actionFor(problemOf('instance-stopped', 'instance', 'db-1', 'my shop'))?.commands).toMatchObject([
    { command: "lxc info --show-log --project 'my shop' db-1" },
    { command: "lxc start --project 'my shop' db-1" },
  ]);
});

it.each(['evacuated-too-long', 'healed'] as const)('offers to restore the member for %s', (code) => {
  const action = actionFor(problemOf(code), [evacuated('node-2')]);
  expect(action?.commands).toMatchObject([{ command: 'lxc cluster restore node-2' }]);
});

it('names the instances that depend on an unavailable pool', () => {
  const instances = { count: 1, names: [{ project: 'default', name: 'db-1' }] };
  const pool = { kind: 'pool' as const, name: 'data', since: { atMs: NOW_MS, witnessed: true }, instances };
  const [row] = rowsFor([online('node-2', undefined, { unavailable: [pool] })]);
  expect(row?.impact?.text).toBe('Affects db-1.');
  expect(row?.action?.commands?.[0]?.command).toBe('lxc storage show --target node-2 data');
});

function commandsFor(
  code: ProblemRecord['code'],
  params: ProblemRecord['params'],
  server: Partial<ClusterIdentity> = {},
) {
  const snapshot = snapshotOf({ members: threeHealthy() });
  const situation = situationOf({ ...snapshot, cluster: { ...snapshot.cluster, ...server } }, NOW_MS);
  const problem = { ...problemOf(code, 'instance', 'db', 'default'), params };
  return actionOf(problem, situation)?.commands?.map(({ command }) => command);
}

it('offers a forced stop before the start of a VM in Error', () => {
  expect(commandsFor('instance-error', { isVm: true, fullPool: 'data' })).toEqual([
    'lxc stop --force --project default db',
    'lxc start --project default db',
  ]);
  expect(commandsFor('instance-error', {})).toEqual(['lxc info --show-log --project default db']);
});

it.each([
  ['lxd', '6.9', false, true],
  ['lxd', '6.9', true, false],
  ['incus', '6.0.2', true, false],
  ['incus', '6.0.3', true, true],
  ['incus', '6.5', true, false],
  ['incus', '6.6', true, true],
  ['incus', '7.0.1', true, true],
] as const)(
  'offers the console log only where it exists: %s %s, VM: %s',
  (product, serverVersion, isVm, hasLog) => {
    expect(commandsFor('instance-restart-loop', { isVm }, { product, serverVersion })).toEqual([
      `${product === 'lxd' ? 'lxc' : 'incus'} ${hasLog ? 'console' : 'info'} --show-log --project default db`,
    ]);
  },
);
