import { expect, it } from 'vitest';
import type { IncidentSummary } from '~wire/incident.ts';
import { rangeOf } from './incident-range.ts';

const incident = (times: Partial<IncidentSummary>): IncidentSummary => ({
  id: 'a',
  cluster: 'prod',
  title: 'h1 rebooted',
  severity: 'degraded',
  currentSeverity: null,
  acknowledgment: null,
  startedAtMs: 50_000,
  endedAtMs: 60_000,
  ...times,
});

it('starts at the earliest time at which the incident can have begun', () => {
  expect(rangeOf(incident({}), 90_000)).toEqual({ fromMs: 50_000, toMs: 60_000 });
  expect(rangeOf(incident({ startedAfterMs: 5000 }), 90_000)).toEqual({ fromMs: 5000, toMs: 60_000 });
});

it('extends an open incident to the current time', () => {
  expect(rangeOf(incident({ endedAtMs: null }), 90_000)).toEqual({ fromMs: 50_000, toMs: 90_000 });
});
