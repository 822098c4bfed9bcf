import { expect, it } from 'vitest';
import { firstSnapshot } from '#core/cluster/state/snapshot.ts';
import { NOW_MS, STILL_FRESH_MS, TOO_OLD_MS, failed, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { makeApp } from '#testing/app.ts';
import { createTestClusters } from '#testing/clusters.ts';

const cold = firstSnapshot(
  { key: 'lab', name: 'lab', demo: false, rollCallIntervalMs: 2000, probeIntervalMs: 2000 },
  NOW_MS,
);

it('reports healthy regardless of cluster state', async () => {
  const app = await makeApp({ clusters: createTestClusters([cold]) });
  const answer = await app.inject('/healthz');
  expect([answer.statusCode, answer.json(), answer.headers['cache-control']]).toEqual([
    200,
    { status: 'ok' },
    'no-store',
  ]);
  await app.close();
});

it('is ready once every cluster was polled, and lists pending ones until then', async () => {
  const clusters = createTestClusters([snapshotOf(), cold]);
  const app = await makeApp({ clusters });
  const before = await app.inject('/readyz');
  expect([before.statusCode, before.json()]).toEqual([
    503,
    { status: 'unready', reasons: ['lab: the member list has not been read yet'] },
  ]);
  clusters.publish({ ...cold, parts: snapshotOf().parts });
  const after = await app.inject('/readyz');
  expect([after.statusCode, after.json(), after.headers['cache-control']]).toEqual([
    200,
    { status: 'ok' },
    'no-store',
  ]);
  await app.close();
});

it('is not ready while data is stale, and recovers when it is fresh', async () => {
  let nowMs = NOW_MS + STILL_FRESH_MS;
  const clusters = createTestClusters([snapshotOf()]);
  const app = await makeApp({ clusters, now: () => nowMs });
  expect((await app.inject('/readyz')).statusCode).toBe(200);
  nowMs = NOW_MS + TOO_OLD_MS;
  const stale = await app.inject('/readyz');
  expect([stale.statusCode, stale.json()]).toEqual([
    503,
    { status: 'unready', reasons: ['prod: the member list is 6 s old'] },
  ]);
  clusters.publish({
    ...snapshotOf(),
    parts: { ...snapshotOf().parts, members: { ...snapshotOf().parts.members, observedAtMs: nowMs } },
  });
  expect((await app.inject('/readyz')).statusCode).toBe(200);
  await app.close();
});

it('reports why the member list is stale', async () => {
  const clusters = createTestClusters([snapshotOf({ parts: { members: failed('pin-mismatch', 60_000) } })]);
  const app = await makeApp({ clusters });
  expect((await app.inject('/readyz')).json()).toEqual({
    status: 'unready',
    reasons: [expect.stringMatching(/^prod: the member list is 1 min old \(.*certificate.*\)$/)],
  });
  await app.close();
});
