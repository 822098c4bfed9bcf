import { expect, it } from 'vitest';
import { MINUTE, SECOND, snapshotOf, threeHealthy } from '#core/domain/testing/snapshots.ts';
import { agreesWithOwnClock, createClockSensor } from './clock-sensor.ts';
import { TrackedSensor } from './testing/tracked-sensor.ts';

it.each([0, 60 * MINUTE])(
  "reports only the member that differs if Rollcall's clock is off by %i ms",
  async (ownMs) => {
    let skewMs = -40 * SECOND;
    const sensor: TrackedSensor = new TrackedSensor('clock-skew', () =>
      createClockSensor((url) => ({
        date: new Date(sensor.nowMs + ownMs + (url.includes('node-2') ? skewMs : 0)).toUTCString(),
        receivedAtMs: sensor.nowMs,
      })),
    );
    expect(await sensor.run(5 * MINUTE)).toEqual([]);
    expect(await sensor.run(MINUTE)).toMatchObject([{ members: ['node-2'], params: { seconds: -40 } }]);
    skewMs = 4 * SECOND;
    expect(await sensor.run(MINUTE)).toHaveLength(1);
    skewMs = SECOND;
    expect(await sensor.run(MINUTE)).toEqual([]);
  },
);

const FAR_MS = 120 * MINUTE;

it.each([
  { what: 'all members agree', offsetsMs: [0, 20 * SECOND, -20 * SECOND], result: true },
  { what: 'most members agree', offsetsMs: [0, 0, FAR_MS], result: true },
  { what: 'most members disagree', offsetsMs: [0, FAR_MS, FAR_MS], result: false },
  {
    what: 'only one other member agrees with the own host',
    offsetsMs: [0, 0, FAR_MS],
    own: 'node-1',
    result: false,
  },
  { what: 'only the own host responds', offsetsMs: [0], own: 'node-1', result: null },
  { what: 'the samples are old', offsetsMs: [0, 0, 0], ageMs: FAR_MS, result: null },
  { what: 'the samples are from before a step back', offsetsMs: [0, 0, 0], ageMs: -FAR_MS, result: null },
])("confirms Rollcall's clock with $result if $what", ({ offsetsMs, own, ageMs = 0, result }) => {
  const snapshot = snapshotOf({ members: threeHealthy() });
  const cluster = { ...snapshot.cluster, ...(own !== undefined && { ownHost: { member: own } }) };
  const receivedAtMs = snapshot.observedAtMs - ageMs;
  const samples = new Map(
    offsetsMs.map((offsetMs, index) => [
      snapshot.members[index]?.url,
      { date: new Date(receivedAtMs + offsetMs).toUTCString(), receivedAtMs },
    ]),
  );
  expect(agreesWithOwnClock({ ...snapshot, cluster }, (url) => samples.get(url))).toBe(result);
});
