import { QueryClient } from '@tanstack/react-query';
import { expect, it } from 'vitest';
import { MINUTE, NOW_MS, snapshotOf } from '~domain/testing/snapshots.ts';
import { incidentOf } from '../../../testing/incidents.ts';
import { renderHtml } from '../../../testing/render-component.tsx';
import { recentIncidentsQuery } from '../../api/overview.ts';
import { RecentIncidents } from './RecentIncidents.tsx';

it('omits an incident that was still open at the viewed time', () => {
  const client = new QueryClient();
  const items = [
    incidentOf('open', NOW_MS - MINUTE, NOW_MS + 1),
    incidentOf('ended', NOW_MS - 2 * MINUTE, NOW_MS),
  ];
  client.setQueryData(recentIncidentsQuery('prod', NOW_MS, undefined).queryKey, { items, next: null });
  const url = `/clusters/prod?at=${new Date(NOW_MS).toISOString()}`;
  const html = renderHtml(<RecentIncidents snapshot={snapshotOf()} nowMs={NOW_MS} />, { client, url });
  expect(html).toContain('/incidents/ended');
  expect(html).not.toContain('/incidents/open');
});
