import { assert, describe, expect, it } from 'vitest';
import type { ObservedSnapshot, Workload } from '#core/domain/instances/instance-evidence.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { DAY, NOW_MS, failed, pendingPart } from '#core/domain/testing/snapshots.ts';
import { IncidentState } from '#core/history/stored/incident-state.ts';
import { Scenario, channel } from '#testing/incident-scenario.ts';
import { accountOfState } from './tracked-account.ts';

const withoutLeader = (cluster: Scenario): Scenario => {
  cluster.memberOverrides['node-1'] = { roles: ['database'] };
  return cluster.stop('node-1');
};

it('sends no notification for the election after a failure', () => {
  const cluster = withoutLeader(new Scenario());
  expect(cluster.run(20)).toMatchObject([{ title: 'prod: node-1 is unreachable' }]);
  cluster.memberOverrides['node-2'] = { roles: ['database-leader', 'database'] };
  expect(cluster.run(30)).toEqual([]);
  expect(cluster.start('node-1').run(20)).toMatchObject([
    { kind: 'ended', text: 'node-1 was unreachable for 50 s.' },
  ]);
});

it('notifies a consequence that has become a problem of its own', () => {
  expect(withoutLeader(new Scenario()).run(70)[1]?.title).toContain('without a leader');
});

/** The database does not respond for this time, although two of its three voters do. */
function elect(cluster: Scenario, seconds: number): ReturnType<Scenario['run']> {
  const members = { ...failed('timeout', 0), observedAtMs: cluster.nowMs, failingSinceMs: cluster.nowMs };
  const messages = Array.from({ length: seconds }).flatMap(() => {
    const { parts } = cluster.snapshot();
    cluster.overrides.parts = { ...parts, members, server: { ...parts.server, observedAtMs: cluster.nowMs } };
    return cluster.run(1);
  });
  cluster.overrides = {};
  return messages;
}

it('sends no message for the end of an election that the message about the leader has named', () => {
  const cluster = new Scenario().stop('node-1');
  expect(elect(cluster, 30)).toMatchObject([{ text: expect.stringContaining('No changes to the cluster') }]);
  expect(cluster.run(120)).toEqual([]);
});

describe('an election after the message about the leader', () => {
  const afterFirstMessage = (): Scenario => {
    const cluster = new Scenario({ channels: [channel('slack'), channel('webhook')] }).stop('node-1');
    expect(cluster.run(17)).toHaveLength(2);
    return cluster;
  };

  it('sends no second message, even if it is interrupted', () => {
    const cluster = afterFirstMessage();
    expect([...elect(cluster, 7), ...cluster.run(10), ...elect(cluster, 30), ...cluster.run(90)]).toEqual([]);
    expect(cluster.start('node-1').run(20)[0]?.text).not.toContain('database');
  });

  it('is notified if it outlasts its limit', () => {
    expect(elect(afterFirstMessage(), 80)[0]?.title).toContain('database is not responding');
  });

  it('is notified if it begins long after the failure', () => {
    const cluster = afterFirstMessage();
    cluster.run(120);
    expect(elect(cluster, 20)[0]?.title).toContain('database is not responding');
  });
});

it('notifies the start and the end of an election while a member other than the leader is down', () => {
  const cluster = new Scenario().stop('node-3');
  expect(cluster.run(40)).toHaveLength(1);
  expect(elect(cluster, 30)[0]?.title).toContain('database is not responding');
  expect(cluster.run(120)).toMatchObject([{ text: expect.stringContaining('database') }]);
});

it('keeps the removal of a dead member if its replacement has the same name and fails at once', () => {
  const cluster = new Scenario().stop('node-5');
  cluster.run(40);
  cluster.overrides.members = cluster.snapshot().members.slice(0, -1);
  cluster.run(2);
  cluster.overrides = {};
  cluster.start('node-5').run(2);
  cluster.stop('node-5').run(5);
  expect(accountOfState(cluster.state, null).ended).toMatchObject([
    { key: 'member-down/node-5', state: 'removed' },
  ]);
});

function showWorkload(
  cluster: Scenario,
  lists: Record<string, string[]>,
  end?: Workload['end'],
  undecided = new Map<string, string>(),
  sinceMs = NOW_MS,
): Scenario {
  const counts = Object.fromEntries(
    Object.entries(lists).map(([name, list]) => [`${name}Count`, list.length]),
  );
  const params = { ...lists, ...counts, healedAfterMs: 47_000 };
  const workload = { since: { atMs: sinceMs, witnessed: true }, params, ...(end && { end }) };
  const overrides: Partial<ObservedSnapshot> = {
    instanceEvidence: {
      ends: new Map(),
      hidden: new Set(),
      guestReboots: new Map(),
      undecided,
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
  expect(cluster.start('node-4').run(80)).toMatchObject([
    { kind: 'updated', title: 'prod: node-4 is back, db-1 is down' },
  ]);
  const text = expect.stringMatching(/db-1 was down for up to 2 min.* node-4 was unreachable for 40 s/);
  const resolved = { kind: 'ended', text, incident: { startedAtMs: NOW_MS, endedAtMs: NOW_MS + 120_000 } };
  expect(showWorkload(cluster, { restarted: ['db-1'] }, { outcome: 'recovered' }).run(20)).toMatchObject([
    resolved,
    resolved,
  ]);
  expect(cluster.incidents.size).toBe(1);
});

it.each([
  ['holds', 'node-4', [0, 1]],
  ['sends', 'node-5', [1, 0]],
])('%s the all-clear for node-4 while a stop on %s is being judged', (_verb, member, counts) => {
  const cluster = showWorkload(new Scenario(), { pending: ['db-1'] });
  const recover = (undecided?: Map<string, string>) =>
    showWorkload(cluster, { restarted: ['db-1'] }, { outcome: 'recovered' }, undecided);
  cluster.stop('node-4').run(40);
  recover().start('node-4').run(10);
  const meanwhile = recover(new Map([['default/db-1', member]])).run(15);
  expect([meanwhile.length, recover().run(2).length]).toEqual(counts);
});

it.each([
  { first: { restarted: ['db-1', 'web-1'] }, expected: ['restarted db-1', 'restarted web-1'] },
  { first: { restarted: ['db-1'] }, expected: ['restarted db-1', 'kept-running web-1'] },
  { first: { keptRunning: ['db-1', 'web-1'] }, expected: ['kept-running db-1', 'kept-running web-1'] },
])('reports $expected if a partition follows before a recovery is notified', ({ first, expected }) => {
  const names = ['db-1', 'web-1'];
  const cluster = new Scenario({ channels: [channel('webhook')] });
  showWorkload(cluster, { pending: names }).stop('node-4').run(40);
  showWorkload(cluster, first, { outcome: 'recovered' }).start('node-4').run(6);

  const sinceMs = cluster.nowMs;
  showWorkload(cluster, { pending: names }, undefined, undefined, sinceMs).stop('node-4').run(60);
  expect(accountOfState(cluster.state, null).instances).toMatchObject([{ endedAtMs: null }]);

  showWorkload(cluster, { keptRunning: names }, { outcome: 'recovered' }, undefined, sinceMs);
  const groups = cluster.start('node-4').run(20).at(-1)?.account?.instances ?? [];
  const results = groups.flatMap(({ state, instances }) => instances.map(({ name }) => `${state} ${name}`));
  expect(results.toSorted()).toEqual(expected.toSorted());
});

it('notifies instances that stay down after an outage that was too short to be notified', () => {
  const cluster = showWorkload(new Scenario(), { pending: ['db-1'] });
  expect(cluster.stop('node-4').run(10)).toEqual([]);
  expect(cluster.start('node-4').run(14)).toEqual([]);
  expect(cluster.run(4)).toMatchObject([{ kind: 'began', title: 'prod: db-1 is down' }]);
  expect(showWorkload(cluster, { restarted: ['db-1'] }, { outcome: 'recovered' }).run(20)).toMatchObject([
    { kind: 'ended' },
  ]);
});

it('reports healing after a minute, and the restore once the member is back', () => {
  const cluster = showWorkload(new Scenario(), { pending: ['db-1', 'ha-1'] });
  cluster.stop('node-4').run(30);
  const statusSince = { atMs: cluster.nowMs, witnessed: true };
  cluster.memberOverrides['node-4'] = { status: 'Evacuated', statusSince, evacuatedBy: 'cluster' };
  showWorkload(cluster, { pending: ['db-1'], healed: ['ha-1'], healedOn: ['node-1'] });
  expect(cluster.run(70)).toEqual([]);
  const [healed] = cluster.run(10);
  expect(healed?.text).toContain('restarted ha-1 on node-1');
  expect(healed?.text).not.toContain('Restore');
  expect(cluster.start('node-4').run(20)).toMatchObject([
    { text: expect.stringContaining('Restore node-4') },
  ]);
});

it('ends the alert of a webhook with what has ended, not with what begins in the same second', () => {
  const cluster = showWorkload(new Scenario({ channels: [channel('webhook')] }), { pending: ['db-1'] });
  cluster.stop('node-4').run(40);
  cluster.start('node-4').run(30);
  showWorkload(cluster, { failed: ['db-1'] }, { outcome: 'superseded' });
  const since = { atMs: NOW_MS, witnessed: true };
  const problem = { project: 'default', name: 'db-1', member: 'node-4', since, watched: true };
  cluster.overrides.instanceProblems = [
    { ...problem, kind: 'not-restarted', cause: { kind: 'outage', member: 'node-4' } },
  ];
  const [began, ended] = cluster.run(30);
  expect([began?.kind, ended?.kind]).toEqual(['began', 'ended']);
  expect([began?.title, ended?.title].map((title) => title?.includes('node-4 is back'))).toEqual([
    false,
    true,
  ]);
  expect(ended?.text).toMatch(/^node-4 was unreachable for 40 s/);
  expect(began?.account).toMatchObject({
    instances: [{ state: 'down', instances: [{ name: 'db-1' }] }],
    nextStep: { action: { kind: 'start', instances: [{ name: 'db-1' }] } },
  });
});

it('tells a team only about the instances of its projects', () => {
  const channels = ['shop', 'lab'].map((name) => channel('slack', { name, projects: [name] }));
  const cluster = showWorkload(new Scenario({ channels }), { pending: ['db-1', 'shop/web'] });
  cluster.fullPools.add('data/node-1');
  const [began, ...others] = cluster.stop('node-4').run(70);
  expect(others).toEqual([]);
  expect(began).toMatchObject({ channel: 'shop', text: expect.stringContaining('shop/web') });
  expect(began?.text).not.toMatch(/db-1|pool/);
  showWorkload(cluster, { pending: ['db-1'], restarted: ['shop/web'] });
  expect(cluster.start('node-4').run(20)).toMatchObject([{ channel: 'shop', kind: 'ended' }]);
  expect(
    cluster
      .stop('node-2', 'node-3')
      .run(20)
      .map((each) => each.channel),
  ).toEqual(['shop', 'lab']);
});

it("names no other project in any field of a team's webhook", () => {
  const channels = [channel('webhook', { name: 'shop', projects: ['shop'] })];
  const cluster = showWorkload(new Scenario({ channels }), { pending: ['db-1', 'shop/web'] });
  const began = cluster.stop('node-4').run(70);
  showWorkload(cluster, { restarted: ['db-1', 'shop/web'] }, { outcome: 'recovered' });
  const messages = [...began, ...cluster.start('node-4').run(20)];
  expect(messages.map(({ kind }) => kind)).toEqual(['began', 'ended']);
  expect(JSON.stringify(messages)).toContain('shop/web');
  expect(JSON.stringify(messages)).not.toContain('db-1');
});

it('silences what a member causes, except a quorum loss', () => {
  const cluster = withoutLeader(new Scenario().silence(600, { member: 'node-1' }));
  expect(cluster.run(30)).toEqual([]);
  expect(cluster.state.incident?.problems).toMatchObject([{ silenced: true }]);
  expect(cluster.state.incident?.history.at(-1)?.text).toBe(
    'A silence withholds the messages until 03:22:07 UTC: node-1 is unreachable.',
  );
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
  expect(cluster.start('node-5').run(80)).toMatchObject([
    { title: 'prod: node-5 is back, node-4 is flapping' },
  ]);
});

it('sends no reminder before the first poll', () => {
  const cluster = new Scenario({ remindMs: 60_000 });
  cluster.stop('node-4').run(20);
  cluster.overrides = { parts: { ...cluster.snapshot().parts, members: pendingPart } };
  cluster.nowMs += DAY;
  expect(cluster.restart().run(5)).toEqual([]);
});

/** Returns a cluster without records that continues an incident whose optional fields are missing. */
function upgraded(): Scenario {
  const settings = { channels: [channel('webhook')] };
  const [older, cluster] = [new Scenario(settings), new Scenario(settings)];
  older.stop('node-4').run(30);
  const added = /^(?:params|isNotice|isSilenced|follows|lastSent|ended|clearAfterMs|pastText)$/;
  const stored = JSON.stringify(older.state, (key, value: unknown) => (added.test(key) ? undefined : value));
  cluster.state = IncidentState.parse(JSON.parse(stored));
  cluster.nowMs += DAY;
  return cluster;
}

it('continues an incident with only the required fields without notifying it again', () => {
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
      text: expect.stringMatching(/up to 1 d.* did not observe/),
      incident: { endedAfterMs: NOW_MS, endedAtMs: NOW_MS + DAY },
    },
  ]);
});

it('does not add up two slow reboots from inside to a crash', () => {
  const cluster = new Scenario();
  const reboot = () => {
    const since = { atMs: cluster.nowMs, witnessed: true };
    cluster.overrides = {
      instanceProblems: [
        { project: 'default', name: 'db', member: 'node-4', kind: 'stopped', watched: true, since },
      ],
    };
    const whileDown = cluster.run(5);
    const guestReboots = new Map([[instanceId({ project: 'default', name: 'db' }), since.atMs]]);
    const after: Partial<ObservedSnapshot> = {
      instanceEvidence: {
        ends: new Map(),
        hidden: new Set(),
        guestReboots,
        undecided: new Map(),
        unread: [],
        workloads: new Map(),
      },
    };
    cluster.overrides = after;
    return [...whileDown, ...cluster.run(9)];
  };
  expect([...reboot(), ...reboot()]).toEqual([]);
});

it('names an instance with many full disks instead of counting them as instances', () => {
  const cluster = new Scenario();
  const subject = { kind: 'instance', name: 'nas', project: 'default', member: 'node-4' } as const;
  const symptoms = ['a', 'b', 'c', 'd'].map((id) => ({
    subject,
    level: 'degraded' as const,
    isConfirmed: true,
    params: { id, path: `/${id}`, percent: 99 },
  }));
  const overrides: Partial<ObservedSnapshot> = {
    readings: { 'instance-disk-full': { symptoms, recovery: () => 'unobserved' } },
  };
  cluster.overrides = overrides;
  expect(cluster.run(20)).toMatchObject([{ title: 'prod: instance nas is almost out of disk space' }]);
});

it('damps a pool that keeps filling up, but does not call it flapping', () => {
  const cluster = new Scenario();
  const titles = [1, 2, 3, 4].flatMap(() => {
    cluster.fullPools.add('data/node-4');
    const messages = cluster.run(65);
    cluster.fullPools.clear();
    return [...messages, ...cluster.run(20)].map(({ title }) => title);
  });
  expect(titles.slice(4)).toEqual([expect.stringContaining('is almost full again')]);
});

it('names a failed rack and counts its projects, without new fields for a webhook', () => {
  const cluster = new Scenario({ channels: [channel('webhook')] });
  const rack = { failure_domain: 'rack-3' };
  cluster.memberOverrides = { 'node-4': rack, 'node-5': rack };
  const params = { pending: ['lab/db', 'shop/db'], pendingCount: 30, 'pendingOmitted/shop': 28 };
  const since = { atMs: NOW_MS, witnessed: true };
  const overrides: Partial<ObservedSnapshot> = showWorkload(cluster, { pending: params.pending }).overrides;
  const workloads = new Map([['node-4', { since, params: { ...params, watched: ['shop/db'] } }]]);
  assert(overrides.instanceEvidence);
  overrides.instanceEvidence = { ...overrides.instanceEvidence, workloads };

  const [began] = cluster.stop('node-4', 'node-5').run(40);
  expect(began?.title).toContain('rack-3 is unreachable');
  expect(began?.text).toContain('29 in shop and 1 in lab');
  expect(began?.account?.instances).toMatchObject([{ count: 30 }]);
  expect(JSON.stringify(began?.account)).not.toMatch(/omitted|watched|domain/);
});
