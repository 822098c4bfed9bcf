import { expect, it } from 'vitest';
import type { FailureOutcome, FailureScenario } from '~features/resilience/wire/resilience.ts';
import { shapeOfScenario } from './severity.ts';

const harmless: FailureOutcome = {
  healing: true,
  restarts: 2,
  staysDown: [],
  unknown: 0,
  examples: { restarts: [], staysDown: [] },
  overloads: [],
  summary: '',
};
const harmful: FailureOutcome = {
  ...harmless,
  healing: false,
  staysDown: [{ cause: 'healing-off', count: 2 }],
};

const shapeOf = (state: FailureScenario['quorum']['state'], outcomes: FailureOutcome[]) =>
  shapeOfScenario({
    kind: 'member',
    name: 'node-1',
    members: ['node-1'],
    quorum: { state, voters: 3, remaining: 2, needed: 2 },
    outcomes,
    summary: '',
  });

it('marks a failure as harmless only if every outcome is known', () => {
  expect(shapeOf('holds', [harmless])).toBe('online');
  expect(shapeOf('holds', [])).toBe('unknown');
  expect(shapeOf('holds', [{ ...harmless, unknown: 1 }])).toBe('unknown');
  expect(shapeOf('unknown', [harmless])).toBe('unknown');
});

it('uses the worse outcome, and ranks a lost quorum above both', () => {
  expect(shapeOf('holds', [harmless, harmful])).toBe('attention');
  expect(shapeOf('lost', [harmless, harmful])).toBe('offline');
});

it('ranks a crash of the leader by its effect on quorum', () => {
  expect(shapeOf('holds', [{ ...harmless, leaderCrash: { losesQuorum: false } }])).toBe('attention');
  expect(shapeOf('holds', [{ ...harmless, leaderCrash: { losesQuorum: true } }, harmful])).toBe('offline');
});
