/** Words the totals of all clusters. */

import { formatBounds, longestOf } from '~domain/summary/incident-span.ts';
import { counted } from '~domain/summary/phrases.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { ClusterTotals, IncidentTotals } from '~wire/incident-totals.ts';
import { formatCount } from '#web/lib/text/units.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Returns 0 for less than a minute, which every restart of Rollcall causes. */
export function timeWithoutData({ levels }: ClusterTotals, { fromMs }: Bounds): number {
  const unknown = levels.filter(({ level }) => level === 'unknown');
  const totalMs = sum(unknown.map((each) => Math.max(0, each.toMs - Math.max(fromMs, each.fromMs))));
  return totalMs < MINUTE_MS ? 0 : totalMs;
}

/** Sorts the cluster with the most trouble first. Time counts only as far as it is certain. */
export const byTrouble = (a: ClusterTotals, b: ClusterTotals): number =>
  b.length.minMs - a.length.minMs ||
  b.incidents.length - a.incidents.length ||
  b.instances.down - a.instances.down;

/** Returns the time of the first incident or known status, or null if there is none. */
export function firstDataOf({ clusters }: IncidentTotals): number | null {
  const starts = clusters
    .flatMap(({ incidents, levels }) => [
      incidents[0]?.fromMs ?? [],
      levels.find(({ level }) => level !== 'unknown')?.fromMs ?? [],
    ])
    .flat();
  return starts.length === 0 ? null : Math.min(...starts);
}

export function countAllIncidents(totals: IncidentTotals): string {
  if (firstDataOf(totals) === null) return 'No data';
  const count = sum(totals.clusters.map(({ incidents }) => incidents.length));
  return count === 0 ? 'No incidents' : counted(count, 'incident');
}

function describeLength(count: number, open: number, longest: string, asOf: string | null): string {
  if (open === 0) return `${count === 1 ? 'It' : 'The longest'} took ${longest}.`;
  if (asOf !== null) {
    return count === 1
      ? `${asOf}, it had been open for ${longest}.`
      : `${asOf}, ${formatCount(open)} ${open === 1 ? 'was' : 'were'} open. The longest had lasted ${longest}.`;
  }
  if (count === 1) return `It has been open for ${longest}.`;
  return `${formatCount(open)} ${open === 1 ? 'is' : 'are'} still open. The longest so far lasted ${longest}.`;
}

/** Unless the totals are fresh, an incident that was open may have ended. */
export function describeTotals(
  totals: IncidentTotals,
  bounds: Bounds,
  isFresh: boolean,
  isPast = false,
): string {
  const asOf = isPast ? 'At the end of this range' : isFresh ? null : 'At the last update';
  const { clusters } = totals;
  const count = sum(clusters.map(({ incidents }) => incidents.length));
  if (count === 0) {
    const hasGap = clusters.some((each) => timeWithoutData(each, bounds) > 0);
    return hasGap && firstDataOf(totals) !== null ? 'Part of this time has no data.' : '';
  }
  const longest = formatBounds(longestOf(clusters.map((each) => each.longest)));
  const down = sum(clusters.map(({ instances }) => instances.down));
  const unknown = sum(clusters.map(({ instances }) => instances.unknown));
  const bound = clusters.some(({ instances }) => instances.isLowerBound) ? 'At least ' : '';
  return [
    describeLength(count, sum(clusters.map(({ open }) => open)), longest, asOf),
    ...(down === 0 ? [] : [`${bound}${counted(down, 'instance')} ${down === 1 ? 'was' : 'were'} down.`]),
    ...(unknown === 0
      ? []
      : [`The state of ${counted(unknown, down === 0 ? 'instance' : 'other')} is unknown.`]),
  ].join(' ');
}

/** Returns null rather than 0, because Rollcall may not be permitted to read instances. */
export function describeInstances({
  down,
  unknown,
  isLowerBound,
}: ClusterTotals['instances']): string | null {
  const parts = [
    ...(down > 0 ? [`${isLowerBound ? 'at least ' : ''}${formatCount(down)}`] : []),
    ...(unknown > 0 ? [`${formatCount(unknown)} unknown`] : []),
  ];
  if (parts.length > 0) return parts.join(', and ');
  return isLowerBound ? 'unknown' : null;
}
