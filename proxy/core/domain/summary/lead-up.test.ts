import { describe, expect, test } from 'vitest';
import type { IncidentSummary, Problem, ProblemSubject } from '#core/wire/incident.ts';
import { DAY_MS, MINUTE_MS } from '../time.ts';
import { describeLead, leadUpBounds, subjectKey, subjectsOf } from './lead-up.ts';

const START_MS = 10 * DAY_MS;
const at = (minutes: number): number => START_MS + minutes * MINUTE_MS;

const CLUSTER: ProblemSubject = { kind: 'cluster', name: null, member: null };
const H1: ProblemSubject = { kind: 'member', name: 'h1', member: 'h1' };
const H2: ProblemSubject = { kind: 'member', name: 'h2', member: 'h2' };
const DB: ProblemSubject = { kind: 'instance', name: 'db', project: 'default', member: 'h1' };
const POOL: ProblemSubject = { kind: 'pool', name: 'local', member: 'h1' };

const problem = (cause: string, subject: ProblemSubject, fields: Partial<Problem> = {}): Problem => ({
  key: `${cause}/${subject.name}`,
  subject,
  cause,
  severity: 'degraded',
  text: '',
  startedAtMs: at(0),
  witnessed: true,
  endedAtMs: at(5),
  ...fields,
});
const down = (member: ProblemSubject): Problem => problem('member-down', member);
const stopped = (fields: Partial<Problem> = {}): Problem => problem('instance-stopped', DB, fields);
const BY_H1 = { causedBy: 'member-down/h1' };

test.each<[string, Problem[], ProblemSubject[]]>([
  [
    'a host failure with an instance that stays down',
    [down(H1), problem('workload-down', H1, BY_H1), stopped(BY_H1)],
    [H1],
  ],
  ['a host failure whose instance has no recorded cause', [down(H1), stopped()], [H1]],
  ['an open host failure', [{ ...down(H1), endedAtMs: null }, stopped({ startedAtMs: at(9) })], [H1]],
  ['a loss of quorum', [problem('quorum-lost', CLUSTER), down(H2), down(H1)], [H2, H1]],
  ['a surviving member that is cut off', [problem('cut-off', CLUSTER)], [CLUSTER]],
  [
    'a reboot that was found after being cut off',
    [
      problem('quorum-lost', CLUSTER),
      problem('rebooted', H1, BY_H1),
      stopped({ ...BY_H1, startedAtMs: at(-1) }),
      down(H2),
    ],
    [H1, H2],
  ],
  [
    'a power cut of all hosts',
    [
      problem('cluster-down', CLUSTER, { key: 'cluster/down' }),
      ...[H1, H2].map((member) => problem('rebooted', member, { causedBy: 'cluster/down' })),
      stopped({ causedBy: 'cluster/down' }),
    ],
    [H1, H2],
  ],
  ['an instance that stays down after a planned reboot', [stopped(BY_H1)], [DB]],
  ['repeated crashes', [stopped(), stopped({ startedAtMs: at(6), endedAtMs: at(7) })], [DB]],
  ['a crash before its host failed', [stopped({ startedAtMs: at(-1) }), down(H1)], [DB, H1]],
  ['a crash after its host returned', [down(H1), stopped({ startedAtMs: at(6) })], [H1, DB]],
  ['a crash while another host is down', [down(H2), stopped()], [H2, DB]],
  ['a crash on a host that is up', [problem('clock-skew', H1), stopped()], [H1, DB]],
  ['a full pool', [problem('pool-full', POOL), stopped({ causedBy: 'pool-full/local' })], [POOL]],
  ['an upgrade', [problem('upgrade', CLUSTER), problem('quorum-lost', CLUSTER)], [CLUSTER]],
])('finds the subjects of %s', (_name, problems, subjects) => {
  expect(subjectsOf({ problems })).toEqual(subjects);
});

describe('subjectKey', () => {
  test('follows an instance to another member', () => {
    expect(subjectKey({ kind: 'instance', name: 'db', member: 'h2' })).toBe(subjectKey(DB));
  });

  test('tells apart kinds, projects and the local pools of two members', () => {
    const subjects = [
      H1,
      { ...DB, name: 'h1' },
      DB,
      { ...DB, project: 'shop' },
      POOL,
      { ...POOL, member: 'h2' },
    ];
    expect(new Set(subjects.map(subjectKey)).size).toBe(subjects.length);
  });
});

describe('leadUpBounds', () => {
  const OPEN: IncidentSummary = {
    id: 'a',
    cluster: 'prod',
    title: '',
    severity: 'degraded',
    currentSeverity: null,
    startedAtMs: at(0),
    endedAtMs: null,
    acknowledgment: null,
  };

  test.each([
    ['fit', 0, 10],
    ['fit', 1, 10],
    ['fit', 12, 30],
    ['fit', 600, 60],
    ['hour', 1, 60],
    ['day', 1, 1440],
  ] as const)('%s gives an incident of %d min a lead of %d min', (range, length, lead) => {
    const { fromMs, toMs } = leadUpBounds({ ...OPEN, endedAtMs: at(length) }, range, at(9000));
    expect(fromMs).toBe(at(-lead));
    expect(toMs).toBeGreaterThan(at(length));
  });

  test('counts from the earliest possible start', () => {
    expect(leadUpBounds({ ...OPEN, startedAfterMs: at(-3) }, 'hour', at(1)).fromMs).toBe(at(-63));
  });

  test.each([1, 4])('keeps its start and ends at the present after %d min', (minutes) => {
    expect(leadUpBounds(OPEN, 'fit', at(minutes))).toEqual({ fromMs: at(-10), toMs: at(minutes) });
  });
});

test.each([
  ['an observed start', { atMs: 0 }, undefined, '10 min before'],
  ['a start with bounds', { atMs: 0 }, 420_000, '7 min to 10 min before'],
  ['bounds that include it', { atMs: 480_000 }, 420_000, '2 min before the fault was detected'],
  ['bounds of its own', { atMs: 480_000, afterMs: 0 }, undefined, '2 min to 10 min before'],
  ['bounds that include the detection', { atMs: 600_000, afterMs: 0 }, undefined, null],
])('says how long before an incident a change was made, with %s', (_title, change, startedAfterMs, text) => {
  const incident = { startedAtMs: 600_000, ...(startedAfterMs !== undefined && { startedAfterMs }) };
  expect(describeLead(change, incident)).toBe(text);
});
