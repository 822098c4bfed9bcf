import { QueryClient } from '@tanstack/react-query';
import { afterEach, expect, it, vi } from 'vitest';
import { announcedIncidentsQuery } from './incidents.ts';

const RESOLVED = { id: 'old', cluster: 'prod', startedAtMs: 1, endedAtMs: 2 };
const OPEN = { id: 'new', cluster: 'prod', startedAtMs: 3, endedAtMs: null };

afterEach(() => void vi.unstubAllGlobals());

function poll(client: QueryClient, store: 'up' | 'down') {
  vi.stubGlobal('fetch', async (path: string) => {
    if (path.endsWith('/alerts'))
      return Response.json({ alerts: [{ cluster: 'prod', beganAtMs: 1, endedAtMs: null }] });
    if (path.endsWith('/new')) return Response.json(OPEN);
    if (path.endsWith('state=open')) return Response.json({ items: [OPEN] });
    return store === 'up' ? Response.json({ items: [RESOLVED] }) : Response.json({}, { status: 503 });
  });
  return client.fetchQuery({ ...announcedIncidentsQuery(), gcTime: Infinity });
}

it('announces a new incident while the store is down', async () => {
  const client = new QueryClient();
  await poll(client, 'up');
  expect(await poll(client, 'down')).toEqual([OPEN, RESOLVED]);
});

it('does not take a history that it has never read as empty', async () => {
  await expect(poll(new QueryClient(), 'down')).rejects.toMatchObject({ name: 'ProxyFailure' });
});
