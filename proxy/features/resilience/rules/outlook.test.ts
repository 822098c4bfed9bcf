import { expect, it } from 'vitest';
import type { FailureOutcome, FailureScenario } from '../wire/resilience.ts';
import { describeOutlook } from './outlook.ts';

const healed: FailureOutcome = {
  healing: true,
  restarts: 1,
  staysDown: [],
  unknown: 0,
  examples: { restarts: [], staysDown: [] },
  overloads: [],
  summary: '',
};
const down: FailureOutcome = {
  ...healed,
  restarts: 0,
  staysDown: [{ cause: 'healing-off', count: 1 }],
  examples: { restarts: [], staysDown: [{ project: 'shop', name: 'db' }] },
};
const many: FailureOutcome = {
  ...down,
  staysDown: [{ cause: 'healing-off', count: 33 }],
  byProject: {
    restarts: [],
    staysDown: [
      { project: 'shop', count: 30 },
      { project: 'analytics', count: 3 },
    ],
  },
};

it.each<[RegExp, FailureOutcome[], FailureScenario['quorum']['state']]>([
  [/fails, shop.db stays down.$/, [down], 'holds'],
  [/fails, 33 instances \(30 in shop and 3 in analytics\) stay down.$/, [many], 'holds'],
  [/healing is off, shop.db/, [healed, down], 'holds'],
  [/restarts elsewhere/, [healed], 'holds'],
  [/1 instance is unknown/, [{ ...healed, unknown: 1 }], 'holds'],
  [/database would stop/, [down], 'lost'],
  [/unknown.*could stop/, [], 'unknown'],
])('predicts %s', (expected, outcomes, state) => {
  const quorum = { state, voters: 3, remaining: 2, needed: 2 };
  expect(
    describeOutlook({ kind: 'member', name: 'a', members: ['a'], quorum, outcomes, summary: '' }),
  ).toMatch(expected);
});
