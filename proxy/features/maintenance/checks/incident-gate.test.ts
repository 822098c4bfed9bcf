import { expect, it } from 'vitest';
import { one, three, two } from '#core/domain/testing/reasons.ts';
import { MINUTE, NOW_MS, blocked, evacuated, snapshotOf } from '#core/domain/testing/snapshots.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { incidentGate } from './incident-gate.ts';

const stateOf = (...members: Member[]) =>
  incidentGate('node-1', snapshotOf({ members }), members, new Map(), NOW_MS).state;
const demoted = evacuated('node-4', MINUTE, { roles: [] });

it('fails if the evacuation of another member has taken the last spare vote', () => {
  expect(stateOf(one, two, demoted)).toBe('failed');
});

it('quotes the server about a Blocked member of a cluster that works', () => {
  const members = [one, two, blocked('node-3', 'Needs updating to newer version', { roles: ['database'] })];
  const snapshot = snapshotOf({ members, cluster: { ...snapshotOf().cluster, product: 'incus' } });
  expect(incidentGate('node-1', snapshot, members, new Map(), NOW_MS)).toMatchObject({
    state: 'failed',
    message: expect.stringContaining('node-3 is Blocked: Needs updating to newer version.'),
  });
});

it('lets only its own member be evacuated again during the incident of a failed evacuation', () => {
  const members = [one, two, three, evacuated('node-4', MINUTE, { roles: [], leftRunning: 1 })];
  const incident = { id: 'a', title: 'node-4 is incompletely evacuated', severity: 'degraded' };
  const snapshot = { ...snapshotOf({ members }), incident } as ClusterSnapshot;
  const stateFor = (member: string) => incidentGate(member, snapshot, members, new Map(), NOW_MS).state;
  expect(['node-4', 'node-1'].map(stateFor)).toEqual(['passed', 'failed']);
});

it('passes if another member has taken over that vote', () => {
  expect(stateOf(one, two, three, demoted)).toBe('passed');
});
