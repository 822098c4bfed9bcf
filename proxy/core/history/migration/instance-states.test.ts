import { expect, it } from 'vitest';
import { unwrap } from '../read/store-reads.ts';
import { fact } from '../testing/batches.ts';
import { converted } from '../testing/converted.ts';
import { instanceStates } from './instance-states.ts';

it('gives an instance with an open problem a state, and ends the pending stops', async () => {
  const since = { atMs: 10, witnessed: true };
  const problem = { project: 'shop', name: 'db', member: 'a', kind: 'stopped', since, watched: true };
  const facts = [fact('shop/db', 20, problem, 'instance-problem'), fact('shop/web', 30, {}, 'pending-stop')];
  const store = await converted(instanceStates, 1000, { facts });
  expect(await unwrap(store.at('prod', ['instance-state', 'pending-stop'], 1000))).toMatchObject([
    { name: 'shop/db', value: { member: 'a', state: { is: 'down', diagnosis: { kind: 'stopped', since } } } },
  ]);
});

it('keeps an instance that an open outage hides', async () => {
  const outage = { member: 'a', since: { atMs: 10, witnessed: false } };
  const times = { noticedAtMs: 10, lastRunningAtMs: 5 };
  const stop = { project: 'shop', name: 'web', member: 'a', cause: 'unobserved', ...times, outage };
  const store = await converted(instanceStates, 1000, {
    facts: [fact('shop/web', 10, stop, 'pending-stop')],
  });
  expect(await unwrap(store.at('prod', ['instance-state', 'pending-stop'], 1000))).toMatchObject([
    { kind: 'instance-state', value: { ...times, by: { kind: 'outage', ...outage }, state: { is: 'due' } } },
  ]);
});
