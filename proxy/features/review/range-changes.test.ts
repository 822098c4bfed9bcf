import { expect, it } from 'vitest';
import { entriesOf, sent } from '#core/domain/testing/activity.ts';
import { chooseRangeChanges } from './range-changes.ts';

it('has a line for each evacuation, and for each edit with other values', () => {
  const edits = Object.entries({ web: '1', db: '99' }).map(([name, after]) =>
    sent(5, 'instance-updated', name, 'ana', {
      edit: { differences: [{ key: 'limits.cpu', kind: 'added', after }] },
    }),
  );
  const evacuations = [0, 60].map((at) =>
    sent(at, 'cluster-member-evacuated', '/cluster/members/node-1', 'ben'),
  );
  expect(
    chooseRangeChanges(entriesOf([...edits, ...evacuations])).lines.map(({ line }) => line.text),
  ).toEqual([
    'ana changed web: limits.cpu unset → 1',
    'ana changed db: limits.cpu unset → 99',
    'ben evacuated node-1',
    'ben evacuated node-1',
  ]);
});
