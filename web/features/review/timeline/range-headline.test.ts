import { expect, it } from 'vitest';
import type { SubjectLane } from './lanes/subject-lanes.ts';
import { countIncidents, describeImpact } from './range-headline.ts';

const BOUNDS = { fromMs: 100_000, toMs: 200_000 };

const downFrom = (fromMs: number, toMs: number): SubjectLane => ({
  key: '',
  name: 'db',
  subject: { kind: 'instance', name: 'db', member: 'a' },
  states: [{ fromMs, toMs, value: { shape: 'offline', label: 'Down' } }],
  events: [],
});

it('counts the incidents that overlap the range, and claims no total for a list that was cut off', () => {
  const incidents = [
    { startedAtMs: 0, endedAtMs: 90_000 },
    { startedAtMs: 0, endedAtMs: null },
  ];
  expect(countIncidents(incidents, true, BOUNDS)).toBe('1 incident');
  expect(countIncidents(incidents, false, BOUNDS)).toBe('At least 1 incident');
  expect(countIncidents([], true, BOUNDS)).toBe('No incidents');
  expect(countIncidents([], false, BOUNDS)).toBe('Incidents');
});

it('counts only the downtime within the range, and states what is unknown', () => {
  const lanes = [downFrom(0, 130_000), downFrom(150_000, 160_000), downFrom(0, 50_000)];
  const levels = [{ fromMs: 180_000, toMs: 300_000, value: 'unknown' as const }];
  expect(describeImpact({ lanes, levels }, BOUNDS)).toBe(
    "2 instances were seen down, the longest for 30 s in total. The cluster's status is unknown for 20 s.",
  );
});
