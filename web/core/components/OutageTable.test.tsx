import { QueryClient } from '@tanstack/react-query';
import { expect, it } from 'vitest';
import { NOW_MS } from '~domain/testing/snapshots.ts';
import type { Problem, ProblemSubject } from '~wire/incident.ts';
import { incidentOf } from '#web/testing/incidents.ts';
import { renderLinks } from '#web/testing/render-component.tsx';
import { incidentQuery, rangeIncidentsQuery } from '../api/incidents.ts';
import { isAboutInstance, isAboutMember } from './outage-problems.ts';
import { type OutageRow, OutageTable } from './OutageTable.tsx';

function incidentAbout(subject: ProblemSubject, startedAtMs: number, endedAtMs: number | null) {
  const id = subject.name ?? '';
  const span = { startedAtMs, endedAtMs, witnessed: true };
  const problem: Problem = { key: id, subject, cause: '', severity: 'degraded', text: '', ...span };
  return { ...incidentOf(id, startedAtMs, endedAtMs), problems: [problem], deliveries: [] };
}

function linksOf(fromMs: number, toMs: number, isAbout: OutageRow['isAbout']): string[] {
  const client = new QueryClient();
  const items = [
    incidentAbout({ kind: 'member', name: 'node-1', member: 'node-1' }, 50, null),
    incidentAbout({ kind: 'instance', project: 'default', name: 'mqtt', member: 'node-1' }, 10, 20),
  ];
  client.setQueryData(rangeIncidentsQuery('prod', 0, null).queryKey, { items, next: null });
  for (const item of items) client.setQueryData(incidentQuery(item.id).queryKey, item);
  const row = { fromMs, toMs, witnessed: true, isPlanned: false, length: '', texts: [], isAbout };
  return renderLinks(<OutageTable cluster="prod" heads={[]} rows={[row]} nowMs={NOW_MS} />, { client });
}

it.each([
  [10, 20, ['/incidents/mqtt']],
  [30, 40, []],
  [50, 60, ['/incidents/node-1']],
])('links an outage from %i to %i only to an incident that overlaps it', (fromMs, toMs, links) => {
  expect(linksOf(fromMs, toMs, () => true)).toEqual(links);
});

it.each([
  ['default', 'mqtt', undefined, ['/incidents/mqtt']],
  ['shop', 'mqtt', undefined, []],
  ['default', 'wiki', undefined, []],
  ['default', 'wiki', 'node-1', ['/incidents/node-1']],
  ['default', 'wiki', 'node-2', []],
])('links an outage of %s/%s, caused by %s, only to its own incident', (project, name, member, links) => {
  const cause = member === undefined ? undefined : ({ kind: 'host', member, rebooted: true } as const);
  expect(linksOf(10, 60, (problem) => isAboutInstance(problem, { project, name }, cause))).toEqual(links);
});

it.each([
  ['node-1', 60, ['/incidents/node-1']],
  ['node-1', 20, []],
  ['node-2', 60, []],
])(
  'links an outage of %s until %i to no incident of an instance or another member',
  (member, toMs, links) => {
    expect(linksOf(10, toMs, (problem) => isAboutMember(problem, member))).toEqual(links);
  },
);
