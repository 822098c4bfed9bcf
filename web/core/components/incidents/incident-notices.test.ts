import { expect, it } from 'vitest';
import type { Incident, Problem } from '~wire/incident.ts';
import { changedIncidents, describeIncident } from './incident-notices.ts';

const problem = (name: string, endedAtMs: number | null = null): Problem => ({
  key: name,
  subject: { kind: 'member', name, member: name },
  cause: 'member-down',
  severity: 'degraded',
  text: `${name} is offline`,
  startedAtMs: 1000,
  witnessed: true,
  endedAtMs,
});

const incident = (id: string, fields: Partial<Incident> = {}): Incident => ({
  id,
  cluster: 'prod',
  title: 'Quorum is lost',
  severity: 'critical',
  currentSeverity: 'degraded',
  startedAtMs: 1000,
  endedAtMs: null,
  acknowledgment: null,
  problems: [problem('lxd-2'), problem('lxd-3', 2000)],
  history: [{ atMs: 1000, kind: 'opened', text: '' }],
  ...fields,
});

const describe = (fields: Partial<Incident>) => describeIncident(incident('a', fields), 'prod', 'utc', 5000);

it('reports each start, change and end once', () => {
  const unchanged = [incident('continues'), incident('was resolved', { endedAtMs: 2000 })];
  const before = [...unchanged, incident('changes'), incident('ends')];
  const changed = [
    incident('opens'),
    incident('changes', { history: [{ atMs: 2500, kind: 'updated', text: '' }] }),
    incident('ends', { endedAtMs: 3000 }),
    incident('came and went', { endedAtMs: 3000 }),
  ];
  const now = [...changed, ...unchanged, incident('ended long ago', { endedAtMs: 1500 })];
  expect(changedIncidents(before, now)).toEqual(changed);
  expect(changedIncidents(now, now)).toEqual([]);
});

it('states only the open problems after a partial recovery', () => {
  expect(describe({})).toEqual({
    title: 'prod: Degraded',
    body: 'lxd-2 is offline, starting at 00:00:01 UTC.',
  });
});

it('counts the problems that do not fit', () => {
  const problems = Array.from({ length: 200 }, (_, index) => problem(`lxd-${index}`));
  expect(describe({ problems }).body).toMatch(/lxd-2 is offline, .* 197 more problems are open\.$/);
});

it('says "Resolved" when the incident has ended', () => {
  expect(describe({ endedAtMs: 47_000, currentSeverity: null }).title).toBe('prod: Resolved after 46 s');
});
