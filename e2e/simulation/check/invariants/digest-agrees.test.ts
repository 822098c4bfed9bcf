import { expect, test } from 'vitest';
import { scenarioOf } from '#e2e/simulation/generate.ts';
import { impactMatches } from './digest-agrees.ts';

/** The command fails for app-1, which is then down for 34 s. */
function violationsOf(title: string, command: 'restore' | 'restart'): string[] {
  const step = { kind: 'command', command, fails: true, instance: 'app-1', atS: 0, forS: 34 } as const;
  const downtime = { minMs: 34_000, maxMs: 34_000 };
  const tags: string[] = [];
  impactMatches(
    { setup: scenarioOf(1).setup, frames: [], log: { steps: [{ step, fromMs: 0, toMs: 34_000 }] } },
    title,
    {
      fromMs: 0,
      trails: { members: {} },
      instances: [{ project: 'default', name: 'app-1', member: 'node-1', effect: 'problem', downtime }],
    },
    (holds, tag) => {
      if (!holds) tags.push(tag);
    },
  );
  return tags;
}

const titleOf = (name: string, length: string): string =>
  `The snapshot restore of ${name} failed, and it was down for ${length}`;

test('accepts the true title of a failed snapshot restore', () => {
  expect(violationsOf(titleOf('app-1', '34 s'), 'restore')).toEqual([]);
});

test.each([
  ['instance', titleOf('app-2', '34 s'), 'restore', 'digest-instances'],
  ['length', titleOf('app-1', '2 min 34 s'), 'restore', 'digest-downtime'],
  ['operation', titleOf('app-1', '34 s'), 'restart', 'digest-operation'],
] as const)('rejects that title with the wrong %s', (_fault, title, command, tag) => {
  expect(violationsOf(title, command)).toContain(tag);
});
