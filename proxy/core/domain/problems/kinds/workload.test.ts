import { expect, it } from 'vitest';
import { problemOf } from '#core/domain/testing/problem-records.ts';
import { clauseOf, predicateOf } from '../describe.ts';

it.each([
  [{ pending: ['db'], pendingCount: 1 }, 'are still down (db)'],
  [{ restarted: ['db'], restartedCount: 1 }, 'are down'],
  [{ keptRunning: ['db'], keptRunningCount: 1 }, 'are unreachable'],
])('lists only pending instances in the present tense: %j', (params, ending) => {
  const problem = { ...problemOf('workload-down', 'member', 'node-2'), params };
  expect(clauseOf([problem], predicateOf(problem, 'present'))).toBe(`The instances on node-2 ${ending}`);
});
