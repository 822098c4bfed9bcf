import { expect, it } from 'vitest';
import { isDown } from './conditions.ts';
import { cutOff, listFailing, one, three, two } from './testing/reasons.ts';
import {
  type SnapshotOverrides,
  DAY,
  MINUTE,
  NOW_MS,
  SECOND,
  answering,
  blocked,
  evacuated,
  notProbed,
  offline,
  silent,
  snapshotOf,
  threeHealthy,
  wrong,
} from './testing/snapshots.ts';

const outOfReach = {
  ...notProbed(),
  observedAtMs: NOW_MS,
  failure: { kind: 'timeout' as const, message: '' },
};

it.each<[string, SnapshotOverrides, string[]]>([
  ['Offline', { members: [one, two, offline('node-3')] }, ['node-3']],
  [
    'Offline and unreachable from Rollcall',
    { members: [one, two, offline('node-3', MINUTE, { probe: outOfReach })] },
    ['node-3'],
  ],
  [
    'Offline, with a different member at its address',
    { members: [one, two, offline('node-3', MINUTE, { probe: wrong('other-member') })] },
    ['node-3'],
  ],
  [
    'unreachable and evacuated by healing',
    { members: [one, two, evacuated('node-3', DAY, { probe: silent(), evacuatedBy: 'cluster' })] },
    ['node-3'],
  ],
  ['powered off for maintenance', { members: [one, two, evacuated('node-3', DAY, { probe: silent() })] }, []],
  ['unreachable while quorum is lost', listFailing('lxd-error', 1, 30 * SECOND), ['node-2', 'node-3']],
  ['unreachable but Online', { members: [one, two, { ...three, probe: silent() }] }, []],
  [
    'unreachable during an upgrade',
    { members: [one, two, blocked('node-3', 'Newer', { probe: silent() })] },
    [],
  ],
  ['Offline but reachable', { members: [one, two, offline('node-3', MINUTE, { probe: answering() })] }, []],
  [
    'Offline along with all others',
    { members: threeHealthy().map((each) => ({ ...each, status: 'Offline' })) },
    [],
  ],
  ['unreachable along with all others', cutOff, []],
])('isDown classifies a member that is %s', (_what, scene, down) => {
  const snapshot = snapshotOf(scene);
  const found = snapshot.members.filter((member) => isDown(member, snapshot, NOW_MS));
  expect(found.map(({ server_name }) => server_name)).toEqual(down);
});
