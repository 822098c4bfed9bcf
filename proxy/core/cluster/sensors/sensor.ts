import type { MonitoringConfig } from '#core/config/config.ts';
import { ignores, isIgnorable } from '#core/domain/instances/instance-ignore.ts';
import type { Finding } from '#core/domain/problems/finding.ts';
import { instanceRefOf } from '#core/domain/problems/kind.ts';
import {
  SENSOR_CODES,
  type SensorCode,
  type SensorReading,
  type SensorReadings,
} from '#core/domain/problems/sensor-reading.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Instances } from '../state/instances.ts';

/** Runs before every snapshot is published, so it must reuse its result while its input is unchanged. */
export type Sensor = (snapshot: ClusterSnapshot, config: MonitoringConfig) => SensorReading;

export type Sensors = Partial<Record<SensorCode, Sensor>>;

const DEFAULTS: MonitoringConfig = {};

/** Whether a check is turned off, for the whole cluster or for this instance. */
export const isTurnedOff = (code: SensorCode, config?: MonitoringConfig, instance?: Instance): boolean =>
  config?.ignore?.some((each) => each === code) === true || ignores(instance, code);

/**
 * Applies `user.rollcall.ignore`. A problem with a `path` belongs to a file system, which other instances can
 * share, so the mount sensor decides which of them it names.
 */
function withoutIgnored(
  code: SensorCode,
  reading: SensorReading,
  instances: Pick<Instances, 'lastReading'>,
): SensorReading {
  const isIgnored = ({ subject, params }: Pick<Finding, 'subject' | 'params'>): boolean =>
    subject.kind === 'instance' &&
    params?.path === undefined &&
    ignores(instances.lastReading(instanceRefOf({ subject })), code);
  return {
    symptoms: reading.symptoms.filter((symptom) => !isIgnored(symptom)),
    recovery: (problem) => (isIgnored(problem) ? { outcome: 'unmonitored' } : reading.recovery(problem)),
  };
}

export function readSensors(
  sensors: Sensors,
  snapshot: ClusterSnapshot,
  config: MonitoringConfig = DEFAULTS,
  instances?: Pick<Instances, 'lastReading'>,
): SensorReadings {
  const readings: SensorReadings = {};
  for (const code of SENSOR_CODES) {
    const sensor = sensors[code];
    if (sensor === undefined || isTurnedOff(code, config)) continue;
    const reading = sensor(snapshot, config);
    readings[code] = instances && isIgnorable(code) ? withoutIgnored(code, reading, instances) : reading;
  }
  return readings;
}
