import { expect, it } from 'vitest';
import type { Difference, RecordedEvent } from '~wire/event.ts';
import type { InstanceSpan } from '~wire/instance-history.ts';
import { describeMarks } from '#web/core/components/charts/chart-data.ts';
import { marksOf } from './chart-marks.ts';

const event = (atMs: number, action: string, differences?: Difference[]): RecordedEvent => ({
  id: atMs,
  atMs,
  action,
  source: '/1.0/instances/a',
  subject: 'a',
  project: 'default',
  location: null,
  requestor: null,
  ...(differences && { edit: { differences } }),
});

it('names each edit in its step, and an outage in every step that it covers', () => {
  const events = [
    event(5, 'instance-updated'),
    event(10, 'instance-updated', [{ key: 'limits.cpu', kind: 'added', after: '2' }]),
    event(21, 'instance-updated', []),
    event(22, 'instance-snapshot-created'),
    event(65, 'instance-updated'),
  ];
  const spans: InstanceSpan[] = [
    { state: 'observed', condition: 'down', status: 'Stopped', member: 'node-1', fromMs: 35, toMs: 50 },
  ];
  const timesMs = [10, 20, 30, 40, 50, 60];
  const marks = marksOf({ events, spans }, 10);
  expect(marks).toHaveLength(3);
  expect(timesMs.map((_, index) => describeMarks(marks, timesMs, index))).toEqual([
    'Edit: limits.cpu unset → 2',
    '',
    'Outage',
    'Outage',
    '',
    'Edit',
  ]);
});
