import { expect, it } from 'vitest';
import { responseOf } from '~domain/testing/assessed.ts';
import { one, three, two } from '~domain/testing/reasons.ts';
import { evacuated, offline, snapshotOf } from '~domain/testing/snapshots.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { overviewBriefing } from './overview-briefing.ts';

const NOTICE = 'node-4 has been evacuated for 4 min.';
const inMaintenance = snapshotOf({ members: [one, two, three, evacuated('node-4')] });

const itemsOf = (snapshot: ClusterSnapshot) => overviewBriefing(responseOf(snapshot).briefing, snapshot);

it('states an evacuation once', () => {
  expect(itemsOf(inMaintenance)).toMatchObject([{ title: 'node-4 is evacuated', evidence: [NOTICE] }]);
});

it('keeps a doubt about the evacuation in view', () => {
  const { rings } = inMaintenance;
  const instances = { ...rings.instances, status: 'refused' as const };
  expect(itemsOf({ ...inMaintenance, rings: { ...rings, instances } })[0]?.detail).toContain(
    'whether instances still run there',
  );
});

it('keeps the notice below the headline of a fault', () => {
  const snapshot = snapshotOf({ members: [one, two, offline('node-3'), evacuated('node-4')] });
  expect(itemsOf(snapshot).map(({ title }) => title)).toContain(NOTICE);
});
