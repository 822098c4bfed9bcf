/** Chooses the instances that get a name and a color in stacked charts. */

/** For one chart, the highest value that each instance reached in any step, and the highest total of a step. */
export type ChartPeaks<Id> = { peaks: ReadonlyMap<Id, number>; highestTotal: number };

/**
 * Every chart contributes its largest user. The other places go to those that fill the largest part of any chart.
 * Peaks decide, so a short burst counts as much as a steady load.
 */
export function mostNotable<Id>(charts: readonly ChartPeaks<Id>[], count: number): Id[] {
  const ranked = charts.map(({ peaks, highestTotal }) =>
    Array.from(peaks, ([id, peak]) => ({ id, share: highestTotal > 0 ? peak / highestTotal : 0 })).toSorted(
      (a, b) => b.share - a.share,
    ),
  );
  const leaders = ranked.flatMap(([first]) => (first !== undefined && first.share > 0 ? first : []));
  const byShare = [leaders, ranked.flat()].flatMap((each) => each.toSorted((a, b) => b.share - a.share));
  return [...new Set(byShare.map(({ id }) => id))].slice(0, count);
}
