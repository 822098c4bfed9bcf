/** Counts repeated outages and leader changes, so that the UI can show one line instead of many changes. */

import type { RecordedChange } from '#core/wire/change.ts';
import type { Flapping } from '#core/wire/flapping.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { MAX_CHANGES } from '../activity/limits.ts';
import { STABLE_MS, isFlapping, isMemberOutage } from './record.ts';

const MIN_TIMES = 3;

/**
 * `changes` are sorted newest first. They supply the leader changes, and the failed probes in history that
 * has no problem records.
 */
export function flappingOf(
  { problems }: ClusterSnapshot,
  changes: readonly RecordedChange[],
  nowMs: number,
): Flapping[] {
  // Ignore future timestamps, which occur after the clock is set back.
  const isRecent = (atMs: number): boolean => atMs <= nowMs && nowMs - atMs <= STABLE_MS;
  const recorded = (problems ?? [])
    .filter((each) => isFlapping(each) && !each.planned && isMemberOutage(each))
    .map(({ subject: { member }, earlierStarts = [], since, end }) => ({
      member,
      times: [...earlierStarts, since.atMs].filter(isRecent).length,
      atLeast: false,
      lastAtMs: (end ?? since).atMs,
    }));
  const recent = changes.filter(({ atMs }) => isRecent(atMs));
  const repeated = recent.filter(({ kind, before }) =>
    kind === 'leader'
      ? before !== null
      : problems === undefined && kind === 'answering' && before === 'answering',
  );
  const counted = [...Map.groupBy(repeated, ({ kind, member }) => (kind === 'leader' ? null : member))].map(
    ([member, own]) => ({
      member,
      times: own.length,
      atLeast: recent.length >= MAX_CHANGES,
      lastAtMs: own[0]?.atMs ?? nowMs,
    }),
  );
  return [...recorded, ...counted].filter(({ times }) => times >= MIN_TIMES);
}
