import { describe, expect, it } from 'vitest';
import type { Disruption, Outage } from '#core/wire/disruption.ts';
import type { MaintenanceSummary } from '#core/wire/maintenance-summary.ts';
import type { Maintenance } from '#core/wire/maintenance.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot, Member, Since } from '#core/wire/snapshot.ts';
import type { InstanceEvidence } from '../instances/instance-evidence.ts';
import { third, three } from '../testing/reasons.ts';
import {
  DAY,
  MINUTE,
  NOW_MS,
  type SnapshotOverrides,
  evacuated,
  failed,
  silent,
  snapshotOf,
} from '../testing/snapshots.ts';
import { asUnobserved } from './record.ts';
import { trackProblems } from './tracker.ts';

const ago = (minutes: number): number => NOW_MS - minutes * MINUTE;
const seen = (minutes: number): Since => ({ atMs: ago(minutes), witnessed: true });

const operation = (minutes: number, fields: Partial<Maintenance> = {}): Maintenance => ({
  id: 'op',
  kind: 'evacuate',
  state: 'done',
  operation: 'op',
  by: 'ana',
  startedAtMs: ago(minutes),
  endedAtMs: ago(minutes),
  progress: null,
  error: null,
  ...fields,
});

/** The member was evacuated this many minutes ago, but Rollcall saw no operation. */
const unseen = (minutes: number, disruption: Partial<Disruption> = {}): Member =>
  evacuated('node-3', minutes * MINUTE, {
    leftRunning: 0,
    disruption: {
      cause: 'evacuation',
      phase: 'evacuated',
      since: seen(minutes),
      phaseAtMs: ago(minutes),
      quietAtMs: null,
      healed: false,
      work: { startedAtMs: ago(minutes), end: seen(minutes), failed: false, result: 'done' },
      ...disruption,
    },
  });

const witnessed = (disruption: Partial<Disruption> = {}): Member => ({
  ...unseen(300, disruption),
  maintenance: operation(300),
});

/** The member has been back for this many minutes. */
const outage = (minutes: number, fields: Partial<Outage> = {}): Outage => ({
  since: seen(minutes + 5),
  lastSeenAtMs: ago(minutes + 5),
  contact: 'booting',
  silentSince: seen(minutes + 5),
  backAtMs: ago(minutes),
  restarted: true,
  rebooted: true,
  bootAtMs: ago(minutes + 2),
  planned: true,
  withRollcall: false,
  ...fields,
});

const back = (minutes: number, fields?: Partial<Outage>): Member =>
  witnessed({ outage: outage(minutes, fields) });
const booted = (member: Member, minutes: number): Member => ({
  ...member,
  host: { pid: 1, kernel: '6.8', bootAtMs: ago(minutes) },
});
const DAEMON_ONLY: Partial<Outage> = { contact: 'refusing', rebooted: false, bootAtMs: null };
const NO_CONTACT: Partial<Outage> = { contact: 'silent', restarted: false, rebooted: false, bootAtMs: null };
const downAgain: Member = {
  ...booted(witnessed({ phase: 'away', outage: outage(0, { backAtMs: null, rebooted: null }) }), 30),
  probe: silent({ forMs: 5 * MINUTE }),
};

const runOn = (member: string): MaintenanceSummary => ({
  id: 'run',
  startedAtMs: ago(300),
  member,
  position: 1,
  total: 1,
  step: 'ready',
  stepSinceMs: ago(300),
  pause: null,
});

/** `waiting` is null until the instances have been listed. */
type Scene = SnapshotOverrides & { waiting?: string[] | null };

const NO_OPERATIONS: Scene = {
  rings: { operations: { ...failed('forbidden', null), status: 'refused', everyMs: MINUTE } },
};

function track(
  member: Member,
  { waiting = ['db'], ...scene }: Scene = {},
  before = snapshotOf(),
): ClusterSnapshot {
  const instanceEvidence: InstanceEvidence = {
    ends: new Map(),
    hidden: new Set(),
    guestReboots: new Map(),
    undecided: new Map(),
    unread: [],
    leftStopped: () => waiting ?? [],
    workloads: waiting && new Map(),
  };
  const snapshot = snapshotOf({ ...third(member), watchedSinceMs: NOW_MS - 3 * DAY, ...scene });
  return trackProblems(before, { ...snapshot, instanceEvidence });
}

const overdueIn = ({ problems }: ClusterSnapshot): ProblemRecord | undefined =>
  problems?.find(({ code }) => code === 'evacuated-too-long');

describe('a restore is overdue', () => {
  it.each<[string, Member, Scene, string]>([
    ['15 min after the member is back from a reboot', booted(back(16), 18), {}, 'rebooted'],
    ['after a reboot of a server without an uptime', back(16, { rebooted: null }), {}, 'rebooted'],
    ['if the daemon has restarted since the reboot', booted(back(3, DAEMON_ONLY), 16), {}, 'rebooted'],
    ['if Rollcall has restarted since the reboot', back(16), { watchedSinceMs: ago(2) }, 'rebooted'],
    ['if a run works on another member', back(16), { maintenanceRun: runOn('node-1') }, 'rebooted'],
    ['an hour after an evacuation whose end was not seen', unseen(61), {}, 'unseen'],
    ['if Rollcall has restarted in that hour', unseen(61), { watchedSinceMs: ago(2) }, 'unseen'],
    ['if the member is off after such an evacuation', unseen(61, { phase: 'away' }), {}, 'unseen'],
    [
      'an hour after an evacuation if a restore could fail unseen',
      { ...unseen(61), maintenance: operation(61) },
      NO_OPERATIONS,
      'unseen',
    ],
    ['an hour after a data gap that can hide a restore', witnessed(), { watchedSinceMs: ago(61) }, 'unseen'],
    ['an hour after a loss of contact that can hide one', back(61, NO_CONTACT), {}, 'unseen'],
  ])('%s', (_title, member, scene, reason) => {
    expect(overdueIn(track(member, scene))).toMatchObject({
      level: 'degraded',
      since: { atMs: ago(1) },
      params: { reason, leftStopped: ['db'] },
    });
  });

  it('at the configured limit, even if no instance waits', () => {
    expect(overdueIn(track(unseen(24 * 60 + 1), { waiting: [] }))?.since.atMs).toBe(ago(1));
  });
});

it.each<[string, Member, Scene]>([
  ['14 min after the member is back', booted(back(14), 16), {}],
  ['just after a reboot that ends long work which was not seen', unseen(90, { outage: outage(1) }), {}],
  [
    'just after a long stop of the daemon if a restore could fail unseen',
    back(1, DAEMON_ONLY),
    NO_OPERATIONS,
  ],
  ['59 min after an evacuation whose end was not seen', unseen(59), {}],
  ['59 min after a data gap', witnessed(), { watchedSinceMs: ago(59) }],
  ['hours after an evacuation that was seen to succeed', booted(witnessed(), 900), {}],
  ['after a restart of only the daemon', back(120, DAEMON_ONLY), {}],
  ['after such a restart on a server without an uptime', back(120, { ...DAEMON_ONLY, rebooted: null }), {}],
  ['after a reboot that preceded the evacuation', back(301), {}],
  ['while the member is down again', downAgain, { watchedSinceMs: ago(120) }],
  ['after a reboot if all instances have moved', back(120), { waiting: [] }],
  ['after an unseen evacuation if all instances have moved', unseen(120), { waiting: [] }],
  ['after a reboot in a maintenance run', back(120), { maintenanceRun: runOn('node-3') }],
  ['after an unseen evacuation in a maintenance run', unseen(120), { maintenanceRun: runOn('node-3') }],
  ['as a second problem of a member that evacuated itself', { ...back(16), evacuatedAtShutdown: true }, {}],
])('a restore is not overdue %s', (_title, member, scene) => {
  expect(overdueIn(track(member, scene))).toBeUndefined();
});

describe('an overdue restore', () => {
  const overdue = track(back(16));

  it('stays one problem through another reboot', () => {
    const problem = overdueIn(track(back(0), {}, track(downAgain, {}, overdue)));
    expect(problem).toMatchObject({ state: 'present', since: { atMs: ago(1) } });
    expect(problem?.end).toBeUndefined();
  });

  it('keeps its instances until a restarted Rollcall has listed them', () => {
    const stored = {
      ...overdue,
      problems: (overdue.problems ?? []).map((each) => asUnobserved(each, NOW_MS)),
    };
    const problem = overdueIn(track(back(16), { waiting: null, watchedSinceMs: NOW_MS }, stored));
    expect(problem).toMatchObject({ state: 'present', params: { leftStopped: ['db'] } });
    expect(problem?.end).toBeUndefined();
  });

  it('ends only when the restore does', () => {
    const maintenance = operation(0, { kind: 'restore', state: 'running' });
    const restoring = track({ ...three, maintenance }, {}, overdue);
    expect(overdueIn(restoring)?.state).toBe('recovering');
    expect(overdueIn(track(three, {}, restoring))?.end?.outcome).toBe('recovered');
  });

  it('does not recover through a restore that fails', () => {
    const member = witnessed({ cause: 'restore' });
    expect(overdueIn(track(member, { waiting: [] }, overdue))?.end?.outcome).toBe('superseded');
  });

  it('ends when no watched instance waits any more', () => {
    expect(overdueIn(track(back(16), { waiting: [] }, overdue))?.end).toBeDefined();
  });
});
