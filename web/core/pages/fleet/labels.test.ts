import { expect, it } from 'vitest';
import { groupByLabel, labelNames, labelsOf } from './labels.ts';

const CLUSTERS = [
  { key: 'c', labels: { site: 'Wien', tier: '2' } },
  { key: 'a' },
  { key: 'b', labels: { site: 'Graz', tier: '10' } },
  { key: 'd', labels: { site: 'Wien' } },
];

it('lists the label names and values in use', () => {
  expect(labelNames(CLUSTERS)).toEqual(['site', 'tier']);
  expect(labelsOf(CLUSTERS)).toEqual(['site:Graz', 'site:Wien', 'tier:2', 'tier:10']);
});

it('groups clusters by a label, in order of first appearance', () => {
  const keys = (label: string) =>
    groupByLabel(CLUSTERS, label).map(({ value, clusters }) => [value, ...clusters.map(({ key }) => key)]);
  expect(keys('site')).toEqual([
    ['Wien', 'c', 'd'],
    [null, 'a'],
    ['Graz', 'b'],
  ]);
  expect(keys('constructor')).toEqual([[null, 'c', 'a', 'b', 'd']]);
});
