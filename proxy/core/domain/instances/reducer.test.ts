import { expect, it } from 'vitest';
import type { Disruption, Outage } from '#core/wire/disruption.ts';
import type { Instance } from '#core/wire/instance.ts';
import { MINUTE, NOW_MS, SECOND, instance, online } from '../testing/snapshots.ts';
import type { InstanceRecord, StopEvidence } from './interruption.ts';
import { nextRecord } from './reducer.ts';

const since = { atMs: NOW_MS, witnessed: true };
const stop = { atMs: NOW_MS, seenAtMs: NOW_MS, isExit: true };
const EVIDENCE = {
  none: {},
  exit: { stop },
  request: { stop, requestedAtMs: NOW_MS, stopOperationAtMs: NOW_MS },
} satisfies Record<string, StopEvidence>;

const READINGS = {
  running: {},
  restarted: { lastUsedAtMs: NOW_MS + 1 },
  elsewhere: { lastUsedAtMs: NOW_MS + 1, location: 'node-2' },
  stopped: { status: 'Stopped' },
  marked: { status: 'Stopped', stoppedWithMember: true },
  stranded: { status: 'Stopped', stoppedWithMember: true, location: 'node-2', evacuatedFrom: 'node-1' },
  unknown: { status: 'Unknown' },
  error: { status: 'Error' },
  hung: { status: 'Error', unresponsive: true },
} satisfies Record<string, Partial<Instance>>;

const lost: Outage = {
  since,
  lastSeenAtMs: NOW_MS,
  contact: 'silent',
  silentSince: since,
  backAtMs: null,
  restarted: false,
  rebooted: null,
  bootAtMs: null,
  planned: false,
  withRollcall: false,
};
const rebooted = { ...lost, backAtMs: NOW_MS + 1, restarted: true, rebooted: true, bootAtMs: NOW_MS };
const work = (failed: boolean) => ({ work: { startedAtMs: NOW_MS, end: since, failed } });
const disruption = (
  cause: Disruption['cause'],
  phase: Disruption['phase'],
  more: Partial<Disruption>,
): Disruption => ({
  cause,
  phase,
  since,
  phaseAtMs: NOW_MS,
  quietAtMs: null,
  healed: cause === 'healing',
  ...more,
});
const HOSTS = {
  healthy: undefined,
  away: disruption('failure', 'away', { outage: lost }),
  starting: disruption('failure', 'starting', { outage: rebooted }),
  rebooted: disruption('failure', 'over', { outage: rebooted }),
  'back without a reboot': disruption('failure', 'over', {
    outage: { ...rebooted, rebooted: false, bootAtMs: null },
  }),
  healed: disruption('healing', 'away', { outage: lost }),
  unexplained: disruption('unknown', 'evacuated', { outage: rebooted }),
  evacuated: disruption('evacuation', 'evacuated', work(false)),
  'evacuated without progress': disruption('evacuation', 'evacuated', { ...work(false), quietAtMs: NOW_MS }),
  'half evacuated': disruption('evacuation', 'evacuated', work(true)),
  'back in service just before the stop event': disruption('evacuation', 'over', {
    ...work(true),
    phaseAtMs: NOW_MS - SECOND,
  }),
  'back in service 4 s before the stop': disruption('evacuation', 'over', {
    ...work(true),
    phaseAtMs: NOW_MS - 4 * SECOND,
  }),
  restored: disruption('restore', 'over', work(false)),
};

function summaryOf({ state }: InstanceRecord): string {
  if (state.is === 'running') return state.result;
  return state.is === 'down' ? `down: ${state.diagnosis.cause?.kind ?? state.diagnosis.kind}` : state.is;
}

it.each<[keyof typeof READINGS, keyof typeof EVIDENCE, keyof typeof HOSTS, number, string]>([
  ['stopped', 'exit', 'healthy', 1, 'due'],
  ['stopped', 'exit', 'healthy', 2, 'down: stopped'],
  ['running', 'exit', 'healthy', 1, 'due'],
  ['stopped', 'request', 'healthy', 1, 'idle'],
  ['stopped', 'none', 'healthy', 4, 'due'],
  ['stopped', 'none', 'healthy', 5, 'down: stopped'],
  ['marked', 'exit', 'healthy', 200, 'due'],
  ['marked', 'none', 'healthy', 5, 'down: stopped'],
  ['error', 'none', 'healthy', 9, 'due'],
  ['error', 'none', 'healthy', 10, 'down: error'],
  ['hung', 'none', 'healthy', 2, 'unreadable'],
  ['unknown', 'none', 'away', 900, 'excused'],
  ['error', 'none', 'away', 900, 'excused'],
  ['unknown', 'request', 'away', 1, 'idle'],
  ['marked', 'none', 'starting', 900, 'excused'],
  ['marked', 'none', 'rebooted', 1, 'down: outage'],
  ['restarted', 'none', 'starting', 1, 'restarted'],
  ['running', 'none', 'back without a reboot', 1, 'keptRunning'],
  ['stopped', 'none', 'back without a reboot', 5, 'down: stopped'],
  ['elsewhere', 'none', 'healed', 1, 'healed'],
  ['marked', 'none', 'healed', 900, 'excused'],
  ['stopped', 'none', 'healed', 5, 'down: stopped'],
  ['marked', 'none', 'unexplained', 1, 'down: stopped'],
  ['marked', 'exit', 'evacuated', 900, 'excused'],
  ['marked', 'exit', 'evacuated without progress', 29, 'excused'],
  ['marked', 'exit', 'evacuated without progress', 30, 'down: evacuate'],
  ['stranded', 'exit', 'evacuated', 1, 'down: evacuate'],
  ['stopped', 'exit', 'evacuated', 2, 'down: stopped'],
  ['marked', 'exit', 'half evacuated', 1, 'down: evacuate'],
  ['marked', 'exit', 'back in service just before the stop event', 1, 'down: evacuate'],
  ['marked', 'exit', 'back in service 4 s before the stop', 1, 'due'],
  ['stopped', 'request', 'half evacuated', 1, 'idle'],
  ['marked', 'exit', 'restored', 1, 'down: restore'],
])(
  'read as %s, with evidence %s, on a member that is %s, after %i s: %s',
  (reading, evidence, host, seconds, expected) => {
    const nowMs = NOW_MS + seconds * SECOND;
    const record: InstanceRecord = {
      project: 'default',
      name: 'db',
      member: 'node-1',
      noticedAtMs: NOW_MS,
      lastRunningAtMs: NOW_MS - MINUTE,
      lastUsedAtMs: 1,
      evidence: EVIDENCE[evidence],
      state: { is: 'due', atMs: NOW_MS, dueAtMs: NOW_MS },
    };
    const next = nextRecord(record, {
      nowMs,
      instance: instance('db', 'node-1', { lastUsedAtMs: 1, ...READINGS[reading] }),
      readAtMs: nowMs,
      previousReadAtMs: NOW_MS - MINUTE,
      host: online('node-1', [], host === 'away' ? { status: 'Offline', disruption: HOSTS.away } : {}),
      disruptionOf: (member) => (member === 'node-1' ? HOSTS[host] : undefined),
      canDecide: true,
      hidesGuestReboots: false,
      isLooping: false,
      isStartInDoubt: false,
      seesOperations: true,
      databaseGap: null,
    });
    expect(summaryOf(next)).toBe(expected);
  },
);
