import { expect, it } from 'vitest';
import { DAY_MS } from '../domain/time.ts';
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

it.each(['# only a comment', '# a\r\n\r\n# b\r\n', '---\n# a\n'])('reads %j as no options', (yaml) => {
  expect(parse(yaml)).toMatchObject({ ok: true, config: { clusters: [] }, warnings: [] });
});

it('merges maps, with precedence for own keys and then earlier maps', () => {
  const yaml = `x-a: &a { raw: 3d, minutes: 4d }
x-b: &b { minutes: 5d, quarters: 6d }
history: { keep: { raw: 2d, <<: [*a, *b] } }`;
  const retention = { rawMs: 2 * DAY_MS, minuteMs: 4 * DAY_MS, quarterMs: 6 * DAY_MS };
  expect(parse(yaml)).toMatchObject({ ok: true, config: { history: { retention } }, warnings: [] });
});

it('lets 100 channels share their options', () => {
  const channels = Array.from({ length: 100 }, (_, index) => `{ <<: *a, name: c${index} }`);
  const yaml = `x-a: &a { type: slack, url: 'https://example.org' }\nalerts: { channels: [${channels.join()}] }`;
  expect(problemsOf(parse(yaml))).toEqual([]);
});

it.each([
  ['history:\n  <<: defaults', 'not a map'],
  ['history:\n  <<:', 'not a map'],
  ['data: &a x\nhistory: { <<: [*a] }', 'not a map'],
  ['history: &a\n  <<: *a', 'inside the value'],
  ['hosts: &a\n  - *a', 'inside the value'],
])('reports the line of the mistake in %j', (yaml, what) => {
  expect(problemsOf(parse(yaml))).toEqual([expect.stringMatching(`^rollcall.yaml:2:.*${what}`)]);
});

it('reports the file of another program once', () => {
  const yaml = Array.from({ length: 50 }, (_, index) => `key${index}: value\n`).join('');
  expect(problemsOf(parse(yaml))).toHaveLength(1);
});
