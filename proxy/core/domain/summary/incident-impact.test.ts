import { expect, it } from 'vitest';
import { distinctInstances } from './incident-impact.ts';

it('keeps the worst outcome of an instance, in any order', () => {
  const db = { project: 'default', name: 'db', member: 'a', effect: 'unknown' } as const;
  const both = [
    { ...db, outcome: 'keptRunning' },
    { ...db, outcome: 'restarted' },
  ] as const;
  for (const order of [both, both.toReversed()]) expect(distinctInstances(order)).toEqual([both[1]]);
});
