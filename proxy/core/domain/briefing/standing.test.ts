import { expect, it } from 'vitest';
import type { SilenceScope } from '../../wire/incident.ts';
import { MINUTE, offline, online, silent, snapshotOf, vitals } from '../testing/snapshots.ts';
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

it('ranks a failed member before a newer full pool if instances cannot be read', () => {
  const fullestPool = { name: 'local', usedBytes: 97, totalBytes: 100 };
  const all = [...members, online('node-4', [], { vitals: vitals({ fullestPool, instances: null }) })];
  const unread = all.map((each) => ({ ...each, vitals: { ...each.vitals, instances: null } }));
  const faults = rankedFaults(assessmentOf(snapshotOf({ members: unread })).briefing);
  expect(faults.map((each) => [each.members, each.standing.members])).toEqual([
    [['node-2'], 1],
    [['node-4'], 0],
  ]);
});
