import { expect, it } from 'vitest';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { readProblems } from '../read/problem-reader.ts';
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

it('finds the problem of the cluster for an alert without members', async () => {
  const blind = problemInterval('unreachable', { kind: 'cluster', name: null, member: null }, 1, null);
  const store = await converted(openProblems, 10, {
    facts: [...facts, fact(blind.key, 1, blind, 'problem')],
    records: [alert({ members: [] })],
  });
  expect((await unwrap(store.records({ kinds: ['alert'] }))).items).toMatchObject([
    { body: { problems: [blind.key] } },
  ]);
});

it.each([
  [{ path: '/data' }, 'instance-disk-full/shop/db:/data'],
  [{}, 'instance-disk-full/shop/db'],
])('continues a full disk with the parameters %j, and its incident, as %s', async (params, key) => {
  const subject = { kind: 'instance', project: 'shop', name: 'db', member: 'a' } as const;
  const problem = problemInterval('instance-disk-full', subject, 1, null, { params });
  const store = await converted(openProblems, 10, {
    facts: [fact(problem.key, 1, problem, 'problem')],
    records: [{ ...state, body: { state: { problems: [{ key: problem.key }] } } }],
  });
  const problems = await readProblems(store, { cluster: 'prod', fromMs: 0, toMs: 10, recordedByMs: 10 }, []);
  expect(problems).toEqual([{ ...problem, key, params: expect.objectContaining(params) }]);
  expect((await unwrap(store.records({ kinds: ['incident-state'] }))).items).toMatchObject([
    { body: { state: { problems: [{ key }] } } },
  ]);
});
