import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '#core/domain/testing/snapshots.ts';
import { createClockSensor } from './clock-sensor.ts';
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
