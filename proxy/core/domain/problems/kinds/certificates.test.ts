import { describe, expect, it } from 'vitest';
import { EXPIRY_RUNBOOK, RENEWAL_RUNBOOK } from '#core/domain/access/cluster-certificate.ts';
import { assessmentOf } from '#core/domain/briefing/assessment.ts';
import { listFailing, third } from '#core/domain/testing/reasons.ts';
import {
  DAY,
  MINUTE,
  NOW_MS,
  type SnapshotOverrides,
  answering,
  failed,
  offline,
  silent,
  snapshotOf,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';
import type { ClusterIdentity, ClusterSnapshot, Probe } from '#core/wire/snapshot.ts';

const expiringIn = (ms: number) => ({ clientNotAfterMs: null, serverNotAfterMs: NOW_MS + ms });
const EXPIRED = expiringIn(-10 * MINUTE);

function headlineOf(
  scene: SnapshotOverrides,
  certificates: ClusterSnapshot['certificates'],
  server: Partial<ClusterIdentity> = {},
) {
  const snapshot = snapshotOf({ ...scene, certificates });
  const { briefing } = assessmentOf({ ...snapshot, cluster: { ...snapshot.cluster, ...server } });
  const [item] = briefing.toSorted(
    (a, b) => Number(a.key.includes('certificate-expiring')) - Number(b.key.includes('certificate-expiring')),
  );
  return { detail: item?.detail, step: item?.nextStep?.text };
}

const offlineWith = (probe: Probe) => third(offline('node-3', 5 * MINUTE, { probe }));
const rejected = offlineWith(answering({ forMs: DAY }));
const hangs: Probe = {
  ...silent({ forMs: 5 * MINUTE }),
  failure: { kind: 'timeout', message: 'no response', wasSent: true },
};
const withoutHeartbeats = threeHealthy().map(({ server_name }) =>
  offline(server_name, 5 * MINUTE, { probe: answering() }),
);

describe.each<[string, SnapshotOverrides]>([
  ['a member is Offline but reachable', rejected],
  ['all members are Offline', { members: withoutHeartbeats }],
  ['a restarted daemon waits for the database', offlineWith(hangs)],
  ['no leader is elected', listFailing('timeout', 3, 5 * MINUTE)],
  ['quorum is lost', listFailing('timeout', 1, 5 * MINUTE)],
  [
    'all daemons wait for the database',
    {
      members: threeHealthy().map((each) => ({ ...each, probe: hangs })),
      parts: { members: failed('timeout', 5 * MINUTE), server: failed('timeout', 5 * MINUTE) },
    },
  ],
])('if %s', (_when, scene) => {
  it('the advice is to replace an expired cluster certificate', () => {
    expect(headlineOf(scene, EXPIRED).step).toContain(EXPIRY_RUNBOOK);
  });

  it.each([
    ['is still valid', expiringIn(MINUTE)],
    ["is Rollcall's own", { clientNotAfterMs: NOW_MS - DAY, serverNotAfterMs: null }],
  ])('the advice does not change if the certificate %s', (_which, certificates) => {
    expect(headlineOf(scene, certificates)).toEqual(headlineOf(scene, expiringIn(100 * DAY)));
  });
});

it.each(['timeout', 'refused'] as const)('keeps the advice for a member whose probe ends with %s', (kind) => {
  const scene = offlineWith(silent({ forMs: 5 * MINUTE }, kind));
  expect(headlineOf(scene, EXPIRED)).toEqual(headlineOf(scene, expiringIn(100 * DAY)));
});

it.each([
  ['lxd', '6.10.3', true],
  ['incus', '6.0.5', true],
  ['incus', '6.0.6', false],
  ['incus', '6.16', true],
  ['incus', '6.17', false],
  ['incus', '7.0.2', false],
] as const)('on %s %s, blaming the certificate is %s', (product, serverVersion, isBlamed) => {
  const server = { product, serverVersion };
  const { detail, step } = headlineOf(rejected, EXPIRED, server);
  expect(step).toContain(isBlamed ? EXPIRY_RUNBOOK : 'Check the network');
  expect(detail?.includes('certificate')).toBe(isBlamed);
  expect(headlineOf({}, expiringIn(DAY), server).detail?.includes('reject each other')).toBe(isBlamed);
});

it('gives the command before the expiry, and not after it, when it fails', () => {
  const { step } = headlineOf({}, expiringIn(DAY));
  expect(step).toContain('lxc cluster update-certificate');
  expect(step).toContain(RENEWAL_RUNBOOK);
  expect(headlineOf({}, EXPIRED).step).not.toContain('update-certificate');
});

it('stops asking for a replacement once the members present a new certificate', () => {
  const { trust, members } = snapshotOf();
  const by = members.map(({ server_name }) => server_name);
  const others = [{ fingerprint: 'b'.repeat(64), notAfterMs: null, by, sinceMs: NOW_MS - MINUTE }];
  const snapshot = snapshotOf({ ...rejected, certificates: EXPIRED, trust: { ...trust, others } });
  const steps = assessmentOf(snapshot).briefing.map(({ nextStep }) => nextStep?.text);
  expect(steps.join()).not.toMatch(/docs\/runbooks/);
});
