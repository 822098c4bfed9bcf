import { expect, it } from 'vitest';
import { findRtlTokens } from './rtl-tokens.ts';

it('finds the right-to-left names in a sentence', () => {
  expect(findRtlTokens('שרת-2, שרת-7 and خادم.example.net: offline for 4 min.')).toEqual([
    'שרת-2',
    'שרת-7',
    'خادم.example.net',
  ]);
  expect(findRtlTokens('This is of node\u202Eenil-שרת.')).toEqual(['node\u202Eenil-שרת']);
  expect(findRtlTokens('All 12 members are online and reachable.')).toEqual([]);
});
