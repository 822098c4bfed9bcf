import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { rankOf, toRankTarget } from './rank.ts';

/** Returns the matching names, best first. */
const found = (typed: string, ...names: string[]): string[] =>
  names
    .map((name) => ({ name, rank: rankOf(typed, toRankTarget(name, 'prod cluster')) }))
    .filter((each) => each.rank !== null)
    .toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0))
    .map(({ name }) => name);

describe('rankOf', () => {
  it('ranks name prefix, word prefix, substring and fuzzy matches in that order', () => {
    expect(found('db', 'dolby', 'feedback', 'my-db', 'db-1', 'db', 'web')).toEqual([
      'db',
      'db-1',
      'my-db',
      'feedback',
      'dolby',
    ]);
  });

  it('starts a word at a digit or after punctuation', () => {
    expect(found('12', 'x112', 'node12', 'a.12')).toEqual(['node12', 'a.12', 'x112']);
  });

  it('matches all words in the name or context, in any order', () => {
    expect(found('prod 12', 'node-12', 'node-21')).toEqual(['node-12']);
    expect(found('12 node', 'node-12')).toEqual(['node-12']);
    expect(found('node lab', 'node-1')).toEqual([]);
  });

  it('finds names that have spaces', () => {
    expect(rankOf('dark col', toRankTarget('Dark colours', ''))).toBe(1);
  });

  it('ranks context matches last and requires a word prefix for them', () => {
    expect(found('uste', 'node-1')).toEqual([]);
    expect(found('prod', 'node-1', 'web-prod', 'p-r-o-d')).toEqual(['web-prod', 'p-r-o-d', 'node-1']);
  });

  const text = fc.string({ unit: 'grapheme' });

  it('gives the top rank for a blank query or an exact name', async () => {
    await fc.assert(
      fc.property(text, text, (name, around) => {
        expect(rankOf(' ', toRankTarget(name, around))).toBe(0);
        expect(rankOf(name, toRankTarget(name.trim(), around))).toBe(0);
      }),
    );
  });

  it('matches any prefix, but not a query with characters that the name lacks', async () => {
    await fc.assert(
      fc.property(
        fc.stringMatching(/^[a-z]{1,12}$/),
        fc.nat(),
        fc.stringMatching(/^[0-9]{1,3}$/),
        (name, cut, other) => {
          const beginning = name.slice(0, 1 + (cut % name.length));
          expect(rankOf(beginning, toRankTarget(name, ''))).toBeLessThanOrEqual(1);
          expect(rankOf(beginning + other, toRankTarget(name, ''))).toBeNull();
        },
      ),
    );
  });
});
