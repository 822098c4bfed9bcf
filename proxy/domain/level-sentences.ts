/** Looks up the verdict sentence that was recorded when a cluster entered a level. */
import type { RecordedChange } from '../wire/change.ts';
import type { StatusHistory } from '../wire/series.ts';
import type { Level } from '../wire/verdict.ts';

/**
 * Returns a lookup function for the sentence at a given time, which yields null if the sentence is unknown. A
 * sentence may predate the range, and stays valid across data gaps.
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

/** Converts a verdict sentence to a past-tense headline, such as `Quorum was lost`. */
export const criticalHeadline = (sentence: string | null): string =>
  sentence === null ? 'The cluster was critical' : headline(sentence).replace(' is ', ' was ');
