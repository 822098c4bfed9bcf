import { expect, it } from 'vitest';
import { openProblems } from '#core/domain/problems/reasons.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import { one, three, two } from '#core/domain/testing/reasons.ts';
import { MINUTE, NOW_MS, blocked, evacuated, snapshotOf } from '#core/domain/testing/snapshots.ts';
import type { Member } from '#core/wire/snapshot.ts';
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

it.each([
  ['node-4', [], 'passed'],
  ['node-4', ['member-down/node-2'], 'failed'],
  ['node-1', [], 'failed'],
])(
  'during the incident of a failed evacuation of node-4, the gate of %s with %j has %s',
  (member, others, state) => {
    const members = [one, two, three, evacuated('node-4', MINUTE, { roles: [], leftRunning: 1 })];
    const own = openProblems(situationOf(snapshotOf({ members }), NOW_MS)).map(({ key }) => key);
    const incident = {
      id: 'a',
      cluster: 'prod',
      severity: 'degraded' as const,
      currentSeverity: 'degraded' as const,
      startedAtMs: NOW_MS,
      endedAtMs: null,
      acknowledgment: null,
      title: 'node-4 is incompletely evacuated',
      openProblems: [...own, ...others],
    };
    const snapshot = { ...snapshotOf({ members }), incident };
    expect(incidentGate(member, snapshot, members, new Map(), NOW_MS).state).toBe(state);
  },
);

it('passes if another member has taken over that vote', () => {
  expect(stateOf(one, two, three, demoted)).toBe('passed');
});
