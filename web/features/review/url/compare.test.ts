import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withParam } from '#web/core/url/param.ts';
import { COMPARED } from './compare.ts';

const moments = fc.integer({ min: 0, max: Date.UTC(2100, 0) });

test('round-trips the compared times through the URL, in chronological order', async () => {
  await fc.assert(
    fc.property(moments, fc.oneof(moments, fc.constant('live' as const)), (before, after) => {
      const params = withParam(new URLSearchParams('zone=local'), COMPARED, { before, after });
      const [first, last] = after === 'live' ? [before, after] : [before, after].toSorted((a, b) => a - b);
      expect(COMPARED.read(params)).toEqual({ before: first, after: last });
      expect(params.get('zone')).toBe('local');
    }),
  );
});

test.each([
  ['', { before: null, after: 'live' }],
  ['from=yesterday&to=today', { before: null, after: 'live' }],
  ['from=2026-11-20T03:10:00Z', { before: Date.UTC(2026, 10, 20, 3, 10), after: 'live' }],
  ['to=2026-11-20T03:10:00Z', { before: Date.UTC(2026, 10, 20, 3, 10), after: 'live' }],
  ['from=2026-11-20T04:10:00 01:00&to=now', { before: Date.UTC(2026, 10, 20, 3, 10), after: 'live' }],
])('parses %j', (query, compared) => expect(COMPARED.read(new URLSearchParams(query))).toEqual(compared));
