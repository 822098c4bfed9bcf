import { describe, expect, it } from 'vitest';
import { problemInterval } from '~domain/testing/problem-intervals.ts';
import { span } from '~domain/testing/status-history.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { kindLabel } from './kind-label.ts';
import { memberStates, problemsByMember } from './lane-states.ts';
import { lanesOf } from './member-lanes.ts';

const lane = lanesOf({
  members: {
    a: [
      { fromMs: 0, status: 'Online', ours: 'answering' },
      { fromMs: 10, status: 'Online', ours: 'silent' },
      { fromMs: 20, status: 'Offline', ours: 'silent' },
      { fromMs: 30, status: null, ours: 'unknown' },
      { fromMs: 40, status: 'Online', ours: 'answering' },
    ],
  },
})('a');
const outage: ProblemRecord = {
  ...{ key: 'member-down/a', code: 'offline', level: 'degraded', params: {}, state: 'present' },
  ...{ subject: { kind: 'member', name: 'a', member: 'a' }, members: ['a'], seenAtMs: 10 },
  ...{ since: { atMs: 10, witnessed: true }, end: { atMs: 40, outcome: 'recovered' } },
};
const statesWith = (fields: Partial<ProblemRecord>): string[] =>
  memberStates(lane, problemsByMember([{ ...outage, ...fields }])('a'), 50, kindLabel).map(
    ({ fromMs, value }) => `${fromMs} ${value.shape}`,
  );

it('draws an outage as one bar from its first evidence up to a data gap', () => {
  expect(statesWith({})).toEqual(['0 online', '10 offline', '30 unknown', '40 online']);
});

it('draws a member hidden by a cut-off problem as unknown', () => {
  const subject = { kind: 'cluster', name: null, member: null } as const;
  const states = statesWith({ code: 'cut-off', level: 'critical', subject, params: { hidden: ['a'] } });
  expect(states).toEqual(['0 online', '10 unknown', '40 online']);
});

it('draws the known part of a reboot inside a data gap', () => {
  const end = { afterMs: 35, atMs: 40, outcome: 'recovered' } as const;
  const states = statesWith({
    key: 'rebooted/a',
    code: 'rebooted',
    since: { atMs: 32, witnessed: true },
    end,
  });
  expect(states.slice(-3)).toEqual(['32 offline', '35 unknown', '40 online']);
});

it('draws a wait for an upgrade alike, whatever the status and with or without an open outage', () => {
  const waiting = lanesOf({
    members: {
      a: [
        { fromMs: 0, status: 'Online', ours: 'answering' },
        { fromMs: 10, status: 'Online', ours: 'silent', isWaiting: true },
        { fromMs: 20, status: null, ours: 'silent', isWaiting: true },
        { fromMs: 40, status: 'Online', ours: 'answering' },
      ],
    },
  })('a');
  for (const problems of [[], [outage]])
    expect(
      memberStates(waiting, problems, 50, kindLabel).map(
        ({ fromMs, value }) => `${fromMs} ${value.shape} ${value.label}`,
      ),
    ).toEqual(['0 online Online', '10 attention Waiting', '40 online Online']);
});

describe('a server that loses power with all others', () => {
  const members = {
    a: [span(0), span(10, null, 'silent'), span(30)],
    unrouted: [span(0, 'Online', 'pending'), span(10, null, 'pending'), span(30, 'Online', 'pending')],
  };
  const labelsOf = (name: string, unreachable: { fromMs: number; toMs: number }[]): string[] => {
    const problems = [problemInterval('workload-down', name, 10, 40)];
    return memberStates(lanesOf({ members, unreachable })(name), problems, 50, kindLabel).map(
      ({ fromMs, value }) => `${fromMs} ${value.shape} ${value.label}`,
    );
  };

  it('is down once an incident confirms it, and awaits its instances only after its return', () => {
    expect(labelsOf('a', [{ fromMs: 10, toMs: 30 }]).slice(1)).toEqual([
      '10 offline Unreachable',
      '30 attention Awaiting instances',
      '40 online Online',
    ]);
  });

  it('is unknown without an incident', () => {
    expect(labelsOf('a', [])[1]).toBe('10 unknown status unknown');
  });

  it('is unknown if Rollcall has no route to it', () => {
    expect(labelsOf('unrouted', [{ fromMs: 10, toMs: 30 }])[1]).toBe('10 unknown status unknown');
  });
});
