/**
 * Decides what the map of a site has room for. A cluster gets a card with its members, a chip with its name, or is
 * only counted. All lengths are in em of the smallest text.
 */

import { longestNameEm } from '../members/wall-names.ts';
import type { MapCluster } from './site-clusters.ts';

export type Room = { widthEm: number; heightEm: number };

export type Card = { cluster: MapCluster; domainEm: number; cellsPerLine: number; heightEm: number };
export type CardColumn = { weight: number; cards: Card[] };

export type MapLayout = {
  /** A small site is drawn larger. */
  scale: number;
  columns: CardColumn[];
  chips: MapCluster[];
  counted: MapCluster[];
  chipColumns: number;
};

/** These match `site.css`. */
const GAP = 0.55;
const CELL = { gap: 0.25, minWidth: 2, maxWidth: 10, padding: 0.6, height: 1.9, text: 1.1 } as const;
const CARD = { padding: 1.7, frame: 3.2, usage: 1.5, title: 1.4, besideTitle: 7 } as const;
const CHIP = { height: 2.7, title: 1.2, besideTitle: 3.2, maxWidth: 24 } as const;
const MAX_DOMAIN_EM = 8;

const SCALES = [2, 1.5, 1.25];
/** The shares of the width that the columns of cards can have. */
const COLUMN_WEIGHTS = [[1], [3, 2], [1, 1], [1, 1, 1]];

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
const stackedEm = (cards: readonly Card[]): number => sumOf(cards.map(({ heightEm }) => heightEm + GAP));

function cardOf(cluster: MapCluster, widthEm: number): Card {
  const { rows, usage } = cluster;
  const domains = rows.flatMap(({ domain }) => domain ?? []);
  const domainEm =
    domains.length === 0 ? 0 : Math.min(longestNameEm(domains) * CELL.text + GAP, MAX_DOMAIN_EM);
  const labelEm =
    longestNameEm(['', ...rows.flatMap(({ cells }) => cells.map(({ label }) => label))]) * CELL.text;
  const cellEm = Math.min(Math.max(labelEm + CELL.padding, CELL.minWidth), CELL.maxWidth);
  const fitting = Math.max(
    1,
    Math.floor((widthEm - CARD.padding - domainEm + CELL.gap) / (cellEm + CELL.gap)),
  );
  const longest = Math.max(1, ...rows.map(({ cells }) => cells.length));
  // Lines of equal length look calmer than a full one and a remainder.
  const cellsPerLine = Math.ceil(longest / Math.ceil(longest / fitting));
  const lines = sumOf(rows.map(({ cells }) => Math.ceil(cells.length / cellsPerLine)));
  const heightEm = CARD.frame + lines * (CELL.height + CELL.gap) + (usage.length > 0 ? CARD.usage : 0);
  return { cluster, domainEm, cellsPerLine, heightEm };
}

const fitsTitle = ({ name }: MapCluster, widthEm: number): boolean =>
  longestNameEm([name]) * CARD.title + CARD.besideTitle <= widthEm;

/** Fills the columns in order, to about the same height. Returns null if a name would not fit, or a column stay empty. */
function fillColumns(
  clusters: readonly MapCluster[],
  weights: readonly number[],
  widthEm: number,
): CardColumn[] | null {
  const widthOf = (weight: number): number =>
    ((widthEm - GAP * (weights.length - 1)) * weight) / sumOf(weights);
  const rest = [...clusters];
  const columns = weights.map((weight, index): CardColumn => {
    const candidates = rest.map((cluster) => cardOf(cluster, widthOf(weight)));
    const targetEm = stackedEm(candidates) / (weights.length - index);
    const cards = candidates.filter(
      (card, at) => at === 0 || stackedEm(candidates.slice(0, at)) + card.heightEm / 2 <= targetEm,
    );
    rest.splice(0, cards.length);
    return { weight, cards };
  });
  const isUsable = ({ weight, cards }: CardColumn): boolean =>
    cards.length > 0 && cards.every(({ cluster }) => fitsTitle(cluster, widthOf(weight)));
  return weights.length === 1 || columns.every(isUsable) ? columns : null;
}

const heightOf = (columns: readonly CardColumn[]): number =>
  Math.max(0, ...columns.map(({ cards }) => stackedEm(cards)));

function arrangeCards(clusters: readonly MapCluster[], widthEm: number): CardColumn[] {
  const [first, ...others] = clusters;
  if (first === undefined) return [];
  const isFirstLargest = others.every(({ memberCount }) => memberCount * 2 <= first.memberCount);
  const [lowest = []] = COLUMN_WEIGHTS.filter(([weight]) => weight === 1 || isFirstLargest)
    .flatMap((weights) => [fillColumns(clusters, weights, widthEm) ?? []].filter(({ length }) => length > 0))
    .toSorted((a, b) => heightOf(a) - heightOf(b));
  return lowest;
}

/** An `excerpt` is a card with only the failure domains that are in trouble. */
type Form = 'card' | 'excerpt' | 'chip' | 'counted';

const showsCells = (form: Form | undefined): boolean => form === 'card' || form === 'excerpt';

const excerptOf = (cluster: MapCluster): MapCluster => ({
  ...cluster,
  rows: cluster.rows.filter(({ cells }) => cells.some(({ state }) => state !== 'online')),
  // A long name leaves no room for the count beside it, and the cluster would then look entirely down.
  figure: [],
  usage: cluster.excerptNote,
});

const hasExcerpt = (cluster: MapCluster): boolean => excerptOf(cluster).rows.length > 0;

const chipEm = (chips: readonly MapCluster[]): number =>
  longestNameEm(['10 other clusters', ...chips.map(({ name }) => name)]) * CHIP.title + CHIP.besideTitle;

function arrange(
  clusters: readonly MapCluster[],
  formOf: (cluster: MapCluster) => Form,
  room: Room,
  scale: number,
) {
  const [widthEm, heightEm] = [room.widthEm / scale, room.heightEm / scale];
  const { chip: chips = [], counted = [] } = Object.groupBy(clusters, formOf);
  const cards = clusters
    .filter((each) => showsCells(formOf(each)))
    .map((each) => (formOf(each) === 'excerpt' ? excerptOf(each) : each));
  const columns = arrangeCards(cards, widthEm);
  const chipCount = chips.length + Math.min(counted.length, 1);
  const fitting = Math.max(1, Math.floor((widthEm + GAP) / (Math.min(chipEm(chips), CHIP.maxWidth) + GAP)));
  const chipLines = Math.ceil(chipCount / fitting);
  const chipColumns = Math.ceil(chipCount / Math.max(chipLines, 1));
  const layout: MapLayout = { scale, columns, chips, counted, chipColumns };
  return { layout, fits: heightOf(columns) + chipLines * (CHIP.height + GAP) - GAP <= heightEm };
}

const hasCard = ({ memberCount }: MapCluster): boolean => memberCount > 1;

/** Takes the clusters in the order of attention. */
export function layOutMap(clusters: readonly MapCluster[], room: Room): MapLayout {
  for (const scale of SCALES) {
    const { layout, fits } = arrange(clusters, (each) => (hasCard(each) ? 'card' : 'chip'), room, scale);
    if (fits && clusters.every((each) => fitsTitle(each, room.widthEm / scale))) return layout;
  }
  const troubled = clusters.filter(({ isHealthy }) => !isHealthy);
  const healthy = clusters
    .filter(({ isHealthy }) => isHealthy)
    .toSorted((a, b) => b.memberCount - a.memberCount);
  const as = (form: Form, own: readonly MapCluster[]) =>
    own.filter((each) => form === 'chip' || hasCard(each)).map((cluster) => ({ cluster, form }));
  // What matters more gets its room first.
  const wishes = [
    ...as('chip', troubled),
    ...troubled.flatMap((each) => [...as('card', [each]), ...as('excerpt', [each].filter(hasExcerpt))]),
    ...as('card', troubled.some(hasCard) ? [] : healthy.slice(0, 1)),
    ...as('chip', healthy),
    ...as('card', healthy),
  ];
  const forms = new Map<MapCluster, Form>();
  const arrangeWith = (own: ReadonlyMap<MapCluster, Form>) =>
    arrange(clusters, (each) => own.get(each) ?? 'counted', room, 1);
  for (const { cluster, form } of wishes) {
    // A card would draw attention away from a more urgent cluster that has none.
    const moreUrgent = cluster.isHealthy
      ? troubled
      : troubled.slice(0, troubled.indexOf(cluster)).filter(hasExcerpt);
    const mustYield =
      showsCells(form) && moreUrgent.some((each) => hasCard(each) && !showsCells(forms.get(each)));
    if (!mustYield && !showsCells(forms.get(cluster)) && arrangeWith(new Map(forms).set(cluster, form)).fits)
      forms.set(cluster, form);
  }
  return arrangeWith(forms).layout;
}
