import { expect, it } from 'vitest';
import type { InstanceSpan } from '~wire/instance-history.ts';
import { placementsOf, spanShape, uptimeOf } from './instance-spans.ts';

const spans: InstanceSpan[] = [
  { fromMs: 0, toMs: 10, state: 'observed', status: 'Running', member: 'a' },
  { fromMs: 10, toMs: 30, state: 'unknown', status: null, member: 'a' },
  { fromMs: 30, toMs: 35, state: 'observed', status: 'Stopped', member: 'a' },
  { fromMs: 35, toMs: 50, state: 'observed', status: 'Running', member: 'b' },
  { fromMs: 50, toMs: 60, state: 'absent', status: null, member: null },
  { fromMs: 60, toMs: 70, state: 'observed', status: 'Error', member: 'b' },
  { fromMs: 70, toMs: 80, state: 'unknown', status: null, member: 'b' },
];

it('counts unknown and absent time as neither uptime nor downtime', () => {
  expect(uptimeOf(spans)).toEqual({ runningMs: 25, observedMs: 40, unknownMs: 30 });
});

it('starts a placement after a move or a deletion, and ends it at the last observation', () => {
  expect(placementsOf(spans)).toEqual([
    { member: 'a', fromMs: 0, toMs: 35, runningMs: 10 },
    { member: 'b', fromMs: 35, toMs: 50, runningMs: 15 },
    { member: 'b', fromMs: 60, toMs: 70, runningMs: 0 },
  ]);
});

it('draws each state differently, and nothing while the instance did not exist', () => {
  expect(spans.map(spanShape)).toEqual([
    'online',
    'unknown',
    'evacuated',
    'online',
    null,
    'offline',
    'unknown',
  ]);
});
