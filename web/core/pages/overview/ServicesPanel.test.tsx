import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { renderToStaticMarkup } from 'react-dom/server';
import { MemoryRouter } from 'react-router';
import { expect, test } from 'vitest';
import { NOW_MS, online, snapshotOf } from '~domain/testing/snapshots.ts';
import type { PlacementGroup, Services } from '~wire/services.ts';
import { servicesQuery } from '#web/core/api/services.ts';
import { ServicesPanel } from './ServicesPanel.tsx';

/** Renders the panel for a cluster with the given control plane members and placement groups. */
function shown(
  controlPlane: readonly string[],
  groups: readonly PlacementGroup[] = [],
  differs: Partial<Services> = {},
): string {
  const members = ['node-1', 'node-2', 'node-3'].map((name) =>
    online(name, controlPlane.includes(name) ? ['control-plane'] : []),
  );
  const snapshot = snapshotOf({ members });
  const none = { state: 'ok' as const, value: [] };
  const services: Services = {
    nowMs: NOW_MS,
    links: none,
    replicators: none,
    rebalancing: none,
    placementGroups: { state: 'ok', value: [...groups] },
    ...differs,
  };
  const client = new QueryClient();
  client.setQueryData(servicesQuery(snapshot.cluster.key).queryKey, services);
  return renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <MemoryRouter>
        <ServicesPanel snapshot={snapshot} nowMs={NOW_MS} />
      </MemoryRouter>
    </QueryClientProvider>,
  ).replaceAll(/<[^>]+>/g, '');
}

test('renders nothing if there are no services', () => {
  expect(shown([])).toBe('');
});

test('shows the control plane as active only with three members', () => {
  expect(shown(['node-1', 'node-2', 'node-3'])).toContain(
    'Control plane: only node-1, node-2, node-3 hold the cluster database.',
  );
  expect(shown(['node-2'])).toContain(
    'Control plane is off: it requires 3 members with this role, and node-2 has it.',
  );
});

test('names unsatisfied placement groups and counts satisfied ones', () => {
  const group = { project: 'default', policy: 'spread', rigor: 'strict', instances: 2, broken: null };
  const broken = { ...group, name: 'apart', broken: 's1, s2 are all on node-1.' };
  const text = shown([], [broken, { ...group, name: 'other' }]);
  expect(text).toContain('Placement group apart (spread) is not satisfied: s1, s2 are all on node-1.');
  expect(text).toContain('1 placement group is satisfied.');
});

test('mentions missing permissions only if the panel has other content', () => {
  const links = { state: 'refused' as const, value: [] };
  expect(shown([], [], { links })).toBe('');
  expect(shown(['node-1', 'node-2', 'node-3'], [], { links })).toContain(
    'certificate lacks some permissions',
  );
});

test.each([
  ['public', 'Unauthenticated', 'reachable'],
  ['public', 'Unreachable', '192.0.2.1:8443 is unreachable'],
  ['bidirectional', 'Active', 'reachable'],
  ['bidirectional', 'Unauthenticated', '192.0.2.1:8443 is unauthenticated'],
  ['unidirectional', 'Unauthenticated', '192.0.2.1:8443 is unauthenticated'],
])('describes a %s link with the status %s as "%s"', (type, status, words) => {
  const link = { name: 'site-b', description: '', type, members: [{ address: '192.0.2.1:8443', status }] };
  expect(shown([], [], { links: { state: 'ok', value: [link] } })).toContain(`Link to site-b: ${words}.`);
});
