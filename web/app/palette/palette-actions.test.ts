import { expect, it } from 'vitest';
import { NOW_MS, instance, snapshotOf, threeHealthy } from '~domain/testing/snapshots.ts';
import { assess } from '~domain/verdict/assess.ts';
import { type PaletteAction, clusterPaletteActions, actionsForQuery } from './palette-actions.ts';

const snapshot = snapshotOf({
  members: threeHealthy(),
  groups: [{ name: 'gpu', description: '', members: ['node-1'] }],
});
const offerContext = { snapshot, verdict: assess(snapshot, NOW_MS), nowMs: NOW_MS };
const labels = (actions: readonly PaletteAction[]): string[] =>
  actions.map(({ offer, context }) => `${offer.label} ${offer.name} ${context}`.trim());

it('lists all actions of the current member, and main member and group actions', () => {
  const actions = clusterPaletteActions(offerContext, 'node-2');
  expect(labels(actions)).toEqual([
    'Evacuate node-1',
    'Evacuate node-2',
    'Edit node-2',
    'Rename node-2',
    'Remove node-2',
    'Evacuate node-3',
    'Add a member',
    'Create a group',
    'Edit gpu group',
    'Remove gpu group',
  ]);
  expect(labels(actions.filter(({ suggested }) => suggested))).toHaveLength(4);
});

it('lists the actions of matching members and instances, exact names first', () => {
  const instances = [instance('db-10', 'node-1'), instance('db-1', 'node-2'), instance('web', 'node-2')];
  const typed = (text: string): string[] => labels(actionsForQuery(text, instances, offerContext, null));
  expect(typed('')).toEqual([]);
  expect(typed('remove node-3')).toEqual(['Edit node-3', 'Rename node-3', 'Remove node-3']);
  const found = typed('Stop DB-1');
  expect(found[0]).toBe('Stop db-1 node-2');
  expect(found).toContain('Stop db-10 node-1');
  expect(found.join()).not.toContain('web');
});
