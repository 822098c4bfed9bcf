/**
 * Kinds of problem whose evidence is too large for a snapshot, or builds up over time. A sensor in
 * `cluster/sensors/` collects it.
 */

import type { Described, Finding, Recovery } from './finding.ts';

/** The codes that a cluster's `ignore` option can turn off. */
export const QUIET_CODES = [
  'snapshot-overdue',
  'oom-kills',
  'instance-memory-full',
  'instance-disk-full',
  'check-failing',
  'operation-stuck',
  'clock-skew',
  'pool-unreadable',
  'instance-paused',
  'replicator-failing',
  'client-expiring',
] as const;
export type QuietCode = (typeof QUIET_CODES)[number];

export const SENSOR_CODES = [
  ...QUIET_CODES,
  'ceph-health',
  'not-monitored',
  'address-lost',
  'backup-failed',
] as const;
export type SensorCode = (typeof SENSOR_CODES)[number];

export const isFromSensor = ({ code }: Described): boolean => SENSOR_CODES.some((each) => each === code);

/**
 * An unconfirmed symptom keeps a problem open, but does not open one. That provides both the delay and the
 * hysteresis, and lets a problem survive a restart of Rollcall.
 */
export type Symptom = Finding & { isConfirmed: boolean };

export type SensorReading = {
  symptoms: readonly Symptom[];
  /** Decides what it means that an open problem has no symptom. */
  recovery(problem: Described & Pick<Finding, 'members'>): Recovery;
};

export type SensorReadings = Partial<Record<SensorCode, SensorReading>>;
