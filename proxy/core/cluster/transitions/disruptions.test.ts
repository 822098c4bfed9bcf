import { expect, it } from 'vitest';
import { diff } from '#core/domain/activity/diff.ts';
import {
  MINUTE,
  NOW_MS,
  answering,
  ok,
  online,
  pollState,
  snapshotOf,
  vitals,
} from '#core/domain/testing/snapshots.ts';
import { serverFacts } from '#testing/server-facts.ts';
import { trackDisruptions } from './disruptions.ts';

const DOWNTIME_MS = 60 * MINUTE;
const UPTIME_MS = 1000 * MINUTE;
const stored = online('node-1', [], {
  probe: answering({ ageMs: DOWNTIME_MS }),
  host: { pid: 100, kernel: serverFacts().kernel_version, bootAtMs: NOW_MS - UPTIME_MS },
});

/** Returns the changes that the first readings after a restart of Rollcall reveal. */
function changesAfterDowntime(pid: number, uptimeMs: number | null) {
  const frame = snapshotOf({ watchedSinceMs: NOW_MS - 1000, rings: { state: pollState() } });
  const member = {
    ...stored,
    probe: answering(),
    vitals: vitals(uptimeMs === null ? { stateAtMs: null } : { stateAtMs: NOW_MS, uptimeS: uptimeMs / 1000 }),
  };
  const pass = trackDisruptions({
    first: snapshotOf({ members: [stored], observedAtMs: NOW_MS - DOWNTIME_MS }),
    wasKilled: false,
    serverOf: () => ({ part: ok(), value: serverFacts({ server_pid: pid }) }),
    states: { startupOf: () => null, shutdownOf: () => null, stoppingSince: () => null },
    dismissed: () => new Map(),
  });
  const host = pass({ ...frame, members: [member] }, []).members[0]?.host;
  const after = { ...frame, members: [{ ...stored, ...(host && { host }) }] };
  return diff({ ...frame, members: [stored] }, after).map(({ kind, sinceMs }) => ({ kind, sinceMs }));
}

it('reports a reboot that happened while Rollcall was down, even if the process ID is the same', () => {
  expect(changesAfterDowntime(100, 5 * MINUTE)).toEqual([{ kind: 'reboot', sinceMs: NOW_MS - DOWNTIME_MS }]);
});

it('reports only a daemon restart if the uptime continues', () => {
  expect(changesAfterDowntime(200, UPTIME_MS)).toEqual([
    { kind: 'daemon-restart', sinceMs: NOW_MS - DOWNTIME_MS },
  ]);
});

it('waits for the uptime before it reports a daemon restart', () => {
  expect(changesAfterDowntime(200, null)).toEqual([]);
});

it('does not mistake a paused host for a reboot', () => {
  expect(changesAfterDowntime(100, UPTIME_MS - 30 * MINUTE)).toEqual([]);
});
