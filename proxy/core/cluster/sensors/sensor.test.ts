import { expect, test } from 'vitest';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { SensorCode, Symptom } from '#core/domain/problems/sensor-reading.ts';
import { instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { isTurnedOff, readSensors } from './sensor.ts';

test.each<[SensorCode, Symptom['subject']['kind'], boolean]>([
  ['snapshot-overdue', 'instance', true],
  ['operation-stuck', 'instance', true],
  ['operation-stuck', 'member', false],
  ['address-lost', 'instance', false],
])('user.rollcall.ignore=%s applies to a problem of the %s of that name: %s', (code, kind, isIgnored) => {
  const subject = { kind, name: 'db', member: 'node-1' };
  const symptom: Symptom = { subject, level: 'notice', isConfirmed: true };
  const sensors = { [code]: () => ({ symptoms: [symptom], recovery: () => RECOVERED }) };
  const instances = { lastReading: () => instance('db', 'node-1', { ignore: code }) };
  const reading = readSensors(sensors, snapshotOf(), {}, instances)[code];
  expect(reading?.symptoms).toEqual(isIgnored ? [] : [symptom]);
  expect(reading?.recovery({ code, subject, params: {} })).toEqual(
    isIgnored ? { outcome: 'unmonitored' } : RECOVERED,
  );
});

test('a check is turned off by the cluster or by the instance', () => {
  const db = instance('db', 'node-1', { ignore: 'oom-kills' });
  expect(isTurnedOff('oom-kills', {}, db)).toBe(true);
  expect(isTurnedOff('snapshot-overdue', {}, db)).toBe(false);
  expect(isTurnedOff('snapshot-overdue', { ignore: ['snapshot-overdue'] }, db)).toBe(true);
});
