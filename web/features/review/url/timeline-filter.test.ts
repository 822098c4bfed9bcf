import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withParam } from '#web/core/url/param.ts';
import {
  TIMELINE_FILTER,
  TIMELINE_KINDS,
  type TimelineFilter,
  toggleKind,
  includesKind,
} from './timeline-filter.ts';

const filters: fc.Arbitrary<TimelineFilter> = fc.record({
  member: fc.string(),
  text: fc.string(),
  kinds: fc.subarray([...TIMELINE_KINDS]),
});

it('round-trips a filter through the URL', async () => {
  await fc.assert(
    fc.property(filters, (filter) => {
      const written = withParam(new URLSearchParams('range=6h'), TIMELINE_FILTER, filter).toString();
      const params = new URL(`https://rollcall.example/?${written}`).searchParams;
      expect(TIMELINE_FILTER.read(params)).toEqual(filter);
      expect(params.get('range')).toBe('6h');
    }),
  );
});

it('omits an empty filter and ignores unknown kinds', () => {
  const params = new URLSearchParams('member=a&kind=roles&q=b');
  expect(withParam(params, TIMELINE_FILTER, { member: '', text: '', kinds: [] }).toString()).toBe('');
  expect(TIMELINE_FILTER.read(new URLSearchParams('kind=roles,moon')).kinds).toEqual(['roles']);
});

it('toggleKind removes and restores a kind', () => {
  const all: TimelineFilter = { member: '', text: '', kinds: [] };
  const less = toggleKind(all, 'events');
  expect(less.kinds).toHaveLength(TIMELINE_KINDS.length - 1);
  expect(includesKind(less, 'events')).toBe(false);
  expect(toggleKind(less, 'events')).toEqual(all);
  expect(toggleKind({ ...all, kinds: ['roles'] }, 'roles')).toEqual(all);
});
