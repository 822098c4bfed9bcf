import { QueryClient } from '@tanstack/react-query';
import { expect, it } from 'vitest';
import { snapshotOf } from '~domain/testing/snapshots.ts';
import { distinctMember } from '#web/testing/distinct-cluster.ts';
import { renderText } from '#web/testing/render-component.tsx';
import { useRunningNames } from './useRunningNames.ts';

function Names({ of }: { of: 'running' | 'lastRunning' }): string | undefined {
  const snapshot = snapshotOf({ members: [distinctMember(1)] });
  return useRunningNames([snapshot], true)[0]?.[of].get('node-1')?.join();
}

it('names only the instances that are running', () => {
  const client = new QueryClient();
  const statuses = { web: 'Running', db: 'Error', ci: 'Frozen', old: 'Stopped', mail: 'Unknown' };
  const value = Object.entries(statuses).map(([name, status]) => ({
    name,
    status,
    project: 'default',
    location: 'node-1',
  }));
  client.setQueryData(['cluster', 'prod', 'instances', null, 'states'], { value });
  expect(renderText(<Names of="running" />, { client })).toBe('web');
});

it('names the instances that were running when their member went down', () => {
  const client = new QueryClient();
  const value = Object.entries({ web: 'Running', old: 'Stopped' }).map(([name, status]) => ({
    name,
    status: 'Unknown',
    lastKnown: { status, atMs: 1 },
    project: 'default',
    location: 'node-1',
  }));
  client.setQueryData(['cluster', 'prod', 'instances', null, 'states'], { value });
  expect(renderText(<Names of="lastRunning" />, { client })).toBe('web');
  expect(renderText(<Names of="running" />, { client })).toBe('');
});
