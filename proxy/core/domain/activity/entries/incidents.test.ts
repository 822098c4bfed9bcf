import { expect, it } from 'vitest';
import type { Incident, Problem } from '#core/wire/incident.ts';
import { withIncidents } from './incidents.ts';

const host = (name: string): Problem => ({
  key: `member-down/${name}`,
  subject: { kind: 'member', name, member: name },
  cause: 'member-down',
  severity: 'degraded',
  text: `${name} is offline`,
  pastText: `${name} was offline`,
  startedAtMs: 100,
  witnessed: true,
  endedAtMs: 400,
});

const crash: Problem = {
  ...host('h9'),
  key: 'instance/db',
  subject: { kind: 'instance', name: 'db', member: 'h9' },
  cause: 'instance-stopped',
  text: 'Instance db is stopped',
  startedAtMs: 200,
  endedAtMs: null,
};

function entryIn(fromMs: number, toMs: number, ...problems: Problem[]) {
  const incident: Incident = {
    id: 'a',
    cluster: 'prod',
    title: 'db stopped unexpectedly',
    severity: 'degraded',
    currentSeverity: 'degraded',
    startedAtMs: 100,
    endedAtMs: null,
    acknowledgment: null,
    problems,
    history: [],
  };
  return withIncidents([], [incident], { fromMs, toMs })[0];
}

it('dates an open incident by what is still wrong, and names or counts what is over', () => {
  expect(entryIn(0, 500, host('h1'), host('h2'), host('h3'), crash)).toMatchObject({
    atMs: 200,
    phrase: { predicate: 'db stopped unexpectedly' },
    note: 'not resolved. Already over: h1 was offline · h2 was offline · 1 more problem',
    isPartlyOver: true,
  });
});

it('names no problem that began after the range', () => {
  expect(entryIn(0, 150, host('h1'), crash)).toMatchObject({
    atMs: 100,
    phrase: { predicate: 'h1 is offline' },
    note: 'not resolved',
  });
});

it('dates the problem that it names, if an earlier one is also open at the end of the range', () => {
  const later = { ...host('h1'), startedAtMs: 250 };
  expect(entryIn(0, 300, crash, later)).toMatchObject({ atMs: 250, phrase: { predicate: 'h1 is offline' } });
});

it('does not list the consequence of an outage as one that is over', () => {
  const election = { ...host('h2'), key: 'database', causedBy: 'member-down/h1' };
  expect(entryIn(0, 500, { ...host('h1'), endedAtMs: null }, election)?.note).toBe('not resolved');
});

it('omits what was over before the range', () => {
  expect(entryIn(450, 500, host('h1'), crash)?.note).toBe('not resolved');
});
