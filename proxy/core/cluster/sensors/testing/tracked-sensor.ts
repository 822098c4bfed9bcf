import type { MonitoringConfig } from '#core/config/config.ts';
import type { SensorCode } from '#core/domain/problems/sensor-reading.ts';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import {
  NOW_MS,
  SECOND,
  type SnapshotOverrides,
  ok,
  pollState,
  snapshotOf,
} from '#core/domain/testing/snapshots.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Sensor } from '../sensor.ts';

/** Feeds a sensor's readings to the problem tracker every 10 s. */
export class TrackedSensor {
  nowMs = NOW_MS;
  snapshot: ClusterSnapshot = snapshotOf({ problems: [] });
  config: MonitoringConfig = {};
  readonly #code: SensorCode;
  readonly #create: () => Sensor;
  #sensor: Sensor | undefined;

  constructor(code: SensorCode, create: () => Sensor) {
    this.#code = code;
    this.#create = create;
  }

  restart(): void {
    this.#sensor = undefined;
  }

  /** Returns the sensor's open problems after this time. */
  async run(ms: number, scene: SnapshotOverrides = {}): Promise<ProblemRecord[]> {
    this.#sensor ??= this.#create();
    for (const endMs = this.nowMs + ms; this.nowMs < endMs;) {
      this.nowMs += 10 * SECOND;
      const ageMs = NOW_MS - this.nowMs;
      const fresh = { parts: { members: ok(ageMs) }, rings: { operations: pollState(ageMs) } };
      const next = snapshotOf({ observedAtMs: this.nowMs, ...fresh, ...scene });
      const readings = { [this.#code]: this.#sensor(next, this.config) };
      this.snapshot = trackProblems(this.snapshot, { ...next, readings });
      await Promise.resolve();
    }
    return this.snapshot.problems?.filter(({ code, end }) => code === this.#code && !end) ?? [];
  }
}
