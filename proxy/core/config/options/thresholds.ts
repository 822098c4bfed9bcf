import { z } from 'zod';
import { DEFAULT_THRESHOLDS } from '#core/domain/resources/thresholds.ts';
import { DAY_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { Thresholds, UsageLimits } from '#core/wire/thresholds.ts';
import { quote } from '../problems.ts';
import { type Parsed, formatDuration, invalid } from '../values.ts';
import { duration, reject, scalarOf } from './option.ts';

const PERCENT = /^(\d+(?:[.,]\d+)?)\s*%?$/;
const usage = scalarOf(parsePercent, PERCENT, { type: 'number', minimum: 1, maximum: 100 }).optional();

const LimitOptions = z
  .strictObject({
    notice: usage.describe('Usage that causes a notice, such as 90%.'),
    degraded: usage.describe('Usage that makes the cluster Degraded, such as 95%.'),
  })
  .superRefine(({ notice = 0, degraded = 1 }, context) => {
    if (notice > degraded)
      reject(context, 'is higher than degraded', 'lower it, or raise degraded', 'notice');
  });

export const ThresholdOptions = z.strictObject({
  pool: LimitOptions.prefault({}).describe('Limits for every storage pool. Defaults to 90% and 95%.'),
  pools: z.record(z.string(), LimitOptions).default({}).describe('Limits for single pools, by name.'),
  memory: LimitOptions.prefault({}).describe("Limits for a member's memory. Defaults to 90% and 97%."),
  instanceMemory: usage.meta({ default: '95%' }).describe("Usage at which an instance's memory is full."),
  instanceDisk: usage.meta({ default: '95%' }).describe("Usage at which an instance's root disk is full."),
  evacuated: duration(MINUTE_MS, 3650 * DAY_MS)
    .prefault(formatDuration(DEFAULT_THRESHOLDS.evacuatedMs))
    .describe('How long a member can stay evacuated before the cluster is Degraded.'),
});

export function toThresholds(options: z.output<typeof ThresholdOptions>): Thresholds {
  const pool = toLimits(options.pool, DEFAULT_THRESHOLDS.pool);
  return {
    pool,
    pools: Object.entries(options.pools).map(([name, limits]) => ({ name, ...toLimits(limits, pool) })),
    memory: toLimits(options.memory, DEFAULT_THRESHOLDS.memory),
    evacuatedMs: options.evacuated,
  };
}

/** If only one limit is set, the default of the other one moves as far as needed to keep their order. */
function toLimits({ notice, degraded }: z.output<typeof LimitOptions>, defaults: UsageLimits): UsageLimits {
  return {
    notice: notice ?? Math.min(defaults.notice, degraded ?? 1),
    degraded: degraded ?? Math.max(defaults.degraded, notice ?? 0),
  };
}

/** Values below 1 are rejected, because `0.9` almost certainly means 90%. */
function parsePercent(text: string): Parsed<number> {
  const percent = Number(PERCENT.exec(text)?.[1]?.replace(',', '.'));
  return percent >= 1 && percent <= 100
    ? { ok: true, value: percent / 100 }
    : invalid(`${quote(text)} is not a percentage from 1 to 100`, 'use a value such as 90%');
}
