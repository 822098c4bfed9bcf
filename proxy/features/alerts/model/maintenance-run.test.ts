import { describe, expect, test } from 'vitest';
import { failed } from '#core/domain/testing/snapshots.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { EndedMaintenanceRun, MaintenanceSummary } from '#core/wire/maintenance-summary.ts';
import { Scenario, channel } from '#testing/incident-scenario.ts';
import { validityOf } from './announcements.ts';

const evacuate = (cluster: Scenario, member: string): void => {
  const statusSince = { atMs: cluster.nowMs, witnessed: true };
  cluster.memberOverrides[member] = { status: 'Evacuated', statusSince, leftRunning: 0 };
};

function show(cluster: Scenario, fields: Partial<MaintenanceSummary>): void {
  const run = { id: 'run-1', startedAtMs: 0, member: 'node-3', position: 2, total: 5, pause: null };
  cluster.overrides.maintenanceRun = { ...run, step: 'ready', stepSinceMs: cluster.nowMs, ...fields };
}

function end(cluster: Scenario, fields: Partial<EndedMaintenanceRun>): void {
  const run = { id: 'run-1', by: 'ops', startedAtMs: cluster.nowMs - 600_000, endedAtMs: cluster.nowMs };
  const counts = { total: 5, done: 5, skipped: 0, interrupted: null };
  cluster.overrides = { endedMaintenanceRun: { ...run, ...counts, state: 'done', ...fields } };
}

/** Returns a cluster whose current member is evacuated and was announced as ready. */
function ready(member = 'node-3'): Scenario {
  const cluster = new Scenario();
  evacuate(cluster, member);
  show(cluster, { member });
  cluster.run(70);
  return cluster;
}

const alertsIn = (cluster: Scenario, seconds: number): string[] =>
  cluster.run(seconds).flatMap(({ kind, title }) => (kind === 'maintenance' ? [] : title));
const verdictOf = (cluster: Scenario) => assess(cluster.snapshot(), cluster.nowMs);

describe('alerts during a run', () => {
  test('a reboot of the current member opens no incident, also across a restart of Rollcall', () => {
    const cluster = ready().stop('node-3');
    expect(alertsIn(cluster, 300)).toEqual([]);
    expect(verdictOf(cluster).reasons[0]?.code).toBe('down-for-maintenance');
    delete cluster.memberOverrides['node-3']?.leftRunning;
    Object.assign(cluster.memberOverrides['node-3'] ?? {}, {
      maintenance: {
        ...{ id: 'e', kind: 'evacuate', state: 'unknown', operation: 'op', by: null },
        ...{ startedAtMs: 0, endedAtMs: 0, progress: null, error: null },
      },
    });
    expect(alertsIn(cluster.restart(), 300)).toEqual([]);
    expect(cluster.incidents.size).toBe(0);
  });

  test('the election after the leader goes down is expected, but a database that stays down is not', () => {
    const cluster = ready('node-1').stop('node-1');
    const members = { ...failed('timeout', 0), observedAtMs: cluster.nowMs, failingSinceMs: cluster.nowMs };
    cluster.overrides.parts = { ...cluster.snapshot().parts, members };
    const run = (seconds: number): string[] =>
      Array.from({ length: seconds }).flatMap(() => {
        if (cluster.overrides.parts) cluster.overrides.parts.server.observedAtMs = cluster.nowMs;
        return alertsIn(cluster, 1);
      });
    expect(run(45)).toEqual([]);
    expect(verdictOf(cluster).reasons.map(({ code }) => code)).toContain('electing');
    expect(run(45)).toEqual([expect.stringContaining('database is not responding')]);
  });

  test('another member that fails raises an alert', () => {
    const cluster = ready().stop('node-3', 'node-4');
    expect(alertsIn(cluster, 18)).toEqual([expect.stringMatching(/: node-4 is unreachable$/)]);
  });

  test('the current member is watched again after an operator restores it by hand', () => {
    const cluster = ready();
    cluster.memberOverrides = {};
    expect(alertsIn(cluster.stop('node-3'), 18)).toEqual([expect.stringContaining('node-3 is unreachable')]);
  });

  test('lost quorum raises an alert', () => {
    const cluster = ready().stop('node-3', 'node-2');
    expect(alertsIn(cluster, 30)).toEqual([expect.stringMatching(/quorum is lost/i)]);
  });

  test.each(['evacuating', 'restoring'] as const)('the member failing while %s raises an alert', (step) => {
    const cluster = new Scenario();
    evacuate(cluster, 'node-3');
    show(cluster, { step });
    expect(alertsIn(cluster.stop('node-3'), 30)).toEqual([expect.stringContaining('node-3 is unreachable')]);
    expect(verdictOf(cluster).sentence).toContain('failed during its');
  });

  test('a member that stays down for 30 minutes raises an alert, which ends when it returns', () => {
    const cluster = ready().stop('node-3');
    expect(alertsIn(cluster, 1795)).toEqual([]);
    expect(alertsIn(cluster, 30)).toEqual([expect.stringContaining('node-3 is unreachable')]);
    expect(verdictOf(cluster).sentence).toContain('should take less than 30 min');
    expect(cluster.start('node-3').run(40)).toMatchObject([{ kind: 'ended' }]);
  });

  test('a member that stays down after an abort raises an alert', () => {
    const cluster = ready().stop('node-3');
    cluster.run(60);
    end(cluster, { state: 'aborted', done: 1, interrupted: 'node-3' });
    expect(alertsIn(cluster, 30)).toEqual([expect.stringContaining('node-3 is unreachable')]);
    expect(verdictOf(cluster).sentence).toContain('was aborted');
  });

  test('an abort does not affect a later evacuation by an operator', () => {
    const cluster = new Scenario();
    end(cluster, { state: 'aborted', interrupted: 'node-3' });
    cluster.run(60);
    evacuate(cluster, 'node-3');
    expect(alertsIn(cluster.stop('node-3'), 60)).toEqual([]);
  });

  test('a failed verification raises an alert', () => {
    const cluster = new Scenario();
    const pause = { kind: 'failure', message: 'db-1 is not running.', atMs: cluster.nowMs } as const;
    show(cluster, { step: 'verifying', pause });
    expect(alertsIn(cluster, 30)).toEqual([expect.stringContaining('node-3 is not fully restored')]);
    expect(verdictOf(cluster).sentence).toContain('db-1 is not running.');
  });
});

describe('maintenance messages', () => {
  test('each is sent once with a link, also across restarts', () => {
    const cluster = new Scenario();
    const sent = () => [...cluster.run(3), ...cluster.restart().run(3)];
    show(cluster, { step: 'gates', pause: { kind: 'gate', message: 'ceph returned 503.', atMs: 1 } });
    expect(sent()).toMatchObject([
      { text: expect.stringContaining('ceph returned 503'), maintenance: { event: 'paused' } },
    ]);
    show(cluster, { step: 'gates', pause: { kind: 'operator', message: 'Paused by ops.', atMs: 2 } });
    expect(sent()).toEqual([]);
    show(cluster, {});
    const [message, ...repeated] = sent();
    expect(repeated).toEqual([]);
    expect(message?.title).toContain('node-3 is ready for maintenance');
    expect(message?.link).toMatch(/^https:\/\/rollcall.example.org\/clusters\/\w+\/maintenance\/run-1$/);
    end(cluster, { done: 4, skipped: 1 });
    expect(sent().map(({ text }) => text)).toEqual([
      'The run finished after 10 min: 4 of 5 members done, 1 skipped.',
    ]);
  });

  test('"ready" is withdrawn with the reason, and is valid only until then', () => {
    const cluster = new Scenario();
    const stepSinceMs = cluster.nowMs;
    show(cluster, {});
    const first = cluster.run(2);
    const validity = () =>
      first.map((message) => validityOf(message, () => cluster.overrides.maintenanceRun));
    expect(validity()).toEqual(['valid']);
    show(cluster, { stepSinceMs, host: 'down' });
    expect([cluster.run(2), validity()]).toEqual([[], ['unconfirmed']]);
    show(cluster, { step: 'gates', stepSinceMs, hold: { reason: null, sinceMs: stepSinceMs } });
    expect([cluster.run(2), validity()]).toEqual([[], ['unconfirmed']]);
    show(cluster, { step: 'gates', hold: { reason: 'node-1 is Offline.', sinceMs: cluster.nowMs } });
    expect(cluster.run(2)).toMatchObject([
      { text: expect.stringMatching(/^Do not reboot node-3.*node-1 is Offline/) },
    ]);
    show(cluster, { pause: { kind: 'operator', message: 'Paused by ops.', atMs: 2 } });
    expect(cluster.run(2)).toEqual([]);
    show(cluster, {});
    expect(cluster.run(2)).toMatchObject([{ maintenance: { event: 'ready' } }]);
    expect(validity()).toEqual(['outdated']);
  });

  test('the end of the previous run is not repeated during a long run', () => {
    const cluster = new Scenario();
    end(cluster, { id: 'run-0' });
    const events = Array.from({ length: 50 }).flatMap((_, index) => {
      show(cluster, { member: `host-${index}` });
      return cluster.run(2).map(({ maintenance }) => maintenance?.event);
    });
    expect(events.filter((event) => event === 'done')).toHaveLength(1);
    expect(events).toHaveLength(51);
  });

  test('filters apply, pagers are left out and webhooks must opt in', () => {
    const channels = [
      channel('slack', { members: ['node-3'] }),
      channel('discord', { members: ['node-4'] }),
      channel('teams', { clusters: ['other'] }),
      channel('ntfy', { levels: ['critical'] }),
      channel('pagerduty'),
      channel('alertmanager'),
      channel('webhook'),
      channel('webhook', { name: 'script', extraKinds: ['maintenance'] }),
    ];
    const cluster = new Scenario({ channels });
    show(cluster, {});
    expect(cluster.run(2).map((message) => message.channel)).toEqual(['slack', 'script']);
  });
});
