import { expect, it } from 'vitest';
import { parse, problemsOf } from './testing/settings.ts';

it.each([
  ['hosts: [*-tmp]', '1:9'],
  ['hosts: [a, */web]', '1:12'],
  ['hosts: [*]', '1:9'],
  ['hosts:\n  - *.example.org', '2:5'],
  ['data: *two words', '1:7'],
  ['data: *later\nlisten: &later a', '1:7'],
  ['listen: [::1]:8080', '1:\\d+'],
  ['hosts:\n  - [ab]-*', '2:\\d+'],
])('says where to add quotes in %j', (yaml, position) => {
  expect(problemsOf(parse(yaml))).toEqual([expect.stringMatching(`^rollcall.yaml:${position}: .*quote`)]);
});

it.each(['*', '!', '&'])('says to quote a secret that starts with %s, without showing it', (sign) => {
  const result = JSON.stringify(
    parse(
      `alerts:\n  channels:\n    - type: webhook\n      url: https://example.org\n      secret: ${sign}hunter2\n`,
    ),
  );
  expect(result).toContain('quote the value');
  expect(result).not.toContain('hunter2');
});

it('accepts an alias of a defined anchor', () => {
  expect(problemsOf(parse('history: { keep: { raw: &time 4d, minutes: *time } }'))).toEqual([]);
});

it('rejects aliases that expand to too much data', () => {
  const yaml = `a: &a [x]\nb: &b [${'*a, '.repeat(20)}]\nc: [${'*b, '.repeat(20)}]`;
  expect(problemsOf(parse(yaml))).toEqual([expect.stringContaining('too much data')]);
});
