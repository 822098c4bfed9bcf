import { expect, it } from 'vitest';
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

it('passes if another member has taken over that vote', () => {
  expect(stateOf(one, two, three, demoted)).toBe('passed');
});
