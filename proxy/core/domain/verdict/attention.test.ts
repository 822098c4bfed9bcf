import { describe, expect, it } from 'vitest';
import type { ClusterSummary } from '#core/wire/api.ts';
import type { ProblemSummary, Standing } from '#core/wire/briefing.ts';
import { clustersByAttention, inOrderOfAttention, leadingConcern } from './attention.ts';

type Facts = Partial<Standing & Pick<ProblemSummary, 'level' | 'sinceMs'>>;

const problem = (
  key: string,
  { level = 'degraded', sinceMs = 0, ...standing }: Facts = {},
): ProblemSummary => ({
  key,
  level,
  title: key,
  sinceMs,
  standing: { instances: 10, members: 1, handling: null, ...standing },
});

const orderOf = (...clusters: ProblemSummary[][]) =>
  inOrderOfAttention(clusters.map((problems) => ({ problems })));
const keysOf = (...clusters: ProblemSummary[][]) => orderOf(...clusters).map((each) => each.problem.key);

describe('the order of attention', () => {
  it.each<[string, Facts, Facts]>([
    [
      'a new problem before a larger, acknowledged one',
      {},
      { instances: 900, level: 'critical', handling: 'acknowledged' },
    ],
    ['a new problem before a larger, silenced one', {}, { instances: 900, handling: 'silenced' }],
    ['more instances before a higher level', { instances: 11 }, { level: 'critical' }],
    [
      'more members first where instances cannot be read',
      { instances: null, members: 3 },
      { instances: null },
    ],
    ['a higher level before a newer problem', { level: 'critical' }, { sinceMs: 1 }],
    [
      'an unreachable cluster before a degraded one',
      { level: 'unknown', outage: 'unreachable' },
      { sinceMs: 1 },
    ],
    ['the newer of two equal problems first', { sinceMs: 1 }, {}],
  ])('puts %s', (_, first, second) => {
    const [a, b] = [[problem('first', first)], [problem('second', second)]];
    expect(keysOf(a, b)).toEqual(['first', 'second']);
    expect(keysOf(b, a)).toEqual(['first', 'second']);
  });

  it('puts a new fault before an acknowledged one of the same cluster', () => {
    expect(keysOf([problem('old', { handling: 'acknowledged' }), problem('new', { instances: 1 })])).toEqual([
      'new',
      'old',
    ]);
  });

  it.each<[string, Facts, Facts]>([
    ['its cause', {}, { cause: 'old' }],
    ['a loss of quorum', { outage: 'quorum' }, {}],
  ])('never puts a new fault before %s', (_, old, fresh) => {
    const own = [problem('new', fresh), problem('old', { ...old, handling: 'acknowledged' })];
    expect(keysOf([problem('other', { instances: 1 })], own)).toEqual(['old', 'new', 'other']);
  });

  it('has no leading problem once all are acknowledged', () => {
    const known = problem('known', { handling: 'acknowledged' });
    expect(leadingConcern(orderOf([known]))).toBeUndefined();
    expect(leadingConcern(orderOf([known], [problem('new')]))?.problem.key).toBe('new');
  });

  it('leaves healthy clusters in the order of the configuration', () => {
    const clusters: Pick<ClusterSummary, 'name' | 'level' | 'problems'>[] = [
      { name: 'z', level: 'ok' },
      { name: 'a', level: 'ok' },
      { name: 'silent', level: 'unknown' },
      { name: 'broken', level: 'degraded', problems: [problem('node-1')] },
    ];
    expect(clustersByAttention(clusters).map(({ name }) => name)).toEqual(['broken', 'silent', 'z', 'a']);
  });
});
