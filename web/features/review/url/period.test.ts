import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { withParam } from '#web/core/url/param.ts';
import { FORM, LANES, type Period, RANGES, SELECTION, periodParam } from './period.ts';

const throughAddressBar = (params: URLSearchParams): URLSearchParams =>
  new URL(`https://rollcall.example/?${params.toString()}`).searchParams;

const someParams = fc
  .dictionary(fc.constantFrom('range', 'from', 'to', 'as', 'zone'), fc.string())
  .map((entries) => new URLSearchParams(entries));

const periods: fc.Arbitrary<Period> = fc.oneof(
  fc.constantFrom(...RANGES).map((range) => ({ kind: 'last' as const, range })),
  fc
    .tuple(fc.integer({ min: 0, max: 4e12 }), fc.integer({ min: 1, max: 1e12 }))
    .map(([fromMs, lengthMs]) => ({ kind: 'between' as const, fromMs, toMs: fromMs + lengthMs })),
);

const PERIOD = periodParam();
const DEFAULT: Period = { kind: 'last', range: '1h' };
const period = (query: string): Period => PERIOD.read(throughAddressBar(new URLSearchParams(query)));

describe('a period in the URL', () => {
  it('round-trips and preserves other parameters', async () => {
    await fc.assert(
      fc.property(someParams, periods, (params, wanted) => {
        const through = throughAddressBar(withParam(params, PERIOD, wanted));
        expect(PERIOD.read(through)).toEqual(wanted);
        expect(through.get('zone')).toBe(params.get('zone'));
        expect(through.get('as')).toBe(params.get('as'));
      }),
    );
  });

  it('is written even if it is the default, which depends on the incidents', () => {
    const dirty = new URLSearchParams('range=6h&from=2026-11-25T14:00:00Z&to=2026-11-25T15:00:00Z');
    expect(withParam(dirty, PERIOD, DEFAULT).toString()).toBe('range=1h');
  });

  it.each([
    ['from=2026-11-25T14:00:00Z&to=2026-11-25T15:00Z', 3600],
    ['from=2026-11-25T14:00:00.250Z&to=2026-11-25T14:00:01.250Z', 1],
    ['from=2026-11-25T14:00:00Z&to=2026-11-25T16:00:00+01:00', 3600],
    ['from=2026-11-25T14:00:00Z&to=2026-11-25T16:00:00%2B01:00', 3600],
    ['from=2026-11-25T14:00:00Z&to=2026-11-25T10:00:00-05:00', 3600],
  ])('accepts time format variants: %s', (query, lengthS) => {
    const fromMs = Date.parse('2026-11-25T14:00:00Z') + (query.includes('.250Z') ? 250 : 0);
    expect(period(query)).toEqual({ kind: 'between', fromMs, toMs: fromMs + lengthS * 1000 });
  });

  it.each([
    '',
    'range=2h',
    'range=constructor',
    'from=2026-11-25T14:00:00Z',
    'from=2026-11-25T14:00:00Z&to=2026-11-25T14:00:00Z',
    'from=2026-11-25T15:00:00Z&to=2026-11-25T14:00:00Z',
    'from=2026-11-25T14:00:00&to=2026-11-25T15:00:00',
    'from=2026-13-45T14:00:00Z&to=2027-11-25T15:00:00Z',
    'from=yesterday&to=today',
    'from=1&to=2',
  ])('falls back to the default if invalid: %s', (query) => {
    expect(period(query)).toEqual(DEFAULT);
  });
});

it('round-trips the form and lanes parameters, and omits their defaults', () => {
  expect(FORM.read(withParam(new URLSearchParams(), FORM, 'table'))).toBe('table');
  expect(withParam(new URLSearchParams('as=table'), FORM, 'lanes').toString()).toBe('');
  expect(FORM.read(new URLSearchParams('as=moon'))).toBe('lanes');
  expect(LANES.read(withParam(new URLSearchParams(), LANES, 'changed'))).toBe('changed');
  expect(withParam(new URLSearchParams('lanes=changed'), LANES, 'all').toString()).toBe('');
  expect(LANES.read(new URLSearchParams('lanes=some'))).toBe('all');
});

describe('a selection in the URL', () => {
  it('round-trips unchanged', () => {
    const selection = { fromMs: Date.UTC(2026, 10, 20, 3, 10), toMs: Date.UTC(2026, 10, 20, 3, 20, 0, 250) };
    const written = withParam(new URLSearchParams('range=6h'), SELECTION, selection);
    expect(written.get('sel')).toBe('2026-11-20T03:10:00Z..2026-11-20T03:20:00.250Z');
    expect(SELECTION.read(throughAddressBar(written))).toEqual(selection);
    expect(withParam(written, SELECTION, null).toString()).toBe('range=6h');
  });

  it.each(['', 'a..b', '2026-11-20T03:10:00Z', '2026-11-20T03:10:00Z..2026-11-20T03:10:00Z'])(
    'is null if invalid: %s',
    (sel) => {
      expect(SELECTION.read(new URLSearchParams({ sel }))).toBeNull();
    },
  );
});
