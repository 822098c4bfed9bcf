import { expect, it } from 'vitest';
import { describeAction } from './action.ts';

const left = { moved: 5, stopped: 2, started: 0 };

it.each([
  ['evacuate', 'running', null, 'ana is evacuating node-3'],
  ['evacuate', 'done', null, 'ana evacuated node-3'],
  ['evacuate', 'done', left, 'ana evacuated node-3: 5 instances moved, 2 stopped'],
  [
    'restore',
    'done',
    { moved: 1, stopped: 0, started: 2 },
    'ana restored node-3: 1 instance moved back, 2 started',
  ],
  ['evacuate', 'done', { moved: 0, stopped: 0, started: 0 }, 'ana evacuated node-3'],
  [
    'evacuate',
    'failed',
    left,
    'ana tried to evacuate node-3, which failed after 5 instances moved, 2 stopped',
  ],
  ['evacuate', 'unknown', null, 'ana tried to evacuate node-3, but the result is unknown'],
] as const)('describes %s (%s, instances %j) as: %s', (verb, state, instances, sentence) => {
  expect(describeAction({ verb, what: 'node-3', by: 'ana', state, instances })).toBe(sentence);
});
