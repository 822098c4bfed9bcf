/** Estimates the size of the history once every retention period is full. */

import { DAY_MS } from '#core/domain/time.ts';
import { MINUTE, QUARTER, RAW, type Tier } from '../sql/samples/tiers.ts';
import { USAGE_TIERS } from '../sql/samples/usage-format.ts';
import { USAGE_ROWS, samplesName } from '../sql/size.ts';
import type { Retention, StoreSize } from '../store.ts';

/** Bytes per table, including indexes. */
export type Forecast = { tables: Record<string, number>; total: number };

export type PlannedCluster = { members: number; poolsPerMember: number };

const FIXED_METRICS = 9;

/**
 * Average bytes per stored item, measured on one year of data for 50 members. Includes indexes and unused
 * page space.
 */
const BYTES = { fact: 400, change: 280, occurrence: 520, point: 6.6, chunk: 110, usagePoint: 13 };

/** Rows per member per day, assumed until a full day has been recorded. */
const TYPICAL_ROWS = { facts: 4, changes: 1.2, occurrences: 16 };

/**
 * Extrapolates from each cluster's current number of series and the row rates so far, then adds the `planned`
 * clusters.
 */
export function forecast(
  size: StoreSize,
  retention: Retention,
  planned: readonly PlannedCluster[] = [],
): Forecast {
  const series = sumOf(size.clusters.map(recordedSeriesCount)) + sumOf(planned.map(plannedSeriesCount));
  const newMembers = sumOf(planned.map(({ members }) => members));
  const retentionDays = retention.changesMs / DAY_MS;
  const rows = (table: keyof typeof TYPICAL_ROWS): number =>
    retentionDays * (rowsPerDay(size, table) + TYPICAL_ROWS[table] * newMembers);
  const tables = {
    facts: rows('facts') * BYTES.fact,
    changes: rows('changes') * BYTES.change,
    occurrences: rows('occurrences') * BYTES.occurrence,
    [samplesName(RAW.stepMs)]: series * bytesOfSeries(RAW, retention.rawMs),
    [samplesName(MINUTE.stepMs)]: series * bytesOfSeries(MINUTE, retention.minuteMs),
    [samplesName(QUARTER.stepMs)]: series * bytesOfSeries(QUARTER, retention.quarterMs),
    ...(size.instances !== undefined && {
      [USAGE_ROWS]: size.instances * usagePointsOf(retention) * BYTES.usagePoint,
    }),
  };
  return { tables, total: sumOf(Object.values(tables)) };
}

/**
 * Samples can outlive their retention by up to one day, because they are deleted only when the matching chunk
 * of the next coarser tier has fully expired.
 */
const bytesOfSeries = ({ stepMs, chunkMs }: Tier, retentionMs: number): number =>
  ((retentionMs + DAY_MS / 2) / stepMs) * BYTES.point + ((retentionMs + DAY_MS / 2) / chunkMs) * BYTES.chunk;

const usagePointsOf = (retention: Retention): number =>
  sumOf(USAGE_TIERS.map(({ stepMs, retentionMs }) => retentionMs(retention) / stepMs));

/** In its first minute, a cluster has members but no series yet. */
const recordedSeriesCount = ({ series, members }: StoreSize['clusters'][number]): number =>
  Math.max(series, members * FIXED_METRICS);

const plannedSeriesCount = ({ members, poolsPerMember }: PlannedCluster): number =>
  members * (FIXED_METRICS + poolsPerMember);

/**
 * Returns the rows added per day for all clusters combined, because the store counts rows per table and not
 * per cluster.
 */
function rowsPerDay({ rows, clusters }: StoreSize, table: keyof typeof TYPICAL_ROWS): number {
  const members = sumOf(clusters.map((cluster) => cluster.members));
  const days = Math.max(0, ...clusters.map(({ firstMs, lastMs }) => (lastMs - firstMs) / DAY_MS));
  return days < 1 ? members * TYPICAL_ROWS[table] : (rows[table] ?? 0) / days;
}

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, each) => sum + each, 0);
