import { expect, it } from 'vitest';
import { formatSpan, spanBetween } from './incident-span.ts';

const seen = (s: number) => ({ atMs: s * 1000, witnessed: true });
const unseen = (s: number) => ({ atMs: s * 1000, witnessed: false });
const after = (s: number) => ({ afterMs: s * 1000 });

it.each([
  ['2 min 10 s', seen(0), seen(130)],
  ['21 s to 1 min', { ...unseen(39), ...after(0) }, seen(60)],
  ['20 s to 1 min', seen(0), { ...seen(60), ...after(20) }],
  ['10 s to 1 min', { ...unseen(30), ...after(0) }, { ...seen(60), ...after(40) }],
  ['up to 1 min', { ...unseen(30), ...after(0) }, { ...seen(60), ...after(30) }],
  ['at least 21 s', unseen(39), seen(60)],
  ['at least 10 s', unseen(30), { ...seen(60), ...after(40) }],
  ['an unknown time', unseen(60), seen(60)],
  ['less than 1 s', seen(60), seen(60.5)],
])('states a length of %s', (text, since, end) => {
  expect(formatSpan(spanBetween(since, end))).toBe(text);
});

it("takes the start of an older version's incident from its first problem", () => {
  const problem = spanBetween(unseen(0), seen(60));
  expect(formatSpan({ startedAtMs: 0, endedAtMs: 60_000, problems: [problem] })).toBe('at least 1 min');
});
