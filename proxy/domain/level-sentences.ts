/** Looks up the status summary that was recorded when a cluster's health level changed. */
import type { RecordedChange } from '../wire/change.ts';
import type { StatusHistory } from '../wire/series.ts';
import type { Level } from '../wire/verdict.ts';

/**
 * Returns a function that finds the status summary for a given time, or null if it is unknown. A summary may
 * have been recorded before the time range, and remains valid across data gaps.
 */
export function createSentenceLookup(
  { levels }: Pick<StatusHistory, 'levels'>,
  changes: readonly RecordedChange[],
): (atMs: number, level: Level) => string | null {
  const transitions = changes
    .filter(({ kind }) => kind === 'verdict')
    .toSorted((a, b) => a.atMs - b.atMs || a.id - b.id);
  const first = levels.find(({ sentence }) => sentence !== undefined);
  const before = { after: first?.level, note: first?.sentence ?? null };
  return (atMs, level) => {
    const transition = transitions.findLast((each) => each.atMs <= atMs) ?? before;
    return transition.after === level ? transition.note : null;
  };
}

/** Strips counts and durations: `Quorum is lost: 1 of 3 voters reachable` becomes `Quorum is lost`. */
const headline = (sentence: string): string => /^.+?(?=[:,;.]|\sfor\s|$)/u.exec(sentence)?.[0] ?? sentence;

/** Shortens a status summary to a headline in the past tense, such as `Quorum was lost`. */
export const criticalHeadline = (sentence: string | null): string =>
  sentence === null ? 'The cluster was critical' : headline(sentence).replace(' is ', ' was ');
