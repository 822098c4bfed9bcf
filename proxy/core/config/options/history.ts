import { z } from 'zod';
import { DAY_MS, HOUR_MS } from '#core/domain/time.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { quote } from '../problems.ts';
import { SIZE, formatDuration, formatSize, parseSize } from '../values.ts';
import { duration, reject, scalarOf } from './option.ts';

/**
 * The metric resolutions, from finest to coarsest. Each must be retained at least as long as the previous
 * one.
 */
const TIERS = [
  { key: 'raw', field: 'rawMs' },
  { key: 'minutes', field: 'minuteMs' },
  { key: 'quarters', field: 'quarterMs' },
] as const;

const period = (defaultMs: number): z.ZodOptional<z.ZodType<number, string>> =>
  duration(HOUR_MS, 3650 * DAY_MS)
    .optional()
    .meta({ default: formatDuration(defaultMs) });

const KeepOptions = z.strictObject({
  changes: period(DEFAULT_RETENTION.changesMs).describe('Retention of changes, events and past states.'),
  raw: period(DEFAULT_RETENTION.rawMs).describe('Retention of metrics at 10-second resolution.'),
  minutes: period(DEFAULT_RETENTION.minuteMs).describe('Retention of metrics at 1-minute resolution.'),
  quarters: period(DEFAULT_RETENTION.quarterMs).describe('Retention of metrics at 15-minute resolution.'),
});

export const HistoryOptions = z
  .strictObject({
    keep: KeepOptions.transform(toRetention).prefault({}).describe('How long records are kept.'),
    maxSize: scalarOf((text) => parseSize(text, 64 * 10 ** 6, 16 * 2 ** 40), SIZE)
      .prefault(formatSize(DEFAULT_RETENTION.maxBytes))
      .describe('Size above which the oldest records are deleted.'),
  })
  .transform(({ keep, maxSize }) => ({ retention: { ...keep, maxBytes: maxSize } }));

function toRetention(keep: z.output<typeof KeepOptions>, context: z.RefinementCtx): typeof DEFAULT_RETENTION {
  const retention = { ...DEFAULT_RETENTION, changesMs: keep.changes ?? DEFAULT_RETENTION.changesMs };
  for (const [index, tier] of TIERS.entries()) {
    retention[tier.field] = keep[tier.key] ?? DEFAULT_RETENTION[tier.field];
    const finer = TIERS[index - 1];
    if (finer === undefined || retention[finer.field] <= retention[tier.field]) continue;
    // Report the error on the key that the user set.
    const isSet = keep[tier.key] !== undefined;
    const [at, other] = isSet ? [tier, finer] : [finer, tier];
    const relation = isSet ? 'shorter' : 'longer';
    const what = `${quote(formatDuration(retention[at.field]))} is ${relation} than ${other.key}, which is ${formatDuration(retention[other.field])}`;
    reject(context, what, 'choose values so that raw <= minutes <= quarters', at.key);
  }
  return retention;
}
