/** Reads how the usage of a member's memory or of a pool has risen, and what holds it. */

import { poolMetric } from '#core/domain/resources/metrics.ts';
import type { Rise } from '#core/domain/resources/top-user.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { isRunning } from '#core/history/usage-summary.ts';
import { findRise, readAllAmounts } from './growth.ts';
import { isInPool } from './instance-histories.ts';
import { type BreakdownDeps, readSources } from './sources.ts';
import { type Pool, readSizes } from './storage.ts';

/** With `pool`, `member` is any member that reports it. Without, it is about that member's memory. */
export type RisesQuery = { member: string; pool: string | null; atMs: number };

export async function readMemoryRises(
  deps: BreakdownDeps,
  { member, atMs }: RisesQuery,
  usedBytes: number,
): Promise<Rise[]> {
  const sources = await readSources(
    deps,
    { member, atMs, range: 'hour' },
    { stepMs: MINUTE_MS, series: ['memoryBytes'], metrics: ['memoryUsed'] },
  );
  const { amounts } = await readAllAmounts(sources, { series: 'memoryBytes', includes: isRunning });
  return findRise(sources, amounts, sources.metric('memoryUsed'), usedBytes);
}

/** A disk can fill within minutes or over a day. */
export async function readPoolRises(
  deps: BreakdownDeps,
  { member, atMs }: RisesQuery,
  pool: Pool & { usedBytes: number },
): Promise<Rise[]> {
  const rises: Rise[] = [];
  for (const range of ['hour', 'day'] as const) {
    const sources = await readSizes(deps, { member, atMs, range }, [pool]);
    const { amounts } = await readAllAmounts(sources, {
      series: 'sizeBytes',
      includes: isInPool(pool, member),
    });
    rises.push(...findRise(sources, amounts, sources.metric(poolMetric(pool.name)), pool.usedBytes));
  }
  return rises;
}
