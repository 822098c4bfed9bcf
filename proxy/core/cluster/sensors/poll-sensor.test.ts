import { expect, it } from 'vitest';
import {
  MINUTE,
  NOW_MS,
  answering,
  ok,
  shuttingDownFor,
  snapshotOf,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';
import { createPollSensor } from './poll-sensor.ts';

it.each([
  ['is starting its instances', { phase: 'starting', quietAtMs: NOW_MS }, []],
  ['has only restarted its daemon', { phase: 'starting', quietAtMs: NOW_MS, rebooted: false }, ['metrics']],
  ['has started them', { phase: 'over', quietAtMs: null }, ['metrics']],
  ['cannot be seen to start them', { phase: 'starting', quietAtMs: null }, ['metrics']],
] as const)('judges the pending metrics of a member that %s', (_, phase, expected) => {
  const { rebooted, ...current } = { rebooted: true, ...phase };
  const before = shuttingDownFor(MINUTE);
  const disruption = {
    ...before,
    ...current,
    outage: { ...(before.outage ?? expect.unreachable()), rebooted },
  };
  const failures = { of: (poll: string) => new Map(poll === 'metrics' ? [['node-2', NOW_MS]] : []) };
  const sensor = createPollSensor(failures, { unreadPools: () => ({}) });
  const at = (observedAtMs: number) =>
    snapshotOf({
      observedAtMs,
      parts: { members: { ...ok(), observedAtMs } },
      members: threeHealthy().map((each) => ({
        ...each,
        disruption,
        probe: { ...answering(), observedAtMs },
      })),
    });
  const readings = [0, 1, 2, 3].map((minutes) => sensor(at(NOW_MS + minutes * MINUTE), []));
  expect(readings.at(-1)?.symptoms.map(({ params }) => params?.id)).toEqual(expected);
});
