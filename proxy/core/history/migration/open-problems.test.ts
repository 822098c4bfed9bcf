import { expect, it } from 'vitest';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { unwrap } from '../read/store-reads.ts';
import { fact } from '../testing/batches.ts';
import { converted } from '../testing/converted.ts';
import { openProblems } from './open-problems.ts';

const alert = (fields: object) => ({
  kind: 'alert',
  id: 'old',
  atMs: 1,
  untilMs: null,
  body: {
    id: 'old',
    cluster: 'prod',
    level: 'degraded',
    members: ['a'],
    text: '',
    beganAtMs: 1,
    endedAtMs: null,
    ...fields,
  },
});
const [outage, memory] = [
  problemInterval('offline', 'a', 1, null),
  problemInterval('memory-full', 'a', 1, null),
];
const facts = [outage, memory].map((each) => fact(each.key, 1, each, 'problem'));
const state = {
  kind: 'incident-state',
  id: 'prod',
  atMs: 1,
  untilMs: null,
  body: { state: { alerts: [{ id: 'old', keys: [memory.key] }] } },
};

it.each([
  ['its coarser keys', [alert({ keys: ['outage/member/a'] })], [outage.key]],
  ['its incident', [alert({}), state], [memory.key]],
  ['its members', [alert({})], [outage.key, memory.key]],
])('finds the problems of an open alert from %s', async (_, records, problems) => {
  const store = await converted(openProblems, 10, { facts, records });
  expect((await unwrap(store.records({ kinds: ['alert'] }))).items).toMatchObject([{ body: { problems } }]);
});

it.each([
  [{ path: '/data' }, 'superseded'],
  [{ path: '/data', id: 'volume' }, undefined],
  [{}, undefined],
])('ends a full disk with the parameters %j as %s', async (params, outcome) => {
  const subject = { kind: 'instance', project: 'shop', name: 'db', member: 'a' } as const;
  const problem = problemInterval('instance-disk-full', subject, 1, null, { params });
  const store = await converted(openProblems, 10, { facts: [fact(problem.key, 1, problem, 'problem')] });
  const [stored] = await unwrap(store.at('prod', ['problem'], 10));
  expect(Object(stored?.value).end?.outcome).toBe(outcome);
});
