/** Reduces the cluster summaries to what the map shows, so that it is drawn again only when that changes. */

import type { StatusShapeKind } from '~domain/members/member-status.ts';
import type { ClusterUsage, MemberGroup } from '~wire/api.ts';
import { distinctParts } from '#web/lib/text/distinct-parts.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { type WallSummary, levelAppearance } from '../wall-summary.ts';

/** A cell stands for one member, or for the `count` of those that are not listed. */
export type MapCell = { name: string; label: string; state: StatusShapeKind; count: number };

/** `domain` is null if the cluster has only one. */
export type MapRow = { domain: string | null; cells: MapCell[] };

export type MapCluster = {
  key: string;
  name: string;
  status: ReturnType<typeof levelAppearance>;
  /** Whether the cluster is OK and every member is online. Only such a cluster is counted without a name. */
  isHealthy: boolean;
  memberCount: number;
  rows: MapRow[];
  /** The counts of members that are up and of running instances, as far as they are known. */
  totals: string[];
  /** Each of these lists has alternative texts, from longest to shortest. */
  figure: string[];
  usage: string[];
  /** Replaces `usage` on a card that omits the healthy rows. */
  excerptNote: string[];
};

function rowsOf(groups: readonly MemberGroup[]): MapRow[] {
  const names = groups.flatMap(({ members }) => members.map(({ name }) => name));
  const inCluster = new Map(distinctParts(names).map((label, index) => [names[index], label]));
  return groups.map(({ domain, members, omitted = [] }) => {
    // The row's label already tells its members from the others.
    const inRow = members.length > 1 ? distinctParts(members.map(({ name }) => name)) : [];
    const cells = [
      ...members.map(({ name, state }, index) => ({
        name,
        state,
        count: 1,
        label: inRow[index] ?? inCluster.get(name) ?? name,
      })),
      ...omitted.map(({ state, count }) => ({
        name: `${formatCount(count)} members`,
        state,
        count,
        label: `${members.length > 0 ? '+' : ''}${formatCount(count)} members`,
      })),
    ];
    return { domain: groups.length > 1 ? domain : null, cells };
  });
}

export const countIn = (rows: readonly MapRow[], state: StatusShapeKind): number =>
  rows.flatMap(({ cells }) => cells).reduce((sum, cell) => sum + (cell.state === state ? cell.count : 0), 0);

function usageTexts({ loadPercent, memoryPercent, poolPercent }: Partial<ClusterUsage> = {}): string[] {
  const join = (figures: Record<string, number | null | undefined>): string =>
    Object.entries(figures)
      .flatMap(([name, percent]) => (typeof percent === 'number' ? `${name} ${percent}%` : []))
      .join(' · ');
  return [
    join({ load: loadPercent, memory: memoryPercent, 'fullest pool': poolPercent }),
    join({ memory: memoryPercent, 'fullest pool': poolPercent }),
    join({ mem: memoryPercent, pool: poolPercent }),
  ].filter((text) => text !== '');
}

export function mapClusterOf(summary: WallSummary, showsNumbers: boolean): MapCluster {
  const { key, name, level, memberCount, memberGroups = [], usage } = summary;
  const rows = rowsOf(memberGroups);
  const status = levelAppearance(summary);
  const isHealthy = level === 'ok' && countIn(rows, 'online') === memberCount;
  const running = showsNumbers ? (usage?.running ?? null) : null;
  const runningTexts = running === null ? [] : [`${formatCount(running)} running`];
  const up = memberCount - countIn(rows, 'offline') - countIn(rows, 'evacuated');
  const isCountKnown = up < memberCount && countIn(rows, 'unknown') === 0;
  const trouble = isCountKnown ? `${formatCount(up)} of ${formatCount(memberCount)}` : status.word;
  const spelledOut = isCountKnown ? `${trouble} up` : trouble;
  return {
    key,
    name,
    status,
    isHealthy,
    memberCount,
    rows,
    totals: [...(isCountKnown ? [spelledOut] : []), ...runningTexts],
    figure: isHealthy ? runningTexts : [trouble],
    usage: showsNumbers ? usageTexts(usage) : [],
    excerptNote: [`${spelledOut} · healthy rows hidden`, spelledOut],
  };
}
