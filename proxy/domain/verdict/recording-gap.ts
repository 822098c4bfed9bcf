/** Assesses cluster health at times for which no history was recorded. */
import { assess } from './assess.ts';
import { formatDuration } from '../text/duration.ts';
import type { DataGap, HistoryPoint } from '../../wire/history-point.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import type { Verdict } from '../../wire/verdict.ts';

/**
 * Whether no data at all was recorded during the gap. If the cause is `unanswered`, probe results were still
 * recorded.
 */
export const isUnrecordedGap = ({ cause }: Pick<DataGap, 'cause'>): boolean => cause !== 'unanswered';

export const isInDataGap = (moment: HistoryPoint | null): boolean =>
  moment !== null && moment.blind !== null && isUnrecordedGap(moment.blind);

/**
 * Formats the "No data" message. The duration is measured from the last successful read of the member list.
 */
export const dataGapSentence = ({ parts, observedAtMs }: ClusterSnapshot, nowMs: number): string =>
  `No data for ${formatDuration(nowMs - (parts.members.observedAtMs ?? observedAtMs))}.`;

/**
 * Assesses a past snapshot. During a data gap, reports "No data" instead of claiming that the cluster was
 * unreachable.
 */
export function assessAtTime(snapshot: ClusterSnapshot, moment: HistoryPoint): Verdict {
  const verdict = assess(snapshot, moment.atMs);
  if (verdict.level !== 'unknown' || !isInDataGap(moment)) return verdict;
  return { ...verdict, sentence: dataGapSentence(snapshot, moment.atMs), reasons: [] };
}
