import { expect, it } from 'vitest';
import type { Problem } from '#core/wire/incident.ts';
import { assessmentOf } from '../briefing/assessment.ts';
import { listFailing } from '../testing/reasons.ts';
import {
  type SnapshotOverrides,
  MINUTE,
  NOW_MS,
  failed,
  silent,
  snapshotOf,
  threeHealthy,
} from '../testing/snapshots.ts';
import { isUnreachableIncident, lookOfCluster, worstLook } from './look.ts';

const dark: SnapshotOverrides = {
  members: threeHealthy().map((each) => ({ ...each, probe: silent({ forMs: MINUTE }) })),
  parts: { members: failed('timeout', MINUTE), server: failed('timeout', MINUTE) },
};
const untrusted: SnapshotOverrides = { parts: { members: failed('untrusted', MINUTE) } };
const cutOff: SnapshotOverrides = {
  ...listFailing('lxd-error', 1, MINUTE),
  cluster: { ...snapshotOf().cluster, ownHost: { member: 'node-1' } },
};

function statusOf(scene: SnapshotOverrides, ...openProblems: string[]) {
  const incident = {
    id: 'a1',
    cluster: 'prod',
    title: '',
    severity: 'unknown',
    currentSeverity: 'unknown',
    startedAtMs: NOW_MS - MINUTE,
    endedAtMs: null,
    acknowledgment: null,
    openProblems,
  } as const;
  const { verdict, briefing } = assessmentOf(
    snapshotOf({ ...scene, ...(openProblems.length > 0 && { incident }) }),
  );
  return { level: verdict.level, problems: briefing };
}

it.each([
  ['a silent cluster with its incident', statusOf(dark, 'cluster/unreachable'), 'unreachable'],
  ['a silent cluster without an incident', statusOf(dark), 'unknown'],
  ['a silent cluster with an incident about one member', statusOf(dark, 'member-down/node-2'), 'unknown'],
  ['a cluster that rejects the certificate', statusOf(untrusted, 'cluster/unreadable'), 'unknown'],
  ["a cluster from which Rollcall's host is cut off", statusOf(cutOff, 'cluster/database'), 'critical'],
])('chooses the look of %s', (_case, status, look) => {
  expect(lookOfCluster(status)).toBe(look);
});

it('ranks a confirmed outage before a degraded cluster, and a brief one after it', () => {
  const degraded = { level: 'degraded' } as const;
  expect(worstLook([degraded, statusOf(dark, 'cluster/unreachable')])).toBe('unreachable');
  expect(worstLook([statusOf(dark), degraded])).toBe('degraded');
});

it('does not call an incident unreachable once only the certificate is rejected', () => {
  const problem = (key: string, endedAtMs: number | null): Problem => ({
    key,
    subject: { kind: 'cluster', name: null, member: null },
    cause: '',
    severity: 'unknown',
    text: '',
    startedAtMs: 0,
    witnessed: true,
    endedAtMs,
  });
  const problems = [problem('cluster/unreachable', 1), problem('cluster/unreadable', null)];
  expect(isUnreachableIncident({ problems, currentSeverity: 'unknown' })).toBe(false);
  expect(isUnreachableIncident({ problems, currentSeverity: null })).toBe(true);
});
