/** Status icons and labels for one day in the availability calendar. */

import type { StatusShapeKind } from '~domain/members/member-status.ts';
import {
  type ClusterAvailability,
  type MemberAvailability,
  formatAvailableShare,
  timesByLook,
  formatUpShare,
} from '~domain/summary/availability.ts';
import { formatPreciseDuration } from '~domain/text/duration.ts';
import { formatShare } from '~domain/text/share.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { downtimeMs } from './availability-rows.ts';

/** A day with at least this share of downtime (about 14 min) is drawn as offline. */
const MAJOR_DOWNTIME_SHARE = 0.01;
/** A day without problems is drawn as unknown if less than this share of it was recorded. */
const MIN_RECORDED_SHARE = 0.5;

/** Returns null if the member was not in the cluster that day, or if the day is in the future. */
export function memberDayShape(day: MemberAvailability): StatusShapeKind | null {
  if (day.presentMs <= 0) return null;
  const missed = downtimeMs(day) / day.presentMs;
  if (missed >= MAJOR_DOWNTIME_SHARE) return 'offline';
  if (missed > 0) return 'attention';
  return (day.recordedShare ?? 0) < MIN_RECORDED_SHARE ? 'unknown' : 'online';
}

export function clusterDayShape({
  levels,
  unreachableMs,
  recordedShare,
}: ClusterAvailability): StatusShapeKind | null {
  if (recordedShare === null) return null;
  if (levels.critical + unreachableMs > 0) return 'offline';
  if (levels.degraded > 0) return 'attention';
  return recordedShare < MIN_RECORDED_SHARE ? 'unknown' : 'online';
}

const formatDurations = (parts: readonly (readonly [string, number])[]): string[] =>
  parts.filter(([, ms]) => ms > 0).map(([label, ms]) => `${label} ${formatPreciseDuration(ms)}`);

/** A percentage would be misleading for a day with little data, so a duration is shown instead. */
const formatUptime = (share: string, recordedShare: number | null, ms: number): string =>
  (recordedShare ?? 0) < MIN_RECORDED_SHARE ? formatPreciseDuration(ms) : share;

/** The day was before the server joined or was first recorded, or after it left. */
export const NOT_LISTED = 'not listed on this day';

export function memberDayLabel(day: MemberAvailability, product: string): string {
  const { upShare, recordedShare, presentMs, probe, lxd } = day;
  if (presentMs <= 0) return NOT_LISTED;
  const reported = formatDurations([
    ['Offline', lxd.offline],
    ['Evacuated', lxd.evacuated],
    ['other', lxd.other],
  ]);
  return [
    `reachable ${formatUptime(upShare === null ? formatShare(0) : formatUpShare(day), recordedShare, probe.answering)}`,
    ...formatDurations([
      ['unreachable', probe.silent],
      ['unexpected response', probe.wrong],
      ['no data', probe.unknown],
    ]),
    ...(reported.length === 0 ? [] : [`${product}: ${reported.join(', ')}`]),
  ].join(' · ');
}

export function clusterDayLabel(day: ClusterAvailability): string {
  const { unrecordedMs, availableMs, recordedShare } = day;
  if (recordedShare === null) return 'no data';
  const parts = timesByLook(day).map(([look, ms]) => [LEVEL_STYLES[look].label, ms] as const);
  const available = formatUptime(formatAvailableShare(day), recordedShare, availableMs);
  return [`available ${available}`, ...formatDurations([...parts, ['no data', unrecordedMs]])].join(' · ');
}
