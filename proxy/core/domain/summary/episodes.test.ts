import { expect, it } from 'vitest';
import type { Incident } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { NOTICE_PREFIX } from '../problems/record.ts';
import { withoutRepeats } from '../problems/repeats.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { MINUTE } from '../testing/snapshots.ts';
import { episodeOfIncident } from './episodes.ts';

const stop = (name: string, fromMs = 0) =>
  problemInterval(
    'instance-stopped',
    { kind: 'instance', name, project: 'default', member: 'h1' },
    fromMs,
    fromMs + MINUTE,
  );

const { key, subject } = stop('db');
const span = { startedAtMs: 0, endedAtMs: MINUTE, severity: 'degraded' } as const;
const incident: Incident = {
  ...span,
  id: 'one',
  cluster: 'prod',
  title: '',
  currentSeverity: null,
  acknowledgment: null,
  problems: [{ ...span, key, subject, cause: 'instance-stopped', text: '', witnessed: true }],
  history: [],
};

it('completes the problems of an incident from the history only if some were not stored', () => {
  const records = [stop('db'), stop('web'), stop('later', 2 * MINUTE)];
  const namesIn = (of: Incident) =>
    episodeOfIncident(of, records, 9 * MINUTE)[0]?.problems.map((each) => each.subject.name);
  expect(namesIn(incident)).toEqual(['db']);
  expect(namesIn({ ...incident, omittedProblems: 1 })).toEqual(['db', 'web']);
});

const unwatched: ProblemRecord = { ...stop('db'), end: { atMs: MINUTE, outcome: 'unmonitored' } };
const watchedAgain: ProblemRecord = {
  ...stop('db'),
  seenAtMs: 2 * MINUTE,
  end: { atMs: 5 * MINUTE, outcome: 'recovered' },
};

it('does not give an incident that ended with an Unwatch the recovery of a later one', () => {
  const [episode] = episodeOfIncident(incident, [unwatched, watchedAgain], 9 * MINUTE);
  expect(episode?.problems.map(({ end }) => end)).toEqual([unwatched.end]);
});

it('describes a crash once if its instance was watched again, but keeps it beside a later crash', () => {
  expect(withoutRepeats([unwatched, watchedAgain])).toEqual([watchedAgain]);
  expect(withoutRepeats([unwatched, stop('db', 2 * MINUTE)])).toHaveLength(2);
});

it('omits the notice of the unwatched time only if the instance was watched again', () => {
  const notice: ProblemRecord = {
    ...unwatched,
    key: NOTICE_PREFIX + key,
    level: 'notice',
    seenAtMs: MINUTE,
    end: { atMs: 2 * MINUTE, outcome: 'superseded' },
  };
  expect(withoutRepeats([unwatched, notice, watchedAgain])).toEqual([watchedAgain]);
  expect(withoutRepeats([unwatched, notice])).toEqual([unwatched, notice]);
});
