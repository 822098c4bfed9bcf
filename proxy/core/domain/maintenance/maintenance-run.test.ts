import { describe, expect, it } from 'vitest';
import type { Disruption, Outage } from '#core/wire/disruption.ts';
import type { MaintenanceSummary } from '#core/wire/maintenance-summary.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { MINUTE, NOW_MS, evacuated, silent, snapshotOf } from '../testing/snapshots.ts';
import { MAX_REBOOT_MS, describeRunStep, ownHostInMaintenance, withHost } from './maintenance-run.ts';

const READY: MaintenanceSummary = {
  id: 'run',
  startedAtMs: NOW_MS - 60 * MINUTE,
  member: 'node-2',
  position: 1,
  total: 3,
  step: 'ready',
  stepSinceMs: NOW_MS - 50 * MINUTE,
  pause: null,
};

const NOT_RELEASED: [string, Partial<MaintenanceSummary>][] = [
  ['is being evacuated', { step: 'evacuating' }],
  ['is held by a gate', { step: 'gates', hold: { reason: 'node-1 is Offline.', sinceMs: NOW_MS } }],
  ['is in a paused run', { pause: { kind: 'operator', message: 'Paused.', atMs: NOW_MS } }],
];

function disrupted(phase: Disruption['phase'], changes: Partial<Outage> = {}, forMs = MINUTE): Member {
  const since = { atMs: NOW_MS - forMs, witnessed: true };
  const outage: Outage = {
    since,
    lastSeenAtMs: since.atMs,
    contact: 'silent',
    silentSince: since,
    backAtMs: null,
    restarted: false,
    rebooted: null,
    bootAtMs: null,
    planned: true,
    withRollcall: false,
    ...changes,
  };
  return evacuated('node-2', 50 * MINUTE, {
    ...(outage.backAtMs === null && { probe: { ...silent(), since } }),
    disruption: {
      cause: 'evacuation',
      phase,
      since,
      phaseAtMs: NOW_MS,
      quietAtMs: null,
      healed: false,
      outage,
    },
  });
}

describe('the step of a ready member', () => {
  it.each<[string, Member, string]>([
    ['is up', evacuated('node-2'), 'ready for maintenance'],
    ['does not respond', disrupted('away'), 'down, as planned'],
    ['stays away', disrupted('away', {}, MAX_REBOOT_MS + 1), 'down for longer than planned'],
    ['has just returned', disrupted('starting', { backAtMs: NOW_MS }), 'responding again'],
    [
      'only restarted its daemon',
      disrupted('starting', { backAtMs: NOW_MS, rebooted: false }),
      'ready for maintenance',
    ],
    [
      'returned before its turn',
      disrupted('starting', { backAtMs: READY.startedAtMs }),
      'ready for maintenance',
    ],
    ['has settled', disrupted('evacuated', { backAtMs: NOW_MS }), 'ready for maintenance'],
  ])('says when its host %s', (_title, member, expected) => {
    expect(describeRunStep(withHost(READY, snapshotOf({ members: [member] })))).toBe(expected);
  });

  it.each(NOT_RELEASED)('does not call the downtime of a member planned that %s', (_title, changes) => {
    const snapshot = snapshotOf({ members: [disrupted('away')] });
    expect(withHost({ ...READY, ...changes }, snapshot).host).toBeUndefined();
  });
});

describe("Rollcall's absence", () => {
  const runningOn = (member: string, changes: Partial<MaintenanceSummary> = {}): MaintenanceSummary =>
    withHost(
      { ...READY, ...changes },
      snapshotOf({ cluster: { ...snapshotOf().cluster, ownHost: { member } } }),
    );

  it('is expected while its own member is ready', () => {
    expect(ownHostInMaintenance(runningOn('node-2'), MINUTE)).toBe('node-2');
  });

  it('is not expected while another member is ready', () => {
    expect(ownHostInMaintenance(runningOn('node-1'), MINUTE)).toBeNull();
  });

  it.each(NOT_RELEASED)('is not expected while its member %s', (_title, changes) => {
    expect(ownHostInMaintenance(runningOn('node-2', changes), MINUTE)).toBeNull();
  });

  it('is not expected for longer than a reboot takes', () => {
    expect(ownHostInMaintenance(runningOn('node-2'), MAX_REBOOT_MS + 1)).toBeNull();
  });
});
