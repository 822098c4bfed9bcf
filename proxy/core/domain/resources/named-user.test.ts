import { expect, it } from 'vitest';
import { problemOf } from '../testing/problem-records.ts';
import { describeNamedUsers } from './named-user.ts';

const MIB = 2 ** 20;

it.each([
  [1022, 'by 1022 MiB'],
  [1000, 'from 22.0 MiB to 1022 MiB'],
])('states the earlier size only if there was one: grown by %d MiB', (growth, words) => {
  const params = { topInstance: 'logs', topBytes: 1022 * MIB, topGrowthBytes: growth * MIB };
  const [sentence] = describeNamedUsers([{ ...problemOf('pool-full', 'pool', 'local'), params }]);
  expect(sentence?.replaceAll('\u00a0', ' ')).toContain(`logs grew most, ${words} within`);
});
