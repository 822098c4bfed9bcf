import { expect, it } from 'vitest';
import type { InstanceSpan } from '#core/wire/instance-history.ts';
import { includesPredecessor, lengthOfOutage, outagesOf } from './spans.ts';

const down = (fromMs: number, toMs: number): InstanceSpan => ({
  fromMs,
  toMs,
  state: 'observed',
  status: 'Stopped',
  member: 'node-1',
  condition: 'down',
});

/** The instance is missing from the list for a second, and runs again at 78 s. */
function lengthsWith(startedAtMs: number): number[] {
  const spans: InstanceSpan[] = [
    down(0, 63_000),
    { fromMs: 63_000, toMs: 64_000, state: 'absent', status: null, member: null, condition: 'absent' },
    down(64_000, 70_000),
    {
      ...down(70_000, 78_000),
      ending: { kind: 'restarted' },
      downtime: { startedAtMs, witnessed: true, endedAtMs: 78_000 },
    },
  ];
  return outagesOf(spans).map((outage) => lengthOfOutage(outage, 100_000).minMs);
}

it('finds an earlier instance of the same name only before a lasting absence', () => {
  const absent = (fromMs: number, toMs: number): InstanceSpan => ({
    ...down(fromMs, toMs),
    state: 'absent',
    condition: 'absent',
  });
  const histories = [
    [down(0, 5000), absent(5000, 30_000), down(30_000, 40_000)],
    [down(0, 5000), absent(5000, 6000), down(6000, 40_000)],
    [absent(0, 30_000), down(30_000, 40_000)],
    [down(0, 5000), absent(5000, 30_000)],
  ];
  expect(histories.map(includesPredecessor)).toEqual([true, false, false, false]);
});

it('counts an outage once if the instance was missing from a list during it', () => {
  expect(lengthsWith(0)).toEqual([78_000]);
});

it('measures an outage from its start to its end, also across a data gap', () => {
  const spans: InstanceSpan[] = [
    down(0, 60_000),
    { fromMs: 60_000, toMs: 130_000, state: 'unknown', status: null, member: 'node-1', condition: 'unknown' },
    {
      ...down(130_000, 199_000),
      ending: { kind: 'started' },
      downtime: { startedAtMs: 0, witnessed: true, endedAtMs: 199_000 },
    },
  ];
  expect(outagesOf(spans).map((outage) => lengthOfOutage(outage, 300_000))).toEqual([
    { minMs: 199_000, maxMs: 199_000 },
  ]);
});

it('separates the outages of a deleted instance and its successor', () => {
  expect(lengthsWith(64_000)).toEqual([63_000, 14_000]);
});
