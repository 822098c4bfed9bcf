import { expect, it } from 'vitest';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { asUnknown } from '#core/domain/instances/unknown-instances.ts';
import { NOW_MS, instance, pendingPart, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { observeLive } from './observation.ts';

it('uses the last known instances if none has been read since a restart', () => {
  const value = [asUnknown(instance('db', 'node-1'), NOW_MS)];
  const cluster = {
    view: () => ({ seq: 0, snapshot: snapshotOf(), changes: [], events: [], flapping: [] }),
    members: { ...createMemberDetails(), shownInstances: () => ({ part: pendingPart, value }) },
    monitoring: () => undefined,
  };
  expect(observeLive(cluster, { growth: null, hasHealed: false }, NOW_MS).instances).toEqual(value);
});
