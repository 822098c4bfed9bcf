import { expect, it } from 'vitest';
import { NOW_MS, TOO_OLD_MS, silent, snapshotOf } from '~domain/testing/snapshots.ts';
import type { ClusterThresholds } from '~wire/cluster-details.ts';
import {
  describeHealing,
  describeLeader,
  describeOfflineThreshold,
  describeResponder,
} from './cluster-facts.ts';

const leadership = { member: 'node-1', since: { atMs: 0, witnessed: true }, previous: null };
const snapshot = snapshotOf({ leadership });
const cluster = { ...snapshot.cluster, hasHealing: true };
const UNREAD: ClusterThresholds = {
  offlineThresholdMs: null,
  healingThresholdMs: null,
  configuredHealing: null,
  failingSinceMs: null,
};

it('names the leader and the responding member as last known once the list is old', () => {
  for (const describe of [describeLeader, describeResponder])
    expect(describe(snapshot, NOW_MS)).toBe('node-1');
  expect(describeLeader(snapshot, NOW_MS + TOO_OLD_MS)).toBe('Unknown, last known: node-1 (6 s ago)');
  expect(describeResponder(snapshot, NOW_MS + TOO_OLD_MS)).toBe('Unknown, last known: node-1');
});

it('does not call an unreachable member the leader', () => {
  const members = snapshot.members.map((each, index) => (index === 0 ? { ...each, probe: silent() } : each));
  expect(describeLeader({ ...snapshot, members }, NOW_MS)).toBe('Unknown, last known: node-1 (1 d ago)');
});

it.each([
  [{ healingThresholdMs: 0, configuredHealing: true }, /^Off$/],
  [{ healingThresholdMs: 90_000 }, /^On, after 1 min 30 s$/],
  [{ healingThresholdMs: 90_000, failingSinceMs: 1 }, /^Unknown, last known: On/],
  [{ configuredHealing: true }, /^On, .*configuration/],
])('describes healing for %o', (thresholds, expected) => {
  expect(describeHealing({ ...UNREAD, ...thresholds }, cluster)).toMatch(expected);
});

it('leaves unknown healing to the predictions', () => {
  expect(describeHealing(UNREAD, cluster)).toBeNull();
});

it('reports no healing on a server without it, whatever is configured', () => {
  const configured = { ...UNREAD, configuredHealing: true };
  expect(describeHealing(configured, { ...cluster, hasHealing: false })).toMatch(/^Not supported/);
});

it('does not present an assumed offline threshold as read', () => {
  const assuming = { ...cluster, offlineThresholdMs: 45_000 };
  expect(describeOfflineThreshold({ ...UNREAD, offlineThresholdMs: 45_000 }, assuming)).toBe('45 s');
  expect(describeOfflineThreshold(UNREAD, assuming)).toBe('45 s (assumed)');
  expect(describeOfflineThreshold(UNREAD, cluster)).toBe('20 s (assumed)');
});
