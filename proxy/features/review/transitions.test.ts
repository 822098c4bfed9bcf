import { expect, it } from 'vitest';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { transitionsOf } from './transitions.ts';
import { visibilityOf, visibilityOfRecords } from './visibility.ts';

const UNRECORDED = visibilityOf([]);
const OUTAGE = problemInterval('offline', 'node-2', 0, 9000);

it('merges simultaneous transitions and sorts them by time', () => {
  const transitions = transitionsOf([OUTAGE, problemInterval('offline', 'node-3', 10, 5000)], UNRECORDED);
  expect(transitions.map(({ text }) => text)).toEqual([
    'node-2 and node-3 are offline',
    'node-3 is back',
    'node-2 is back',
  ]);
});

it('merges instances that start one after another', () => {
  const stops = Object.entries({ a: 60_000, b: 64_000, c: 200_000 }).map(([name, toMs]) =>
    problemInterval('instance-stopped', { kind: 'instance', name, member: 'node-2' }, 0, toMs),
  );
  expect(transitionsOf(stops, UNRECORDED).slice(1)).toMatchObject([
    { atMs: 64_000, problems: ['instance/a', 'instance/b'] },
    { atMs: 200_000, problems: ['instance/c'] },
  ]);
});

it('links a start and an end to the times at which they were recorded', () => {
  const { end: _end, ...open } = OUTAGE;
  const visibility = visibilityOf([
    { problem: open, fromMs: 3000, toMs: 15_000 },
    { problem: OUTAGE, fromMs: 15_000, toMs: Infinity },
  ]);
  expect(transitionsOf([OUTAGE], visibility)).toMatchObject([
    { atMs: 0, visibleAtMs: 3000 },
    { atMs: 9000, visibleAtMs: 15_000 },
  ]);
});

it('does not compare each occurrence of a problem with all others', () => {
  const shown = Array.from({ length: 1000 }, (_, index) => {
    const problem = problemInterval('offline', 'node-2', index * 20_000, index * 20_000 + 9000);
    return { problem, fromMs: problem.since.atMs + 9500, toMs: Infinity };
  });
  let reads = 0;
  const counted = new Proxy(OUTAGE, {
    get(...access) {
      reads += 1;
      return Reflect.get(...access);
    },
  });
  expect(visibilityOf(shown).ofEnd(counted)).toBe(9500);
  expect(reads).toBeLessThan(20);
});

it('does not present a removal as a recovery', () => {
  const end = { afterMs: 1000, atMs: 9000, outcome: 'removed' } as const;
  expect(transitionsOf([{ ...OUTAGE, end }], UNRECORDED)[1]).toMatchObject({ level: null, witnessed: false });
});

it.each([
  ['removed', 'node-2 was removed from the cluster'],
  ['dismissed', 'node-2 had its problem dismissed'],
] as const)('states what happened when a problem ends as %s', (outcome, text) => {
  expect(transitionsOf([{ ...OUTAGE, end: { atMs: 9000, outcome } }], UNRECORDED)[1]?.text).toBe(text);
});

it.each([
  ['removed', 'were removed from the cluster'],
  ['unmonitored', 'are no longer monitored'],
  ['stopped', 'were stopped on request'],
  ['maintenance', 'are now down for maintenance'],
  ['dismissed', 'had their problems dismissed'],
] as const)("uses a plural verb for one member's instances that end as %s", (outcome, predicate) => {
  const problem = { ...problemInterval('workload-down', 'h3', 0, 9000), end: { atMs: 9000, outcome } };
  expect(transitionsOf([problem], UNRECORDED).at(-1)?.text).toBe(`The instances on h3 ${predicate}`);
});

it.each([9000, null])(
  'links the start of a problem that ends at %s to its detection, without its versions',
  (endMs) => {
    const problem = problemInterval('offline', 'node-2', 0, endMs);
    const [start] = transitionsOf([problem], visibilityOfRecords([{ ...problem, seenAtMs: 3000 }]));
    expect(start).toMatchObject({ atMs: 0, visibleAtMs: 3000 });
  },
);
