import { expect, it } from 'vitest';
import type { ObservedSnapshot, Workload } from '../../../domain/instances/instance-evidence.ts';
import { DAY, NOW_MS, pendingPart } from '../../../domain/testing/snapshots.ts';
import { IncidentState } from '../../../history/stored/incident-state.ts';
import { Scenario, channel } from '../../../testing/incident-scenario.ts';

const withoutLeader = (cluster: Scenario): Scenario => {
  cluster.memberOverrides['node-1'] = { roles: ['database'] };
  return cluster.stop('node-1');
};

it('sends no notification for the election after a failure', () => {
  const cluster = withoutLeader(new Scenario());
  expect(cluster.run(20)).toMatchObject([{ title: 'prod is degraded: node-1 is unreachable' }]);
  cluster.memberOverrides['node-2'] = { roles: ['database-leader', 'database'] };
  expect(cluster.run(30)).toEqual([]);
  expect(cluster.start('node-1').run(20)).toMatchObject([{ text: 'Resolved after 50 s: node-1 is back.' }]);
});

it('notifies a consequence that has become a problem of its own', () => {
  expect(withoutLeader(new Scenario()).run(70)[1]?.title).toContain('without a leader');
});

function showWorkload(cluster: Scenario, lists: Record<string, string[]>, end?: Workload['end']): Scenario {
  const counts = Object.fromEntries(
    Object.entries(lists).map(([name, list]) => [`${name}Count`, list.length]),
  );
  const params = { ...lists, ...counts, healedAfterMs: 47_000 };
  const workload = { since: { atMs: NOW_MS, witnessed: true }, params, ...(end && { end }) };
  const overrides: Partial<ObservedSnapshot> = {
    instanceEvidence: {
      ends: new Map(),
      hidden: new Set(),
      unread: [],
      workloads: new Map([['node-4', workload]]),
    },
  };
  cluster.overrides = overrides;
  return cluster;
}

it('keeps one incident open until the workload is back', () => {
  const cluster = new Scenario({ channels: [channel('slack'), channel('webhook')] });
  expect(
    showWorkload(cluster, { pending: ['db-1'] })
      .stop('node-4')
      .run(40),
  ).toHaveLength(2);
  expect(cluster.start('node-4').run(20)).toMatchObject([
    { kind: 'updated', text: 'node-4 was offline for 40 s. node-4 is back. Still down: db-1.' },
  ]);
  const text =
    'Resolved after 1 min: the instances on node-4 are running again. db-1 restarted. During the incident, node-4 was offline for 40 s.';
  const resolved = { kind: 'ended', text, incident: { startedAtMs: NOW_MS, endedAtMs: NOW_MS + 60_000 } };
  expect(showWorkload(cluster, { restarted: ['db-1'] }, { outcome: 'recovered' }).run(20)).toMatchObject([
    resolved,
    resolved,
  ]);
  expect(cluster.incidents.size).toBe(1);
});

it('reports healing as it happens', () => {
  const cluster = showWorkload(new Scenario(), { pending: ['db-1', 'ha-1'] });
  cluster.stop('node-4').run(30);
  const statusSince = { atMs: cluster.nowMs, witnessed: true };
  cluster.memberOverrides['node-4'] = { status: 'Evacuated', statusSince, evacuatedBy: 'cluster' };
  expect(cluster.run(17)).toMatchObject([{ text: expect.stringContaining('Restore node-4') }]);
  expect(
    showWorkload(cluster, { pending: ['db-1'], healed: ['ha-1'], healedTo: ['node-1'] }).run(60),
  ).toMatchObject([
    {
      text: expect.stringMatching(
        /^LXD restarted ha-1 on node-1 after 47 s\. 1 instance is still down\..*Restore node-4/,
      ),
    },
  ]);
});

it('silences what a member causes, except a quorum loss', () => {
  const cluster = withoutLeader(new Scenario().silence(600, { member: 'node-1' }));
  expect(cluster.run(30)).toEqual([]);
  expect(cluster.state.incident?.problems).toMatchObject([{ silenced: true }]);
  expect(cluster.state.incident?.history.at(-1)?.text).toBe('Silenced: node-1 is unreachable.');
  cluster.silence(600, { member: 'node-2' });
  expect(cluster.stop('node-2').run(20)).toMatchObject([{ alert: { level: 'critical' } }]);
});

it('sends the resolution although the last problem was silenced', () => {
  const cluster = new Scenario().silence(600, { member: 'node-5' });
  cluster.stop('node-4', 'node-5').run(20);
  cluster.start('node-4').run(20);
  expect(cluster.start('node-5').run(20)).toMatchObject([
    { kind: 'ended', incident: { currentSeverity: null } },
  ]);
});

it('does not call a healthy cluster degraded after flapping', () => {
  const cluster = new Scenario().stop('node-5');
  for (const isDown of [true, false, true, false, true, false]) cluster.set(isDown, 'node-4').run(20);
  expect(cluster.start('node-5').run(20)).toMatchObject([
    { title: 'prod: node-5 is back; confirming the recovery' },
  ]);
});

it('sends no reminder before the first poll', () => {
  const cluster = new Scenario({ remindMs: 60_000 });
  cluster.stop('node-4').run(20);
  cluster.overrides = { parts: { ...cluster.snapshot().parts, members: pendingPart } };
  cluster.nowMs += DAY;
  expect(cluster.restart().run(5)).toEqual([]);
});

/** Returns a cluster without records that continues an incident of store format 4. */
function upgraded(): Scenario {
  const settings = { channels: [channel('webhook')] };
  const [older, cluster] = [new Scenario(settings), new Scenario(settings)];
  older.stop('node-4').run(30);
  const added = /^(?:code|params|isNotice|isSilenced|follows|progressAtMs|clearAfterMs|pastText)$/;
  const stored = JSON.stringify(older.state, (key, value: unknown) => (added.test(key) ? undefined : value));
  cluster.state = IncidentState.parse(JSON.parse(stored));
  cluster.nowMs += DAY;
  return cluster;
}

it('continues an incident of store format 4 without notifying it again', () => {
  const cluster = upgraded();
  const { incident, alerts } = cluster.state;
  expect(cluster.stop('node-4').run(30)).toEqual([]);
  expect(cluster.start('node-4').run(20)).toMatchObject([
    { id: `${alerts[0]?.id}-ended`, incident: { id: incident?.id, startedAtMs: NOW_MS } },
  ]);
});

it('states an unobserved end as a bound', () => {
  expect(upgraded().run(20)).toMatchObject([
    {
      title: 'prod: resolved after at most 1 d, node-4 is back',
      incident: { endedAfterMs: NOW_MS, endedAtMs: NOW_MS + DAY },
    },
  ]);
});
