import { expect, it } from 'vitest';
import { problemOf } from '../testing/problem-records.ts';
import { one, silentNow, three, two } from '../testing/reasons.ts';
import {
  MINUTE,
  NOW_MS,
  SECOND,
  answering,
  evacuated,
  failed,
  offline,
  online,
  snapshotOf,
} from '../testing/snapshots.ts';
import { conclusionOf } from './conclusion.ts';

it.each([
  ['online', three, { word: 'Online', shape: 'online', note: null }],
  ['offline', offline('node-3'), { word: 'Offline', shape: 'offline', note: null }],
  ['evacuated', evacuated('node-3'), { word: 'Evacuated', shape: 'evacuated', note: null }],
  [
    'silent but listed as Online',
    online('node-3', undefined, silentNow),
    { word: 'Unreachable', shape: 'offline', note: 'LXD reports Online' },
  ],
  [
    'back but still listed as Offline',
    offline('node-3', MINUTE, { probe: answering({ forMs: SECOND }) }),
    { word: 'Back', note: 'LXD reports Offline' },
  ],
  [
    'reachable without heartbeats',
    offline('node-3', 5 * MINUTE, { probe: answering({ forMs: 9 * MINUTE }) }),
    { word: 'Offline', note: 'but reachable' },
  ],
])('concludes for a member that is %s', (_state, member, conclusion) => {
  expect(conclusionOf(member, snapshotOf({ members: [one, two, member] }), NOW_MS)).toMatchObject(conclusion);
});

it('does not call a member back whose last response predates its recorded outage', () => {
  const member = offline('node-2', SECOND, { probe: answering({ forMs: 9 * SECOND }) });
  const problems = [{ ...problemOf('offline'), key: 'member-down/node-2' }];
  const snapshot = snapshotOf({ members: [one, member, three], problems });
  expect(conclusionOf(member, snapshot, NOW_MS)).toMatchObject({ word: 'Offline', note: null });
});

it('is unknown while the member list is stale', () => {
  const snapshot = snapshotOf({ parts: { members: failed('lxd-error', 20 * SECOND) } });
  expect(conclusionOf(three, snapshot, NOW_MS)).toMatchObject({ word: 'Unknown', since: null });
});
