/** Chooses the instances that get a name and a color in stacked charts. */

/**
 * For one chart, the highest value that each instance reached, and the highest total of a step. Values up to `noise` do
 * not show.
 */
export type ChartPeaks<Id> = { peaks: Iterable<readonly [Id, number]>; highestTotal: number; noise?: number };

type Candidate<Id> = { id: Id; share: number; isVisible: boolean };

/** Returns the `count` largest, with the part of the chart's height that each fills. */
function rank<Id>({ peaks, highestTotal, noise = 0 }: ChartPeaks<Id>, count: number): Candidate<Id>[] {
  // A month can have many thousands of instances, which need no order among themselves.
  const top: (readonly [Id, number])[] = [];
  for (const entry of peaks) {
    if (top.length === count && entry[1] <= (top.at(-1)?.[1] ?? 0)) continue;
    top.splice(top.findLastIndex(([, peak]) => peak >= entry[1]) + 1, 0, entry);
    top.splice(count);
  }
  const height = Math.max(highestTotal, top[0]?.[1] ?? 0, noise);
  return top.map(([id, peak]) => ({ id, share: peak === 0 ? 0 : peak / height, isVisible: peak > noise }));
}

/**
 * Every chart contributes its largest user, unless it is idle. The other places go to those that fill the largest part
 * of any chart. Peaks decide, so a short burst counts as much as a steady load.
 */
export function mostNotable<Id>(charts: readonly ChartPeaks<Id>[], count: number): Id[] {
  const ranked = charts.map((chart) => rank(chart, count));
  const leaders = ranked.flatMap(([first]) => (first?.isVisible ? first : []));
  const { visible = [], idle = [] } = Object.groupBy(ranked.flat(), (each) =>
    each.isVisible ? 'visible' : 'idle',
  );
  const byShare = [leaders, visible, idle].flatMap((each) => each.toSorted((a, b) => b.share - a.share));
  return [...new Set(byShare.map(({ id }) => id))].slice(0, count);
}
