import { expect, it } from 'vitest';
import { online, operation, warning } from '~domain/testing/snapshots.ts';
import { operationsOn, warningsOn } from './member-filters.ts';

const ODD = 'rack 1/ü';
const ODD_PATH = '/1.0/cluster/members/rack%201%2F%C3%BC';

it('finds operations that run on or target the member', () => {
  const there = operation('a', { location: ODD });
  const about = operation('b', { location: 'node-2', subjects: [ODD_PATH] });
  const other = operation('c', { location: 'node-2' });
  expect(operationsOn([there, about, other], ODD)).toEqual([there, about]);
});

it('finds warnings reported by or about the member', () => {
  const noticed = warning('a', { location: ODD });
  const about = warning('b', { location: 'node-2', entity_url: ODD_PATH });
  const members = [online(ODD), online('node-2')];
  expect(warningsOn([noticed, about, warning('c')], members, ODD)).toEqual([noticed, about]);
});
