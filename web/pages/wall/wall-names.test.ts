import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { commonDomain, shortName } from './wall-names.ts';

describe('names on a wall', () => {
  it('omit a common domain', () => {
    const names = ['rack1-node-07.dc2.example.net', 'rack12-node-01.dc2.example.net'];
    expect(commonDomain(names)).toBe('.dc2.example.net');
    expect(names.map((name) => shortName(name, commonDomain(names)))).toEqual([
      'rack1-node-07',
      'rack12-node-01',
    ]);
    expect(commonDomain(['a.x.net', 'a.y.net'])).toBe('.net');
  });

  it('are unchanged without a common domain', () => {
    for (const names of [[], ['a.b.c'], ['node-1', 'node-2'], ['a.net', 'b'], ['.net', 'b.net']]) {
      expect(commonDomain(names)).toBe('');
    }
    expect(shortName('node-1', '')).toBe('node-1');
  });

  it('stay distinct and non-empty', () => {
    const labels = fc.array(fc.string({ unit: fc.constantFrom('a', 'b', '.'), minLength: 1, maxLength: 8 }), {
      minLength: 1,
      maxLength: 6,
    });
    fc.assert(
      fc.property(labels, (names) => {
        const domain = commonDomain(names);
        const short = names.map((name) => shortName(name, domain));
        expect(short.map((name) => name + domain)).toEqual(names);
        if (domain !== '') expect(short).not.toContain('');
      }),
    );
  });
});
