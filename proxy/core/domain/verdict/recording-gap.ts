/** Describes times for which no history was recorded. */

import type { DataGap, HistoryPoint } from '#core/wire/history-point.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { formatDuration } from '../text/duration.ts';

/**
 * Whether no data at all was recorded during the gap. If the cause is `unanswered`, probe results were still
 * recorded.
 */
export const isUnrecordedGap = ({ cause }: Pick<DataGap, 'cause'>): boolean => cause !== 'unanswered';

export const isInDataGap = (moment: HistoryPoint | null): boolean =>
  moment !== null && moment.blind !== null && isUnrecordedGap(moment.blind);

/** The time since the last successful read of the member list. */
export const dataGapMs = ({ parts, observedAtMs }: ClusterSnapshot, nowMs: number): number =>
  nowMs - (parts.members.observedAtMs ?? observedAtMs);

export const noDataFor = (ms: number): string => `No data for ${formatDuration(ms)}`;
