import { expect, test } from 'vitest';
import type { Violation } from '../checker.ts';
import type { Truth } from '../truth.ts';
import { isHarmful, lapseOf, untilTold } from './lapse.ts';
import type { Frame } from './observability.ts';
import { between } from './spans.ts';

const GREEN = 'no-false-green/green/member';
const REPAIR_S = 200;

const truth: Truth = {
  database: 'ready',
  members: [],
  instances: [],
  areEventsLost: false,
  areResponsesSlow: false,
  instanceLists: 'normal',
  isCertificateRejected: false,
};
const frames: Frame[] = Array.from({ length: 300 }, (_, atS) => ({ atMs: atS * 1000, truth, view: null }));
const during = (fromS: number, toS: number): Frame[] => between(frames, fromS * 1000, toS * 1000);

const violationIn = (misled: Frame[]): Violation => ({
  kind: GREEN,
  atMs: 0,
  message: '',
  // The repair starts just after a tick.
  lapse: lapseOf(misled, frames, { repairStartedAtMs: REPAIR_S * 1000 + 5 }),
});

test.each([
  [4, false],
  [60, false],
  [61, true],
])('a message that is %i s late is harmful: %s', (lateS, expected) => {
  const overdue = { fromMs: 20_000, toMs: REPAIR_S * 1000 };
  const violation = violationIn(untilTold(frames, overdue, (atMs) => atMs >= overdue.fromMs + lateS * 1000));
  expect(violation.lapse).toEqual({ durationMs: lateS * 1000, lastsUntilRepair: false });
  expect(isHarmful(violation)).toBe(expected);
});

test('a silence ends with its outage', () => {
  expect(untilTold(frames, { fromMs: 20_000, toMs: 30_000 }, () => false)).toEqual(during(20, 30));
});

test.each([
  ['lasts until the repair', during(REPAIR_S - 3, REPAIR_S + 1), true],
  ['ends just before the repair', during(REPAIR_S - 4, REPAIR_S), false],
  ['starts and ends after the repair', during(REPAIR_S + 1, REPAIR_S + 5), false],
  ['lasts until the end of the run', during(296, 300), true],
])('a lapse of 4 s that %s', (_title, misled, expected) => {
  expect(violationIn(misled).lapse?.durationMs).toBe(4000);
  expect(isHarmful(violationIn(misled))).toBe(expected);
});

test('adds up the parts of an interrupted lapse, and counts each second once', () => {
  const { lapse } = violationIn([...during(10, 50), ...during(40, 50), ...during(60, 90)]);
  expect(lapse?.durationMs).toBe(70_000);
});

test('without a measurement, only class (a) is harmful', () => {
  expect(isHarmful({ kind: GREEN, atMs: 0, message: '' })).toBe(true);
  expect(isHarmful({ kind: 'messages-are-news/repeated', atMs: 0, message: '' })).toBe(false);
});
