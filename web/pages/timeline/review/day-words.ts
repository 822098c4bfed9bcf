/** Status shapes and labels for one day of a member's or the cluster's availability. */
import { type ClusterAvailability, type MemberAvailability, formatShare } from '~domain/availability.ts';
import { formatMeasured } from '~domain/duration.ts';
import type { Shape } from '~domain/witness.ts';
import { LEVEL_LOOKS } from '../../../lib/levels.ts';
import { missedMs } from './availability-rows.ts';

/** A day with at least this share of downtime (about 14 min) is drawn as offline. */
const MUCH = 0.01;
/** A day without problems is drawn as unknown if less than this share of it was recorded. */
const ENOUGH = 0.5;

/** Returns null if the member was not in the cluster that day, or if the day is in the future. */
export function memberDayShape(day: MemberAvailability): Shape | null {
  if (day.presentMs <= 0) return null;
  const missed = missedMs(day) / day.presentMs;
  if (missed >= MUCH) return 'offline';
  if (missed > 0) return 'attention';
  return (day.recordedShare ?? 0) < ENOUGH ? 'unknown' : 'online';
}

export function clusterDayShape({ levels, recordedShare }: ClusterAvailability): Shape | null {
  if (recordedShare === null) return null;
  if (levels.critical > 0) return 'offline';
  if (levels.degraded > 0) return 'attention';
  return recordedShare < ENOUGH ? 'unknown' : 'online';
}

const timesOf = (parts: readonly (readonly [string, number])[]): string[] =>
  parts.filter(([, ms]) => ms > 0).map(([word, ms]) => `${word} ${formatMeasured(ms)}`);

/** A percentage would be misleading for a day with little data, so a duration is shown instead. */
const held = (share: number, recordedShare: number | null, ms: number): string =>
  (recordedShare ?? 0) < ENOUGH ? formatMeasured(ms) : formatShare(share);

export function memberDayWords(day: MemberAvailability, product: string): string {
  const { upShare, recordedShare, presentMs, ours, lxd } = day;
  if (presentMs <= 0) return 'not a member';
  const told = timesOf([
    ['Offline', lxd.offline],
    ['Evacuated', lxd.evacuated],
    ['other', lxd.other],
  ]);
  return [
    `reachable ${held(upShare ?? 0, recordedShare, ours.answering)}`,
    ...timesOf([
      ['unreachable', ours.silent],
      ['unexpected response', ours.wrong],
      ['no data', ours.unknown],
    ]),
    ...(told.length === 0 ? [] : [`${product}: ${told.join(', ')}`]),
  ].join(' · ');
}

export function clusterDayWords({
  levels,
  unrecordedMs,
  availableShare,
  recordedShare,
}: ClusterAvailability): string {
  if (recordedShare === null) return 'no data';
  const parts = (['degraded', 'critical', 'unknown'] as const).map(
    (level) => [LEVEL_LOOKS[level].word, levels[level]] as const,
  );
  const available = held(availableShare ?? 0, recordedShare, levels.ok + levels.degraded);
  return [`available ${available}`, ...timesOf([...parts, ['no data', unrecordedMs]])].join(' · ');
}
