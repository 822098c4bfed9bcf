import { expect, it } from 'vitest';
import type { SilenceScope } from '#core/wire/incident.ts';
import { NO_INSTANCES } from '../instances/instance.ts';
import { listFailing } from '../testing/reasons.ts';
import {
  type SnapshotOverrides,
  MINUTE,
  SECOND,
  offline,
  online,
  silent,
  snapshotOf,
  vitals,
} from '../testing/snapshots.ts';
import { rankedFaults } from '../verdict/attention.ts';
import { assessmentOf } from './assessment.ts';

const members = [
  online('node-1', ['database-leader']),
  offline('node-2', MINUTE, { probe: silent({}, 'timeout') }),
  online('node-3', ['database-voter']),
];

it.each<[string, SilenceScope, string | null]>([
  ['the failed member', { member: 'node-2' }, 'silenced'],
  ['the whole cluster', { member: null }, 'silenced'],
  ['another member', { member: 'node-3' }, null],
  ['an instance', { member: null, instance: { project: 'default', name: 'db' } }, null],
])('applies a silence of %s before an incident has opened', (_case, silence, handling) => {
  const [item] = assessmentOf({ ...snapshotOf({ members }), silences: [silence] }).briefing;
  expect(item?.standing).toMatchObject({ handling });
});

it.each([null, NO_INSTANCES])(
  'ranks a failed member before a newer full pool if the instances are %j',
  (instances) => {
    const fullestPool = { name: 'local', usedBytes: 97, totalBytes: 100 };
    const all = [...members, online('node-4', [], { vitals: vitals({ fullestPool }) })];
    const counted = all.map((each) => ({ ...each, vitals: { ...each.vitals, instances } }));
    const faults = rankedFaults(assessmentOf(snapshotOf({ members: counted })).briefing);
    expect(faults.map((each) => [each.members, each.standing.members])).toEqual([
      [['node-2'], 1],
      [['node-4'], 0],
    ]);
  },
);

it.each<[string, SnapshotOverrides, number]>([
  ['lost quorum', listFailing('lxd-error', 1, 4 * MINUTE), 40],
  ['a database that is silent although its voters respond', listFailing('lxd-error', 3, 4 * MINUTE), 40],
  [
    "a partition of Rollcall's host",
    {
      ...listFailing('lxd-error', 1, 4 * MINUTE),
      cluster: { ...snapshotOf().cluster, ownHost: { member: 'node-1' } },
    },
    40,
  ],
  ['an election', listFailing('blocked', 3, 30 * SECOND), 0],
])('counts the instances that %s puts at stake', (_case, scene, instances) => {
  const [first] = rankedFaults(assessmentOf(snapshotOf({ ...scene, lastRunning: 40 })).briefing);
  expect(first?.standing.instances ?? 0).toBe(instances);
});
