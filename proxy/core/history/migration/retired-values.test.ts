import { expect, it } from 'vitest';
import { unwrap } from '../read/store-reads.ts';
import type { Json } from '../store.ts';
import { fact } from '../testing/batches.ts';
import { converted } from '../testing/converted.ts';
import { retiredValues } from './retired-values.ts';

async function convertedState(state: Json): Promise<unknown> {
  const facts = [fact('default/db', 1, { state }, 'instance-state')];
  const store = await converted(retiredValues, 10, { facts });
  const [stored] = await unwrap(store.at('prod', ['instance-state'], 10));
  return stored?.value;
}

it.each([
  ['stopped', { kind: 'unrecorded' }],
  ['removed', { kind: 'removed' }],
  ['dismissed', { kind: 'dismissed', by: null, atMs: 5 }],
  ['unmonitored', { kind: 'unwatched' }],
])('gives an idle instance with the outcome %s a reason', async (outcome, reason) => {
  expect(await convertedState({ is: 'idle', atMs: 5, outcome })).toEqual({
    state: { is: 'idle', atMs: 5, reason },
  });
});

it.each([
  ['has a reason', { is: 'idle', atMs: 5, outcome: 'stopped', reason: { kind: 'ephemeral' } }],
  ['is damaged', { is: 'idle', atMs: 5, outcome: 'lost' }],
])('keeps a state that %s', async (_case, state) => {
  expect(await convertedState(state)).toEqual({ state });
});

it('replaces only the change progressed in the problems of an incident', async () => {
  const bodyWith = (change: string) => ({
    state: { problems: [{ change, cause: 'progressed' }, { change: 'flapping' }], ended: [{ change }] },
  });
  const records = [
    { kind: 'incident-state', id: 'prod', atMs: 1, untilMs: null, body: bodyWith('progressed') },
  ];
  const store = await converted(retiredValues, 10, { records });
  const { items } = await unwrap(store.records({ kinds: ['incident-state'] }));
  expect(items.map(({ body }) => body)).toEqual([bodyWith('escalated')]);
});
