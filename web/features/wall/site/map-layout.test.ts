import { expect, it } from 'vitest';
import type { Level } from '~wire/verdict.ts';
import { summaryOf } from '../testing/summaries.ts';
import { layOutMap } from './map-layout.ts';
import { mapClusterOf } from './site-clusters.ts';

const SCREEN = { widthEm: 62, heightEm: 24 };

function cluster(name: string, memberCount: number, level: Level = 'ok') {
  const members = Array.from({ length: memberCount }, (_, index) => ({
    name: `node-${index}`,
    state: level !== 'ok' && index === 0 ? ('offline' as const) : ('online' as const),
  }));
  const summary = { ...summaryOf(name, level), memberCount, memberGroups: [{ domain: 'default', members }] };
  return mapClusterOf({ ...summary, reported: summary, isStale: false }, true);
}

function formsOf(clusters: Parameters<typeof layOutMap>[0]) {
  const { columns, chips, counted } = layOutMap(clusters, SCREEN);
  return {
    cards: columns.flatMap(({ cards }) => cards.map((card) => card.cluster.name)),
    chips: chips.map(({ name }) => name),
    counted: counted.map(({ name }) => name),
  };
}

it('gives each cluster a card and each single server a chip while there is room', () => {
  expect(formsOf([cluster('prod', 24), cluster('lab', 3), cluster('edge', 1)])).toEqual({
    cards: ['prod', 'lab'],
    chips: ['edge'],
    counted: [],
  });
});

it('counts only healthy clusters when the room runs out, and loses none', () => {
  const healthy = Array.from({ length: 48 }, (_, index) => cluster(`warehouse-${index}`, 3));
  const { cards, chips, counted } = formsOf([
    cluster('a', 3, 'critical'),
    cluster('b', 5, 'degraded'),
    ...healthy,
  ]);
  expect(cards.slice(0, 2)).toEqual(['a', 'b']);
  expect(counted.length).toBeGreaterThan(0);
  expect(new Set([...cards, ...chips, ...counted]).size).toBe(50);
});

it('shows the failed rack of the most urgent cluster before the cells of another one', () => {
  const racks = (['ok', 'ok', 'degraded'] as const).map((level, index) => ({
    domain: `rack-${index + 1}`,
    cells: cluster('prod', 8, level).rows.flatMap(({ cells }) => cells),
  }));
  const clusters = [{ ...cluster('prod', 24, 'degraded'), rows: racks }, cluster('lab', 3, 'degraded')];
  const domainsIn = (heightEm: number) =>
    layOutMap(clusters, { widthEm: 20, heightEm })
      .columns.flatMap(({ cards }) => cards)
      .map((card) => card.cluster.rows.map(({ domain }) => domain));
  expect(domainsIn(13)).toEqual([['rack-3']]);
  const [excerpt] = layOutMap(clusters, { widthEm: 20, heightEm: 13 }).columns.flatMap(({ cards }) => cards);
  expect(excerpt?.cluster.usage).toEqual(['23 of 24 up · healthy rows hidden', '23 of 24 up']);
  expect(domainsIn(9)).toEqual([]);
});

it('gives no empty card to a large cluster whose problem concerns no member', () => {
  const clusters = [{ ...cluster('prod', 60), isHealthy: false }, cluster('lab', 3, 'degraded')];
  const { columns, chips } = layOutMap(clusters, { widthEm: 20, heightEm: 13 });
  expect(chips).toMatchObject([{ name: 'prod' }]);
  expect(columns).toMatchObject([{ cards: [{ cluster: { name: 'lab' } }] }]);
});
