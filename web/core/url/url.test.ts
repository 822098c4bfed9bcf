import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseAt, invalidAt, withAt } from './at.tsx';
import { MEMBER_RANGE, OUTAGE_RANGE, RANGE_CHOICES } from './chart-range.ts';
import { THEMES, ZONES, parseDisplay, withDisplay } from './display.tsx';
import { FILTER, toggleStatus } from './filters.ts';
import { INSTANCE_COLUMNS, INSTANCE_SORT } from './instances.ts';
import { formatList, parseList } from './lists.ts';
import { memberApiPaths } from './member-paths.ts';
import { DETAILS, ARRANGEMENT, ARRANGEMENTS, COLUMNS, VISIBLE_COLUMNS, SORT } from './overview.ts';
import { type Param, withParam } from './param.ts';
import { MEMBER_TABS, apiPaths, memberTabOf, pagePaths } from './paths.ts';

/** Round-trips the parameters through a URL, as a browser would. */
const throughAddressBar = (params: URLSearchParams): URLSearchParams =>
  new URL(`https://rollcall.example/?${params.toString()}`).searchParams;

/** Writes a value to a URL with other parameters and reads it back. */
const through = <T>(params: URLSearchParams, param: Param<T>, value: T): T =>
  param.read(throughAddressBar(withParam(params, param, value)));

const WORST_FIRST = { column: null, descending: false };
const BY_NAME = { column: 'name', descending: false } as const;

const words = fc.uniqueArray(fc.string({ unit: 'grapheme', minLength: 1 }));
const someParams = fc
  .dictionary(
    fc.constantFrom('q', 'view', 'activity', 'status', 'sort', 'columns', 'zone', 'theme', 'else'),
    fc.string(),
  )
  .map((entries) => new URLSearchParams(entries));

describe('a URL round trip', () => {
  it('keeps any list of words', async () => {
    await fc.assert(
      fc.property(words, (list) => {
        expect(parseList(formatList(list))).toEqual(list);
      }),
    );
  });

  it('keeps any filter', async () => {
    await fc.assert(
      fc.property(someParams, fc.string({ unit: 'grapheme' }), words, (params, text, statuses) => {
        expect(through(params, FILTER, { text, statuses })).toEqual({ text, statuses });
      }),
    );
  });

  it('keeps any sort', async () => {
    const sorts = fc.record({ column: fc.constantFrom(...COLUMNS), descending: fc.boolean() });
    await fc.assert(
      fc.property(someParams, fc.oneof(sorts, fc.constant(WORST_FIRST)), (params, sort) => {
        expect(through(params, SORT, sort)).toEqual(sort);
      }),
    );
  });

  it('keeps any column selection, in canonical order and with the name column', async () => {
    await fc.assert(
      fc.property(someParams, fc.shuffledSubarray([...COLUMNS]), (params, columns) => {
        const expected = COLUMNS.filter((column) => column === 'name' || columns.includes(column));
        expect(through(params, VISIBLE_COLUMNS, columns)).toEqual(expected);
      }),
    );
  });

  it('keeps any arrangement beside another choice', async () => {
    await fc.assert(
      fc.property(someParams, fc.constantFrom(...ARRANGEMENTS), (params, arrangement) => {
        const arranged = withParam(params, ARRANGEMENT, arrangement);
        expect(ARRANGEMENT.read(withParam(arranged, DETAILS, 'cluster'))).toBe(arrangement);
      }),
    );
  });

  it('keeps any theme and time zone', async () => {
    const zones = Intl.supportedValuesOf('timeZone').filter((name) => name !== 'UTC');
    const displays = fc.record({
      zone: fc.oneof(fc.constantFrom(...ZONES), fc.constantFrom(...zones)),
      theme: fc.constantFrom(...THEMES),
    });
    await fc.assert(
      fc.property(someParams, displays, (params, display) => {
        expect(parseDisplay(throughAddressBar(withDisplay(params, display)))).toEqual(display);
      }),
    );
  });

  it('keeps any timestamp', async () => {
    const moments = fc.oneof(fc.constant('live' as const), fc.integer({ min: 0, max: 4e12 }));
    await fc.assert(
      fc.property(someParams, moments, (params, at) => {
        const asked = throughAddressBar(withAt(params, at));
        expect(parseAt(asked)).toBe(at);
        expect(invalidAt(asked)).toBeNull();
        expect(asked.get('zone')).toBe(params.get('zone'));
      }),
    );
  });

  it('keeps any range, and any order of instances', async () => {
    const sorts = fc.record({ column: fc.constantFrom(...INSTANCE_COLUMNS), descending: fc.boolean() });
    await fc.assert(
      fc.property(
        someParams,
        fc.constantFrom(...RANGE_CHOICES.map(({ value }) => value)),
        sorts,
        (params, range, sort) => {
          expect(through(params, MEMBER_RANGE, range)).toBe(range);
          expect(OUTAGE_RANGE.read(withParam(params, MEMBER_RANGE, range))).toBe(range);
          expect(through(params, INSTANCE_SORT, sort)).toEqual(sort);
        },
      ),
    );
  });

  it('keeps unrelated parameters', async () => {
    await fc.assert(
      fc.property(fc.string(), (value) => {
        const params = new URLSearchParams({ else: value, sort: 'name' });
        const filtered = withParam(params, FILTER, { text: 'a', statuses: ['Online'] });
        const changed = withParam(withDisplay(filtered, parseDisplay(params)), VISIBLE_COLUMNS, ['url']);
        expect(changed.get('else')).toBe(value);
        expect(changed.get('sort')).toBe('name');
      }),
    );
  });
});

describe('defaults', () => {
  it('are omitted from the URL', () => {
    const dirty = new URLSearchParams('sort=-name&q=a&status=Offline&columns=url&zone=local&theme=dark&at=1');
    const all = withParam(withParam(dirty, SORT, WORST_FIRST), FILTER, { text: '', statuses: [] });
    const live = withAt(withParam(all, VISIBLE_COLUMNS, null), 'live');
    expect(withDisplay(live, { zone: 'utc', theme: 'system' }).toString()).toBe('');
  });

  it.each(['sort=speed', 'sort=', 'sort=--name', 'zone=mars&theme=pink', 'sort=-'])(
    'replace invalid values: %s',
    (query) => {
      const params = new URLSearchParams(query);
      expect(SORT.read(params)).toEqual(WORST_FIRST);
      expect(parseDisplay(params)).toEqual({ zone: 'utc', theme: 'system' });
      expect(INSTANCE_SORT.read(new URLSearchParams('sort=-seen&range=9h'))).toEqual(WORST_FIRST);
      expect(MEMBER_RANGE.read(new URLSearchParams('range=9h'))).toBe('day');
      expect(OUTAGE_RANGE.read(new URLSearchParams('range=9h'))).toBe('month');
    },
  );

  it.each(['at=yesterday', 'at=', 'at=1795000000000', 'at=2026-11-20T03:12:07', 'at=2026-13-20T03:12:07Z'])(
    'replace an invalid time, which is reported: %s',
    (query) => {
      const params = new URLSearchParams(query);
      expect(parseAt(params)).toBe('live');
      expect(invalidAt(params)).toBe(query.slice('at='.length));
    },
  );

  it('ignore unknown columns', () => {
    expect(VISIBLE_COLUMNS.read(new URLSearchParams('columns=moon,url,url'))).toEqual(['name', 'url']);
  });
});

describe('toggling', () => {
  it('cycles the member sort through ascending, descending and worst first', () => {
    const up = SORT.next(WORST_FIRST, 'seen');
    const down = SORT.next(up, 'seen');
    expect([up, down, SORT.next(down, 'seen'), SORT.next(down, 'name')]).toEqual([
      { column: 'seen', descending: false },
      { column: 'seen', descending: true },
      WORST_FIRST,
      { column: 'name', descending: false },
    ]);
  });

  it('cycles the instance sort through ascending, descending and worst first', () => {
    expect(INSTANCE_SORT.next(WORST_FIRST, 'name')).toEqual(BY_NAME);
    const down = INSTANCE_SORT.next(BY_NAME, 'name');
    expect([down, INSTANCE_SORT.next(down, 'name'), INSTANCE_SORT.next(down, 'status')]).toEqual([
      { column: 'name', descending: true },
      WORST_FIRST,
      { column: 'status', descending: false },
    ]);
  });

  it('sorts numeric columns descending first', () => {
    const most = SORT.first('memory');
    const least = SORT.next(most, 'memory');
    expect([most, least, SORT.next(least, 'memory')]).toEqual([
      { column: 'memory', descending: true },
      { column: 'memory', descending: false },
      WORST_FIRST,
    ]);
  });

  it('adds and removes a status filter', () => {
    const none = { text: 'a', statuses: [] };
    const one = toggleStatus(none, 'Offline');
    expect(one).toEqual({ text: 'a', statuses: ['Offline'] });
    expect(toggleStatus(one, 'Offline')).toEqual(none);
  });
});

describe('paths', () => {
  it('omit the theme and time zone, and escape names', () => {
    const paths = pagePaths({ zone: 'local', theme: 'dark' });
    expect([paths.home, paths.cluster('a/b'), paths.member('prod', 'ä?#%'), paths.settings()]).toEqual([
      '/',
      '/clusters/a%2Fb',
      '/clusters/prod/members/%C3%A4%3F%23%25',
      '/settings',
    ]);
  });

  it('keep the at parameter, except for the wall', () => {
    const paths = pagePaths({ zone: 'Europe/Berlin', theme: 'system' }, Date.UTC(2026, 10, 20, 3, 12, 7));
    const query = 'at=2026-11-20T03%3A12%3A07Z';
    expect([paths.home, paths.member('prod', 'a', 'raw'), paths.timeline('prod'), paths.wall()]).toEqual([
      `/?${query}`,
      `/clusters/prod/members/a/raw?${query}`,
      `/clusters/prod/timeline?${query}`,
      '/wall?zone=Europe%2FBerlin',
    ]);
  });

  it('pass the at parameter to the API', () => {
    const atMs = Date.UTC(2026, 10, 20, 3, 12, 7, 250);
    expect([apiPaths.cluster('a/b', atMs), memberApiPaths.series('prod', 'a', 'day', atMs)]).toEqual([
      '/api/clusters/a%2Fb?at=2026-11-20T03%3A12%3A07.250Z',
      '/api/clusters/prod/members/a/series?range=day&at=2026-11-20T03%3A12%3A07.250Z',
    ]);
    expect(apiPaths.clusters()).toBe('/api/clusters');
  });

  it('link to member tabs, the timeline and the wall', () => {
    const paths = pagePaths({ zone: 'utc', theme: 'dark' });
    expect(MEMBER_TABS.map((tab) => paths.member('prod', 'a', tab))).toEqual([
      '/clusters/prod/members/a',
      '/clusters/prod/members/a/usage',
      '/clusters/prod/members/a/instances',
      '/clusters/prod/members/a/storage',
      '/clusters/prod/members/a/hardware',
      '/clusters/prod/members/a/events',
      '/clusters/prod/members/a/raw',
    ]);
    expect(
      MEMBER_TABS.map((tab) => memberTabOf(new URL(paths.member('a/b', 'c/d', tab), 'https://x').pathname)),
    ).toEqual(MEMBER_TABS);
    expect([paths.timeline('a/b'), paths.wall('a/b'), paths.wall()]).toEqual([
      '/clusters/a%2Fb/timeline',
      '/wall/a%2Fb?theme=dark',
      '/wall?theme=dark',
    ]);
  });

  it('name the clusters of a stream', () => {
    expect(apiPaths.stream([])).toBe('/api/stream?compress=1');
    expect(apiPaths.stream(['a', 'b&c'])).toBe('/api/stream?cluster=a&cluster=b%26c&compress=1');
  });
});
