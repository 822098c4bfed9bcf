import type { MonitoringConfig } from '#core/config/config.ts';
import {
  SENSOR_CODES,
  type SensorCode,
  type SensorReading,
  type SensorReadings,
} from '#core/domain/problems/sensor-reading.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

/** Runs before every snapshot is published, so it must reuse its result while its input is unchanged. */
export type Sensor = (snapshot: ClusterSnapshot, config: MonitoringConfig) => SensorReading;

export type Sensors = Partial<Record<SensorCode, Sensor>>;

const DEFAULTS: MonitoringConfig = {};

export function readSensors(
  sensors: Sensors,
  snapshot: ClusterSnapshot,
  config: MonitoringConfig = DEFAULTS,
): SensorReadings {
  const readings: SensorReadings = {};
  for (const code of SENSOR_CODES) {
    const sensor = sensors[code];
    if (sensor && !config.ignore?.some((each) => each === code)) readings[code] = sensor(snapshot, config);
  }
  return readings;
}
