import { expect, test } from 'vitest';
import type { SummaryEntry } from '~wire/review.ts';
import { collapseLines } from './collapse-lines.ts';

const lines = (kind: SummaryEntry['kind'], count: number, minor = false): SummaryEntry[] =>
  Array.from({ length: count }, (_, index) => ({
    kind,
    text: `${kind} ${index}`,
    members: [],
    count: 1,
    ms: null,
    ...(minor && { minor }),
  }));

const visible = (...all: SummaryEntry[][]): string[] => collapseLines(all.flat(), 2).map(({ text }) => text);

test('keeps the first lines and every data gap', () => {
  expect(visible(lines('offline', 5), lines('blind', 1))).toEqual(['offline 0', 'offline 1', 'blind 0']);
});

test('hides minor lines, unless there are no others', () => {
  expect(visible(lines('offline', 1), lines('changed', 2, true))).toEqual(['offline 0']);
  expect(visible(lines('unrecorded', 1), lines('changed', 4, true))).toEqual([
    'unrecorded 0',
    'changed 0',
    'changed 1',
  ]);
});

test('does not hide a single line', () => {
  expect(visible(lines('offline', 3))).toEqual(['offline 0', 'offline 1', 'offline 2']);
});
