import { expect, it } from 'vitest';
import type { DataGapCause, HistoryPoint } from '#core/wire/history-point.ts';
import { NOW_MS, failed, snapshotOf, threeHealthy } from '../testing/snapshots.ts';
import { assessAtTime } from './assess.ts';

const LATER_MS = NOW_MS + 60_000;
const momentIn = (cause: DataGapCause | null, atMs = LATER_MS): HistoryPoint => ({
  atMs,
  state: cause === null ? 'recorded' : 'blind',
  blind: cause === null ? null : { fromMs: NOW_MS + 1, toMs: null, cause },
  firstMs: 0,
  unreadable: 0,
});

it('reports no data and no problems while Rollcall was not running', () => {
  // The snapshot has the requested time, but contains earlier data.
  const known = { ...snapshotOf({ members: threeHealthy() }), observedAtMs: LATER_MS };
  const { level, sentence, reasons } = assessAtTime(known, momentIn('not-running'));
  expect({ level, sentence, reasons }).toEqual({
    level: 'unknown',
    sentence: 'No data for 1 min.',
    reasons: [],
  });
});

it('assesses normally if polls failed or the data is still fresh', () => {
  const unanswered = snapshotOf({ members: threeHealthy(), parts: { members: failed('timeout', 30_000) } });
  expect(assessAtTime(unanswered, momentIn('unanswered')).reasons).not.toEqual([]);
  const known = snapshotOf({ members: threeHealthy() });
  expect(assessAtTime(known, momentIn('not-running', NOW_MS + 1000)).level).toBe('ok');
  expect(assessAtTime(known, momentIn(null, NOW_MS)).level).toBe('ok');
});
