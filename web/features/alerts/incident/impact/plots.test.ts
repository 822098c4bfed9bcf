import { expect, it } from 'vitest';
import type { ReviewBar } from '~wire/review.ts';
import type { LaneStates } from '#web/core/components/lanes/lane-states.ts';
import { describeSteps, pathsOf, plotsOf } from './plots.ts';

const BOUNDS = { fromMs: 0, toMs: 1000 };
const subject = { kind: 'member', name: 'h1', member: 'h1' } as const;

function draw(
  stepMs: number,
  values: (number | null)[],
  bars: ReviewBar[] = [],
  states: LaneStates = [],
): string {
  const line = { subject, fromMs: 0, stepMs, values, before: null };
  return plotsOf(
    [{ metric: 'load', unit: 'share', title: '', lines: [line] }],
    [{ subject, label: '', bars, states }],
    BOUNDS,
  )
    .flatMap(({ lines, top }) => lines.map((each) => pathsOf(each, top, BOUNDS).line))
    .join();
}

it('joins adjacent values, and breaks at a gap', () => {
  expect(draw(10, [0.5, 1, null, 1])).toBe('M0 500L5 500L15 0L20 0M30 0L35 0L40 0');
});

it('draws coarse values as steps, on a scale that fits the highest', () => {
  expect(draw(500, [1, 2])).toBe('M0 500L500 500L500 0L1000 0');
});

it('leaves out an outage that is shorter than a value', () => {
  expect(draw(6000, [0.5], [{ state: 'down', fromMs: 800, toMs: 900 }])).toBe(
    'M0 500L800 500M900 500L1000 500',
  );
});

it('leaves out all phases of an earlier outage', () => {
  const value = { shape: 'offline', label: 'Down' } as const;
  const states = [
    { fromMs: 200, toMs: 400, value },
    { fromMs: 400, toMs: 600, value },
  ];
  expect(draw(500, [0.5, 1], [], states)).toBe('M0 500L200 500M600 0L1000 0');
});

it('keeps a value that was measured during an outage', () => {
  expect(draw(100, [null, 1], [{ state: 'down', fromMs: 50, toMs: null }])).toBe('M100 0L200 0');
});

it.each([
  [{ peaks: [850] }, 850, 'peak per 5 min'],
  [{}, 131, 'mean per 5 min'],
])('draws memory with %j below its limit, and says what it is', (peaks, value, label) => {
  const line = {
    subject,
    fromMs: 0,
    stepMs: 300_000,
    values: [131],
    limits: [{ fromMs: 0, toMs: 300_000, bytes: 2 ** 30 }],
    before: null,
    ...peaks,
  };
  const [plot] = plotsOf(
    [{ metric: 'instance-memory', unit: 'bytes', title: '', lines: [line] }],
    [],
    BOUNDS,
  );
  expect(plot).toMatchObject({ top: 2 ** 30, lines: [{ samples: [{ value }] }] });
  expect(plot && describeSteps(plot, BOUNDS).label?.replace('\u00a0', ' ')).toBe(label);
});
