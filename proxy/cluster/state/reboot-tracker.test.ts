import { expect, it } from 'vitest';
import { NOW_MS, SECOND, member, ring, snapshotOf, vitals } from '../../domain/testing/snapshots.ts';
import { createInstances } from './instances.ts';
import { createRebootTracker } from './reboot-tracker.ts';

const at = (seconds: number): number => NOW_MS + seconds * SECOND;
const seen = (seconds: number, status: string, bootAtMs = 0) =>
  snapshotOf({
    observedAtMs: at(seconds),
    rings: { instances: { ...ring(), status: 'refused' } },
    members: [
      member('node-1', {
        status,
        host: { pid: 1, kernel: '6.1', bootAtMs },
        vitals: vitals({ stateAtMs: at(seconds) }),
      }),
    ],
  });

it.each([
  ['during', 'planned', 15],
  ['after', 'unplanned', 25],
])('counts a reboot %s an evacuation as %s if it is noticed after the restore', (_when, expected, bootS) => {
  const track = createRebootTracker(seen(0, 'Online'), false, createInstances());
  for (const snapshot of [seen(1, 'Online'), seen(2, 'Online'), seen(10, 'Evacuated'), seen(20, 'Online')])
    track(snapshot);
  expect(track(seen(30, 'Online', at(bootS))).reboots).toMatchObject([{ isPlanned: expected === 'planned' }]);
});
