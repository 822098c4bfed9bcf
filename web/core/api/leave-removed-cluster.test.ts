// @vitest-environment happy-dom

import { QueryClient, QueryObserver } from '@tanstack/react-query';
import { expect, it, onTestFinished, vi } from 'vitest';
import { NOW_MS, snapshotOf } from '~domain/testing/snapshots.ts';
import { summaryOf } from '~domain/verdict/cluster-summary.ts';
import type { ClustersResponse } from '~wire/api.ts';
import { leaveRemovedCluster } from './leave-removed-cluster.ts';
import { clusterQuery, clustersQuery } from './queries.ts';

const listOf = (nowMs: number, ...keys: string[]): ClustersResponse => ({
  nowMs,
  clusters: keys.map((key) => ({ ...summaryOf(snapshotOf({}), NOW_MS), key })),
});

/** Returns the list of a home page that shows `prod` and `lab`, after its stream has failed. */
async function listAfterFailure(current: ClustersResponse): Promise<ClustersResponse | undefined> {
  const client = new QueryClient();
  client.setQueryData(clustersQuery().queryKey, listOf(NOW_MS, 'prod', 'lab'));
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json(current)));
  const observer = new QueryObserver(client, {
    ...clusterQuery('lab'),
    queryFn: () => new Promise<never>(() => {}),
  });
  onTestFinished(observer.subscribe(() => {}));
  onTestFinished(() => void vi.unstubAllGlobals());
  await leaveRemovedCluster(client, 0);
  return client.getQueryData(clustersQuery().queryKey);
}

it('drops a removed cluster from the home page at once', async () => {
  const list = await listAfterFailure(listOf(NOW_MS + 1, 'prod'));
  expect(list?.clusters.map(({ key }) => key)).toEqual(['prod']);
});

it('lets the list grow stale if the stream failed for another reason', async () => {
  const list = await listAfterFailure(listOf(NOW_MS + 1, 'prod', 'lab'));
  expect(list?.nowMs).toBe(NOW_MS);
});
