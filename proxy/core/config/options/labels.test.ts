import { expect, it } from 'vitest';
import { fileWith, parse, problemsOf } from '../testing/settings.ts';

const withLabels = (text: string): string => fileWith({ labels: `labels: ${text}` });

it('reads arbitrary cluster labels', () => {
  const result = parse(withLabels('{ site: Büro Köln, tier: 1 }'));
  expect(problemsOf(result)).toEqual([]);
  expect(result.ok && result.config.clusters[0]?.labels).toEqual({ site: 'Büro Köln', tier: '1' });
});

it('has no labels by default', () => {
  const result = parse(fileWith());
  expect(result.ok && result.config.clusters[0]).not.toHaveProperty('labels');
});

it.each([
  ['vienna', /^rollcall\.yaml:7: clusters\[0\]\.labels: is the single value "vienna"; use a map/],
  ['{ site: [a, b] }', /clusters\[0\]\.labels\.site: is a list; use a single value/],
  ['{ site: }', /clusters\[0\]\.labels\.site: is empty/],
  ['{ site: "--" }', /labels\.site: "--" is not valid as a label; use 1 to 63 characters/],
  [
    '{ "the site": vienna }',
    /labels\."the site": "the site" is not valid as a label name; use 1 to 63 letters/,
  ],
])('rejects %s with one error', (text, problem) => {
  expect(problemsOf(parse(withLabels(text)))).toEqual([expect.stringMatching(problem)]);
});
