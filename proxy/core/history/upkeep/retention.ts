import { DAY_MS, HOUR_MS } from '#core/domain/time.ts';
import type { Retention } from '../store.ts';

/** 400 days covers a year plus a few weeks for year-over-year comparison. */
export const DEFAULT_RETENTION: Retention = {
  changesMs: 400 * DAY_MS,
  rawMs: 48 * HOUR_MS,
  minuteMs: 30 * DAY_MS,
  quarterMs: 400 * DAY_MS,
  maxBytes: 4 * 2 ** 30,
};
