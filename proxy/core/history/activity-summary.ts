/** An activity summary has the entries of one period of a cluster. It is derived from the stored events and changes. */

import { ENTRY_REACH_MS } from '../domain/activity/entries/build.ts';
import type { Entry, RoutineWork } from '../domain/activity/entries/entry.ts';
import { mergeFacets } from '../domain/activity/entries/rows.ts';
import { MINUTE_MS } from '../domain/time.ts';
import type { UnreadableRow } from './stored/read.ts';

/** `entries` are sorted oldest first. They omit the routine ones, unless the query asks for those. */
export type ActivitySummary = {
  fromMs: number;
  toMs: number;
  entries: Entry[];
  routine: RoutineWork[];
  unreadable: UnreadableRow[];
};

/** A day begins at a multiple of this in every time zone. */
const QUARTER_MS = 15 * MINUTE_MS;

const keyOf = ({ noun, people, projects, fromMs, toMs }: RoutineWork): string =>
  JSON.stringify([noun, people, projects, Math.floor(fromMs / QUARTER_MS), Math.floor(toMs / QUARTER_MS)]);

/**
 * A month can have a hundred thousand jobs, and most reads only count them. So the first line is the summary with
 * totals of its routine work, and each further line is a piece of work that is in a total.
 */
export function stringifyActivitySummary(summary: ActivitySummary): string {
  // A job near either end can be in two summaries, and must count once.
  const { inner = [], kept = [] } = Object.groupBy(summary.routine, ({ fromMs, toMs, entry }) =>
    !entry && fromMs > summary.fromMs + ENTRY_REACH_MS && toMs < summary.toMs - ENTRY_REACH_MS
      ? 'inner'
      : 'kept',
  );
  const totals = [...Map.groupBy(inner, keyOf).values()].flatMap(([first, ...rest]) => {
    if (first === undefined) return [];
    const own = [first, ...rest];
    const toMs = own.reduce((latest, each) => Math.max(latest, each.toMs), 0);
    return { ...first, ...mergeFacets(own), toMs, instances: [], text: '', count: own.length };
  });
  return [{ ...summary, routine: [...kept, ...totals] }, ...inner]
    .map((each) => JSON.stringify(each))
    .join('\n');
}

/** `routine` has the work within the range. With `terms`, it also has the parts of totals that contain all of them. */
export function parseActivitySummary(
  text: string,
  { fromMs, toMs, terms = [] }: { fromMs: number; toMs: number; terms?: readonly string[] | undefined },
): ActivitySummary {
  const summary: ActivitySummary = JSON.parse(text.split('\n', 1)[0] ?? '');
  const isCut = fromMs > summary.fromMs || toMs < summary.toMs;
  const escaped = terms.map((term) => JSON.stringify(term).slice(1, -1));
  const parts = (isCut || terms.length > 0 ? text.split('\n').slice(1) : [])
    .filter((line) => isCut || escaped.every((term) => line.includes(term)))
    .map((line): RoutineWork => JSON.parse(line));
  return {
    ...summary,
    entries: summary.entries.filter(({ atMs }) => fromMs <= atMs && atMs < toMs),
    routine: [...summary.routine.filter(({ count }) => !isCut || count === undefined), ...parts].filter(
      (work) => fromMs <= work.toMs && work.fromMs < toMs,
    ),
  };
}
