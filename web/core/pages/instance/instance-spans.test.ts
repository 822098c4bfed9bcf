import { expect, it } from 'vitest';
import { availabilityOf } from '~domain/instances/spans.ts';
import type { InstanceSpan } from '~wire/instance-history.ts';
import { spanShape } from '#web/core/components/instances/span-states.ts';
import { placementsOf } from './instance-spans.ts';

const spans: InstanceSpan[] = [
  { fromMs: 0, toMs: 10, state: 'observed', condition: 'up', status: 'Running', member: 'a' },
  { fromMs: 10, toMs: 30, state: 'unknown', condition: 'unknown', status: null, member: 'a' },
  { fromMs: 30, toMs: 35, state: 'observed', condition: 'stopped', status: 'Stopped', member: 'a' },
  { fromMs: 35, toMs: 50, state: 'observed', condition: 'up', status: 'Running', member: 'b' },
  { fromMs: 50, toMs: 60, state: 'absent', condition: 'absent', status: null, member: null },
  { fromMs: 60, toMs: 70, state: 'observed', condition: 'down', status: 'Error', member: 'b' },
  { fromMs: 70, toMs: 80, state: 'unknown', condition: 'unknown', status: null, member: 'b' },
];

it('counts unknown, absent and stopped time as neither uptime nor downtime', () => {
  expect(availabilityOf(spans)).toBe(25 / 35);
});

it('starts a placement after a move or a deletion, and ends it at the last observation', () => {
  expect(placementsOf(spans)).toEqual([
    { member: 'a', fromMs: 0, toMs: 35, runningMs: 10 },
    { member: 'b', fromMs: 35, toMs: 50, runningMs: 15 },
    { member: 'b', fromMs: 60, toMs: 70, runningMs: 0 },
  ]);
});

it('adds up the running time of a placement across an interruption', () => {
  const onOneMember = spans.slice(0, 4).map((span) => ({ ...span, member: 'a' }));
  expect(placementsOf(onOneMember)).toEqual([{ member: 'a', fromMs: 0, toMs: 50, runningMs: 25 }]);
});

it('draws each state differently, and nothing while the instance did not exist or was stopped', () => {
  expect(spans.map(spanShape)).toEqual(['online', 'unknown', null, 'online', null, 'offline', 'unknown']);
});
