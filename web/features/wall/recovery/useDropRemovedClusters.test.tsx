// @vitest-environment happy-dom

import { QueryClient } from '@tanstack/react-query';
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { ClustersResponse } from '~wire/api.ts';
import { clustersQuery } from '#web/core/api/queries.ts';
import { withContexts } from '#web/testing/render-component.tsx';
import { summaryOf } from '../testing/summaries.ts';
import { useDropRemovedClusters } from './useDropRemovedClusters.ts';

const listOf = (nowMs: number, ...keys: string[]): ClustersResponse => ({
  nowMs,
  clusters: keys.map((key) => summaryOf(key, 'ok')),
});

function Wall(): null {
  useDropRemovedClusters();
  return null;
}

/** Returns the list of a wall that shows `prod` and `lab`, after its stream has failed. */
async function listAfterFailure(current: ClustersResponse): Promise<ClustersResponse | undefined> {
  const response = Response.json(current);
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  vi.stubGlobal('fetch', () => Promise.resolve(response));
  const client = new QueryClient();
  client.setQueryData(clustersQuery().queryKey, listOf(1, 'prod', 'lab'));
  const root = createRoot(document.createElement('div'));
  onTestFinished(() => void vi.unstubAllGlobals());
  await act(async () => root.render(withContexts(<Wall />, { client, connection: 'lost' })));
  await vi.waitFor(() => expect(response.body?.locked).toBe(true));
  await act(async () => root.unmount());
  return client.getQueryData(clustersQuery().queryKey);
}

it('drops a removed cluster, although the wall has no request of its own for it', async () => {
  expect(await listAfterFailure(listOf(2, 'prod'))).toEqual(listOf(2, 'prod'));
});

it('lets the list grow stale if the stream failed for another reason', async () => {
  expect(await listAfterFailure(listOf(2, 'prod', 'lab'))).toEqual(listOf(1, 'prod', 'lab'));
});
