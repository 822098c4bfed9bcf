import { expect, test } from 'vitest';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { NOW_MS, snapshotOf } from '../testing/snapshots.ts';
import { identify } from './detect.ts';
import { fromSensor } from './from-sensor.ts';
import type { SensorReadings, Symptom } from './sensor-reading.ts';
import { type Situation, situationOf } from './situation.ts';

const kind = fromSensor('oom-kills');
const subject = { kind: 'instance', project: 'shop', name: 'db', member: 'node-1' } as const;
const weak: Symptom = { subject, level: 'degraded', isConfirmed: false };
const open: ProblemRecord = {
  ...identify('oom-kills', weak),
  since: { atMs: NOW_MS, witnessed: true },
  seenAtMs: NOW_MS,
};

const reading = (...symptoms: Symptom[]): SensorReadings => ({
  'oom-kills': { symptoms, recovery: () => ({ outcome: 'removed' }) },
});
const given = (problems: ProblemRecord[], readings?: SensorReadings): Situation =>
  situationOf({ ...snapshotOf({ problems }), ...(readings && { readings }) }, NOW_MS);

test('only a confirmed symptom opens a problem', () => {
  expect(kind.detect(given([], reading(weak)))).toEqual([]);
  expect(kind.detect(given([], reading({ ...weak, isConfirmed: true })))).toHaveLength(1);
});

test('an unconfirmed symptom keeps its own problem open, also on another member', () => {
  const moved = { ...weak, subject: { ...subject, member: 'node-2' } };
  expect(kind.detect(given([open], reading(moved, { ...weak, params: { id: 'other' } })))).toEqual([moved]);
});

test('a snapshot without readings changes nothing', () => {
  expect(kind.detect(given([open]))).toMatchObject([open]);
  expect(kind.detect(given([{ ...open, awaitsEvidence: true }]))).toEqual([]);
  expect(kind.recovery(open, given([open]))).toBe('unobserved');
});

test('the sensor decides how a problem ends, unless it is turned off', () => {
  expect(kind.recovery(open, given([open], reading()))).toEqual({ outcome: 'removed' });
  expect(kind.recovery(open, given([open], {}))).toEqual({ outcome: 'unmonitored' });
});
