import { QueryClient } from '@tanstack/react-query';
import { expect, it } from 'vitest';
import { NOW_MS } from '~domain/testing/snapshots.ts';
import { incidentOf } from '#web/testing/incidents.ts';
import { renderLinks } from '#web/testing/render-component.tsx';
import { rangeIncidentsQuery } from '../api/incidents.ts';
import { OutageTable } from './OutageTable.tsx';

it.each([
  [10, 20, ['/incidents/first']],
  [30, 40, []],
  [50, 60, ['/incidents/second']],
])('links an outage from %i to %i only to an incident that overlaps it', (fromMs, toMs, links) => {
  const client = new QueryClient();
  const items = [incidentOf('second', 50, null), incidentOf('first', 10, 20)];
  client.setQueryData(rangeIncidentsQuery('prod', 0, null).queryKey, { items, next: null });
  const row = { fromMs, toMs, witnessed: true, isPlanned: false, length: '', texts: [] };
  const table = <OutageTable cluster="prod" heads={[]} rows={[row]} nowMs={NOW_MS} />;
  expect(renderLinks(table, { client })).toEqual(links);
});
