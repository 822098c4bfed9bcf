/** Decides whether a site is small enough for tiles, and adapts the tiles and totals of its clusters. */

import { isUnhandled } from '~domain/verdict/attention.ts';
import { lookOfCluster } from '~domain/verdict/look.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { formatCount } from '#web/lib/text/units.ts';
import type { WallMember } from '../members/wall-members.ts';
import { type WallSummary, levelAppearance } from '../wall-summary.ts';
import type { MapCluster } from './site-clusters.ts';

/** This many tiles still have room for a line of figures beside a problem's panel. */
const MAX_TILES = 8;

/** Members count whatever their state, so a fault does not change the layout. A cluster that was never read takes one tile. */
export const isSmallSite = (clusters: readonly Pick<ClusterSummary, 'memberCount'>[]): boolean =>
  clusters.reduce((sum, { memberCount }) => sum + Math.max(1, memberCount), 0) <= MAX_TILES;

const NO_FIGURES = { running: [], usage: [], load: null, overload: null, instances: [], trend: undefined };

/** The count moves to the tile when an acknowledgment or a silence removes the problem's panel. */
function lastCountOf({ problems = [] }: WallSummary): string[] {
  const outage = problems.find((each) => each.standing.outage === 'unreachable' && !isUnhandled(each));
  const count = outage?.standing.instances;
  return count ? [`last had ${formatCount(count)} running`, `${formatCount(count)} unknown`] : [];
}

/** Adds the name and the status of a cluster to the tiles of its members. */
export function siteTilesOf(summary: WallSummary, members: readonly WallMember[]): WallMember[] {
  const { key, name, level, standalone, memberGroups = [] } = summary;
  const { word, ...icon } = levelAppearance(summary);
  const ofCluster = { ...NO_FIGURES, icon, status: [word], isCalm: false };
  if (members.length === 0) return [{ ...ofCluster, name, caption: { key, texts: ['no data yet'] } }];

  const label = standalone ? 'standalone' : name;
  const isUnreachable = lookOfCluster(summary) === 'unreachable';
  const texts = level === 'ok' || isUnreachable ? [label] : [`${label} · ${word}`, standalone ? word : label];
  const faulty = memberGroups.flatMap((group) => group.members).filter(({ state }) => state === 'attention');
  return members.map((member) => {
    // Problems refer to a standalone server by its configured name.
    const tile = { ...member, name: standalone ? name : member.name, caption: { key, texts } };
    if (isUnreachable) return { ...tile, ...ofCluster, running: standalone ? lastCountOf(summary) : [] };
    if (standalone && level !== 'ok') return { ...tile, icon };
    // An online member can have a fault, such as a full pool.
    const hasFault = member.icon.shape === 'online' && faulty.some((each) => each.name === member.name);
    return hasFault ? { ...tile, icon: { shape: 'attention', past: false } } : tile;
  });
}

/** Returns a cluster's totals, from longest to shortest. There are none if they would repeat its only tile. */
export function totalsOf({ memberCount, totals, usage }: MapCluster): string[] {
  if (memberCount < 2) return [];
  const options = [
    ...usage.map((text) => [...totals, text]),
    ...totals.map((_, index) => totals.slice(0, totals.length - index)),
  ];
  return options.map((parts) => parts.join(' · '));
}
