import { QueryClient, type QueryKey } from '@tanstack/react-query';
import { renderToStaticMarkup } from 'react-dom/server';
import { Route, Routes } from 'react-router';
import { expect, it } from 'vitest';
import { responseOf } from '~domain/testing/assessed.ts';
import { NOW_MS, instance, online, snapshotOf } from '~domain/testing/snapshots.ts';
import type { PartState } from '~wire/snapshot.ts';
import { instancesQuery } from '#web/core/api/member-queries.ts';
import { clusterQuery } from '#web/core/api/queries.ts';
import { InstanceNames } from '#web/core/components/instances/InstanceNames.tsx';
import { withContexts } from '#web/testing/render-component.tsx';
import { MemberContext } from '../member-context.tsx';
import { InstancesPanel } from './InstancesPanel.tsx';

const part: PartState = { status: 'ok', failure: null, observedAtMs: NOW_MS, failingSinceMs: null };
const member = online('node-1');
const snapshot = snapshotOf({ members: [member] });
const instances = [
  instance('a-stopped', 'node-1', { status: 'Stopped' }),
  instance('b-small', 'node-1', { limits: { memory: '1GiB' } }),
  instance('c-large', 'node-1', { limits: { memory: '8GiB' } }),
  instance('d-failed', 'node-1', { status: 'Error' }),
];

it.each([
  ['InstancesPanel', <InstancesPanel key="panel" />],
  [
    'InstanceNames',
    <InstanceNames key="names" {...{ member, instances, part, snapshot }} nowMs={NOW_MS} max={6} />,
  ],
])('%s orders the instances by importance when all of them fit', (_name, list) => {
  const cluster = snapshot.cluster.key;
  const view = { ...responseOf(snapshot), moment: null };
  const queries = new QueryClient();
  const key: QueryKey = clusterQuery(cluster, 'live').queryKey;
  queries.setQueryData(key, view);
  queries.setQueryData(instancesQuery(cluster, 'node-1').queryKey, { part, value: instances });
  const { verdict, briefing } = view;
  const board = {
    view,
    verdict,
    briefing,
    stale: false,
    look: verdict.level,
    nowMs: NOW_MS,
    proxyLost: false,
  };
  const html = renderToStaticMarkup(
    withContexts(
      <MemberContext value={{ ...board, cluster, member, at: 'live' }}>
        <Routes>
          <Route path=":cluster" element={list} />
        </Routes>
      </MemberContext>,
      { client: queries, url: `/${cluster}` },
    ),
  );
  const names = [...html.matchAll(/href="[^"]*\/instances\/default\/([^"]+)"/g)].map(([, name]) => name);
  expect(names).toEqual(['d-failed', 'c-large', 'b-small', 'a-stopped']);
});
