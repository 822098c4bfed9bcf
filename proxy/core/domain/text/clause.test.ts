import { expect, it } from 'vitest';
import { paragraph } from './clause.ts';

it('replaces invisible characters, but keeps an emoji whole', () => {
  expect(paragraph('lab 🧑‍🔬', 'a\u200d\u202eb')).toBe('lab 🧑‍🔬 a b');
});
