import { expect, it } from 'vitest';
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

it('silences what a member causes, except a quorum loss', () => {
  const cluster = withoutLeader(new Scenario().silence(600, { member: 'node-1' }));
  expect(cluster.run(30)).toEqual([]);
  expect(cluster.state.incident?.problems).toMatchObject([{ silenced: true }, { silenced: true }]);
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
