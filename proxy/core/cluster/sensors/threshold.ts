import { RECOVERED } from '#core/domain/problems/recovery.ts';
import { percentOf } from '#core/domain/resources/usage.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { MetricInput, MetricResult } from './metric-sensor.ts';

const DEFAULT_THRESHOLD = 0.95;
const DELAY_MS = 5 * MINUTE_MS;
/** A problem ends below this fraction of its threshold. */
const RECOVERY_FACTOR = 0.95;

export function compareWithThreshold(
  used: number | null,
  configured: number | undefined,
  input: Pick<MetricInput, 'reading' | 'since'>,
): MetricResult {
  const threshold = configured ?? DEFAULT_THRESHOLD;
  if (used === null) return 'unobserved';
  if (used < threshold * RECOVERY_FACTOR) return RECOVERED;
  const params = { threshold: Math.round(threshold * 1000) / 10, percent: percentOf(used) };
  if (used < threshold) return { params, isConfirmed: false };
  const { atMs, sinceMs } = input.reading;
  const since = input.since ?? { atMs, witnessed: atMs > sinceMs };
  return { params, since, isConfirmed: atMs - since.atMs >= DELAY_MS };
}
