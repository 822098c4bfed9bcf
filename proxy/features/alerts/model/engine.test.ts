import { describe, expect, it } from 'vitest';
import { UNCONFIRMED_CLOCK } from '#core/domain/problems/kinds/recording.ts';
import { DAY, NOW_MS, failed, ok, pendingPart, silent } from '#core/domain/testing/snapshots.ts';
import type { Alert, AlertMessage } from '#core/wire/alerts.ts';
import { Scenario, channel } from '#testing/incident-scenario.ts';
import { adoptAlerts, closeIncident, step } from './engine.ts';

const kinds = (messages: AlertMessage[]): string[] => messages.map(({ kind }) => kind);
const titles = (messages: AlertMessage[]): string[] => messages.map(({ title }) => title);
const ALL = ['node-1', 'node-2', 'node-3', 'node-4', 'node-5'];
const since = { atMs: NOW_MS, witnessed: true };
const stopped = (name: string, watched = true) =>
  ({ project: 'default', name, kind: 'stopped', member: 'node-2', since, watched }) as const;

describe('problems', () => {
  it('reports a member outage once, from its first evidence to its real end', () => {
    const cluster = new Scenario().stop('node-2');
    expect(cluster.run(15)).toEqual([]);
    const [began, ...more] = cluster.run(27);
    expect(more).toEqual([]);
    expect(began).toMatchObject({
      id: `${began?.incident?.id}-began`,
      title: 'prod: node-2 is unreachable',
      link: `https://rollcall.example.org/incidents/${began?.incident?.id}`,
    });
    expect(began?.text).toMatch(/node-2 since 03:12 UTC.* no other voter may fail.* power/);
    expect(cluster.start('node-2').run(30)).toMatchObject([
      { kind: 'ended', title: 'prod: resolved, node-2 is back', text: expect.stringContaining('42 s') },
    ]);
    expect([...cluster.incidents.values()]).toMatchObject([
      { title: 'node-2 is unreachable', startedAtMs: NOW_MS, endedAtMs: NOW_MS + 42_000, problems: [{}] },
    ]);
  });

  it.each([2, 12])('does not blame the cluster for pauses of Rollcall that are %i s apart', (seconds) => {
    const cluster = new Scenario();
    const messages = [8, 8, 8, 60].flatMap((pause) => [...cluster.run(seconds), ...cluster.pause(pause)]);
    expect([...messages, ...cluster.run(30)]).toEqual([]);
    expect(cluster.snapshot().problems).toMatchObject([{ params: { isWithdrawn: true } }]);
  });

  it('reports a cluster that fails during a pause of Rollcall', () => {
    const cluster = new Scenario();
    cluster.run(1);
    cluster.stop(...ALL).pause(8);
    expect(kinds([...cluster.run(20), ...cluster.start(...ALL).run(20)])).toEqual(['began', 'ended']);
    expect(cluster.snapshot().problems?.filter(({ params }) => params.isWithdrawn)).toEqual([]);
  });

  it('ignores a short fault and a short recovery', () => {
    const cluster = new Scenario();
    expect([...cluster.stop('node-2').run(10), ...cluster.start('node-2').run(60)]).toEqual([]);
    expect(cluster.incidents.size).toBe(0);
    cluster.stop('node-2').run(30);
    expect([...cluster.start('node-2').run(10), ...cluster.stop('node-2').run(60)]).toEqual([]);
  });

  it('states what is still wrong when quorum is restored', () => {
    const cluster = new Scenario();
    expect(titles(cluster.stop('node-2', 'node-3').run(46))).toEqual([
      'prod: quorum is lost, node-2 and node-3 are unreachable',
    ]);
    const messages = cluster.start('node-3').run(80);
    expect(messages).toMatchObject([
      { kind: 'updated', title: 'prod: quorum is restored, node-2 is still unreachable' },
    ]);
    expect(messages[0]?.text).toMatch(/node-2 since 03:12 UTC.* lost for 46 s.* node-3 is back/);
    expect(titles(cluster.stop('node-4').run(30))).toEqual(['prod: node-2 and node-4 are unreachable']);
  });

  it('treats the election after a quorum loss as part of that problem', () => {
    const cluster = new Scenario();
    cluster.stop('node-2', 'node-3').run(60);
    const members = { ...failed('blocked', 0), observedAtMs: NOW_MS, failingSinceMs: NOW_MS };
    cluster.overrides = { parts: { ...cluster.snapshot().parts, members } };
    expect(cluster.start('node-3').run(30)).toEqual([]);
    cluster.overrides = {};
    expect(cluster.run(90)[0]?.text).toContain('Quorum was lost for 1 min 30 s.');
    expect(cluster.state.incident?.problems).toHaveLength(3);
    expect(cluster.start('node-2').run(30)[0]?.text).toMatch(
      /lost for 1 min 30 s.* node-2 and node-3 were unreachable for up to 3 min/,
    );
  });

  it('ends an outage with the first response, once a heartbeat confirms it', () => {
    const cluster = new Scenario();
    cluster.stop('node-4').run(40);
    cluster.memberOverrides['node-4'] = { status: 'Offline' };
    expect(cluster.start('node-4').run(25)).toEqual([]);
    cluster.memberOverrides['node-4'] = { statusSince: { ...since, atMs: cluster.nowMs } };
    expect(cluster.run(20)).toMatchObject([{ kind: 'ended', incident: { endedAtMs: NOW_MS + 40_000 } }]);
  });

  it('reports another member failure while quorum is lost', () => {
    const cluster = new Scenario();
    cluster.stop('node-2', 'node-3').run(60);
    expect(titles(cluster.stop('node-5').run(30))).toEqual([
      expect.stringMatching(/quorum is lost.* node-5/),
    ]);
  });

  it('reports each full pool after its minimum duration', () => {
    const cluster = new Scenario();
    cluster.fullPools.add('data/node-1');
    expect(cluster.run(60)).toEqual([]);
    expect(cluster.run(5)[0]?.text).toContain('98% full');
    cluster.fullPools.add('fast/node-1');
    expect(titles(cluster.run(70))).toEqual([expect.stringContaining('fast on node-1')]);
  });

  it('keeps a problem open while it cannot be observed', () => {
    const cluster = new Scenario();
    cluster.fullPools.add('data/node-4');
    cluster.run(70);
    cluster.stop('node-4').run(100);
    cluster.stop(...ALL).run(100);
    const parts = { server: pendingPart, cluster: ok(), members: pendingPart, groups: ok() };
    cluster.overrides = { members: [], parts };
    cluster.restart().run(100);
    expect(cluster.state.incident?.problems.map(({ cause, endedAtMs }) => [cause, endedAtMs])).toEqual([
      ['pool-full', null],
      ['member-down', null],
      ['cluster-unreachable', null],
    ]);
  });

  it('ignores a member that an operator evacuated, but not one that the cluster evacuated', () => {
    const cluster = new Scenario();
    cluster.memberOverrides['node-4'] = { status: 'Evacuated', statusSince: since };
    expect(cluster.stop('node-4').run(100)).toEqual([]);
    cluster.memberOverrides['node-4'] = { status: 'Evacuated', statusSince: since, evacuatedBy: 'cluster' };
    expect(kinds(cluster.run(30))).toEqual(['began']);
  });

  it('does not report a recovery when a member is evacuated during its outage', () => {
    const cluster = new Scenario();
    cluster.stop('node-4').run(30);
    cluster.memberOverrides['node-4'] = { status: 'Evacuated', statusSince: since };
    expect(cluster.run(30)[0]?.title).toContain('node-4 is now down for maintenance');
  });

  it('reports a member that stays evacuated for too long', () => {
    const cluster = new Scenario();
    cluster.memberOverrides['node-4'] = {
      status: 'Evacuated',
      statusSince: { ...since, atMs: NOW_MS - 2 * DAY },
    };
    expect(titles(cluster.run(20))).toEqual(['prod: node-4 needs a restore']);
  });

  it('says that instances are probably running if the member refuses connections', () => {
    const cluster = new Scenario();
    cluster.memberOverrides['node-4'] = {
      probe: { ...silent({}, 'refused'), observedAtMs: NOW_MS + 15_000 },
    };
    expect(cluster.run(16)[0]?.text).toMatch(/probably still running.*Start the daemon/);
  });

  it('keeps an unavailable pool open while its member is down', () => {
    const cluster = new Scenario({ channels: [channel('webhook')] });
    cluster.memberOverrides['node-4'] = {
      unavailable: [{ kind: 'pool', name: 'data', since, instances: null }],
    };
    expect(titles(cluster.run(20))).toEqual(['prod: storage pool data on node-4 is unavailable']);
    expect(kinds(cluster.stop('node-4').run(100))).toEqual(['began']);
  });

  it('reports each watched instance, and no unwatched one', () => {
    const cluster = new Scenario();
    cluster.overrides = { instanceProblems: [stopped('scratch', false), stopped('db-1')] };
    expect(titles(cluster.run(20))).toEqual(['prod: db-1 stopped unexpectedly']);
    cluster.overrides = { instanceProblems: [stopped('db-1'), stopped('db-2')] };
    expect(titles(cluster.run(20))).toEqual(['prod: db-1 and db-2 stopped unexpectedly']);
  });

  it('reports a recording failure', () => {
    const cluster = new Scenario();
    cluster.overrides = {
      recording: { state: 'failing', reason: 'disk full', sinceMs: NOW_MS, firstMs: null },
    };
    expect(cluster.run(61)[0]?.text).toContain('Rollcall cannot record history: disk full. Check its disk');
  });

  it('advises to check the time if the clock has paused the recording', () => {
    const cluster = new Scenario();
    cluster.overrides = {
      recording: { state: 'failing', reason: UNCONFIRMED_CLOCK, sinceMs: NOW_MS, firstMs: null },
    };
    expect(cluster.run(61)[0]?.text).toContain('do not confirm it. Check the time synchronization');
  });

  it('advises a restore if the history is damaged', () => {
    const cluster = new Scenario();
    cluster.overrides = {
      recording: { state: 'failing', reason: 'damaged', sinceMs: NOW_MS, firstMs: null, isDamaged: true },
    };
    expect(cluster.run(61)[0]?.text).toContain('restore a backup');
  });

  it('advises REINDEX first if only an index is damaged', () => {
    const cluster = new Scenario();
    const failing = { state: 'failing', reason: 'damaged', sinceMs: NOW_MS, firstMs: null } as const;
    cluster.overrides = { recording: { ...failing, isDamaged: true, needsReindex: true } };
    expect(cluster.run(61)[0]?.text).toContain('damaged. Run "REINDEX SCHEMA rollcall"');
  });

  it('is not delayed by a clock that is set backwards', () => {
    const cluster = new Scenario();
    cluster.nowMs += DAY;
    cluster.stop('node-4').run(1);
    cluster.nowMs -= DAY;
    expect(cluster.run(16)).toMatchObject([{ alert: { beganAtMs: NOW_MS + 1000 } }]);
    expect(kinds(cluster.start('node-4').run(16))).toEqual(['ended']);
  });
});

describe('notifications', () => {
  it('sends one message when 200 members fail or return over a few seconds', { tags: 'slow' }, () => {
    const cluster = new Scenario({}, 203);
    const wave = (isDown: boolean): AlertMessage[] => [
      ...Array.from({ length: 200 }).flatMap((_, index) =>
        cluster.set(isDown, `node-${index + 4}`).run(index % 40 === 0 ? 1 : 0),
      ),
      ...cluster.run(25),
    ];
    const began = wave(true);
    expect(titles(began)).toEqual(['prod: 200 members are unreachable']);
    expect(began[0]?.text.length).toBeLessThan(500);
    expect(kinds(wave(false))).toEqual(['ended']);
  });

  it('bounds the record and the text for thousands of problems', { tags: 'slow' }, () => {
    const cluster = new Scenario({ afterMs: 1000 });
    cluster.overrides = { instanceProblems: Array.from({ length: 2000 }, (_, n) => stopped(`web-${n}`)) };
    expect(cluster.run(2)[0]?.text.length).toBeLessThan(500);
    cluster.overrides = {};
    const all = expect.stringMatching(/\b2,?000 instances/);
    expect(titles(cluster.run(2))).toEqual([all]);
    expect([...cluster.incidents.values()]).toMatchObject([
      { currentSeverity: null, omittedProblems: 1500, pastTitle: all },
    ]);
  });

  it.each(['slack', 'webhook'] as const)(
    'damps flapping for %s and reports the final state',
    { tags: 'slow' },
    (type) => {
      const cluster = new Scenario({ channels: [channel(type)] });
      const flap = (cycles: number): AlertMessage[] =>
        Array.from({ length: cycles }).flatMap(() => [
          ...cluster.stop('node-4').run(30),
          ...cluster.start('node-4').run(30),
        ]);
      expect(kinds(flap(2))).toEqual(['began', 'ended', 'began', 'ended']);
      expect(titles(flap(20))).toEqual(['prod: node-4 is flapping']);
      expect(cluster.state.incident).toMatchObject({ problems: [{ flaps: 21 }], history: [{}] });
      expect(cluster.run(600)).toMatchObject([
        { kind: 'ended', title: expect.stringContaining('stable again') },
      ]);
      flap(4);
      expect(titles(cluster.stop('node-4').run(700))).toEqual(['prod: node-4 is unreachable']);
    },
  );

  it('sends a total outage to channels that filter on a member or on critical', () => {
    const cluster = new Scenario({
      channels: [
        channel('slack', { members: ['node-2'] }),
        channel('webhook', { levels: ['critical'] }),
        channel('ntfy', { clusters: ['other'] }),
      ],
    });
    expect(
      cluster
        .stop(...ALL)
        .run(60)
        .map((each) => each.channel),
    ).toEqual(['webhook', 'slack']);
  });

  it('ends the incident for a filtered channel without calling it resolved', () => {
    const cluster = new Scenario({ channels: [channel('pagerduty', { levels: ['critical'] })] });
    expect(cluster.stop('node-2').run(30)).toEqual([]);
    expect(kinds(cluster.stop('node-3').run(30))).toEqual(['began']);
    expect(cluster.silence(100).start('node-3').run(30)).toMatchObject([
      {
        kind: 'ended',
        title: 'prod: quorum is restored, node-2 is still unreachable',
        incident: { endedAtMs: null },
      },
    ]);
  });

  it('pairs began and ended for webhooks, and sends other kinds only on request', () => {
    const extra = channel('webhook', { name: 'extra', extraKinds: ['updated', 'acknowledged'] });
    const cluster = new Scenario({ channels: [channel('webhook'), extra] });
    const messages = [
      ...cluster.stop('node-4', 'node-5').run(30),
      ...cluster.acknowledge(),
      ...cluster.start('node-4').run(80),
      ...cluster.stop('node-4').run(30),
      ...cluster.start('node-4', 'node-5').run(30),
    ];
    const plain = messages.filter((each) => each.channel === 'webhook');
    const [first, second] = cluster.alerts.keys();
    expect(plain.map(({ id }) => id)).toEqual([
      `${first}-began`,
      `${second}-began`,
      `${first}-ended`,
      `${second}-ended`,
    ]);
    expect(kinds(messages.filter((each) => each.channel === 'extra')).join(' ')).toBe(
      'began acknowledged updated began ended ended',
    );
  });

  it('names every problem of an alert when the last one ends', () => {
    const cluster = new Scenario({ channels: [channel('webhook')] });
    cluster.stop('node-4').run(30);
    cluster.stop('node-2', 'node-3').run(30);
    cluster.start('node-2').run(40);
    expect(cluster.start('node-3').run(30)).toMatchObject([
      { kind: 'ended', text: expect.stringMatching(/^Quorum was lost for 30 s\. node-2 and node-3 /) },
    ]);
  });

  it('records an incident during a silence and reports what outlasts it', () => {
    const cluster = new Scenario().silence(100, { member: 'node-4' });
    cluster.silence(1000, { instance: { project: 'default', name: 'db-1' } });
    cluster.overrides = { instanceProblems: [stopped('db-1')] };
    expect(cluster.stop('node-4').run(100)).toEqual([]);
    expect(cluster.state.incident?.problems).toHaveLength(2);
    expect(cluster.run(1)).toMatchObject([{ kind: 'began', title: 'prod: node-4 is unreachable' }]);
  });

  it.each([
    ['its cluster', { cluster: 'prod' }, []],
    ['all clusters', { cluster: null }, []],
    ['the instance', { instance: { project: 'default', name: 'db-1' } }, []],
    ['another cluster', { cluster: 'lab' }, ['began']],
    ['another instance', { instance: { project: 'default', name: 'db-2' } }, ['began']],
    ['the same name in another project', { instance: { project: 'shop', name: 'db-1' } }, ['began']],
    ['a later time', { fromMs: NOW_MS + 60_000 }, ['began']],
  ])('mutes an instance only within the scope of a silence for %s', (_title, scope, expected) => {
    const cluster = new Scenario().silence(100, scope);
    cluster.overrides = { instanceProblems: [stopped('db-1')] };
    expect(kinds(cluster.run(20))).toEqual(expected);
  });

  it('keeps the first acknowledgment, and only logs that of a second person', () => {
    const cluster = new Scenario();
    cluster.stop('node-4').run(20);
    cluster.acknowledge('On it');
    expect(cluster.acknowledge('Me too', 'ben')).toEqual([]);
    expect(cluster.state.incident?.acknowledgment).toMatchObject({ by: 'ops', comment: 'On it' });
    expect(cluster.state.incident?.history.at(-1)?.text).toBe('Acknowledged by ben: Me too.');
  });

  it('sends reminders until acknowledged, and clears the acknowledgment for a new problem', () => {
    const cluster = new Scenario({ remindMs: 60_000 });
    expect(kinds(cluster.stop('node-4').run(140))).toEqual(['began', 'reminder', 'reminder']);
    expect(cluster.acknowledge('On it')[0]?.text).toMatch(/^Acknowledged by ops: On it\. .*node-4/);
    expect(cluster.run(200)).toEqual([]);
    expect(cluster.stop('node-5').run(80)).toMatchObject([
      { kind: 'updated', incident: { acknowledgment: null } },
      { kind: 'reminder' },
    ]);
  });

  it('clears the acknowledgment when a problem escalates', () => {
    const cluster = new Scenario();
    cluster.overrides = { instanceProblems: [{ ...stopped('db-1'), kind: 'frozen' }] };
    cluster.run(70);
    cluster.acknowledge();
    cluster.run(5);
    expect(cluster.state.incident?.acknowledgment).toMatchObject({ by: 'ops' });
    cluster.overrides = { instanceProblems: [stopped('db-1')] };
    cluster.run(20);
    expect(cluster.state.incident).toMatchObject({ acknowledgment: null, problems: [{ endedAtMs: null }] });
  });

  it('pages again for a new problem in an acknowledged incident', () => {
    const cluster = new Scenario({ channels: [channel('pagerduty')] });
    cluster.stop('node-4').run(30);
    cluster.acknowledge();
    const [page, update] = cluster.stop('node-5').run(30);
    expect([page?.kind, page?.incident, update?.kind]).toEqual(['began', undefined, 'updated']);
    expect(page?.alert?.id).not.toBe(update?.incident?.id);
    expect(cluster.acknowledge().map(({ alert }) => alert?.id)).toEqual([
      update?.incident?.id,
      page?.alert?.id,
    ]);
    expect(cluster.start('node-5').run(80)).toMatchObject([
      { kind: 'ended', alert: { id: page?.alert?.id } },
      { kind: 'updated' },
    ]);
  });

  it('repeats the same message ID when a step is repeated after a crash', () => {
    const cluster = new Scenario();
    cluster.stop('node-4').run(15);
    const lost = step(cluster.state, cluster.snapshot(), cluster.context).messages[0]?.message.id;
    cluster.nowMs += 7000;
    expect(cluster.restart().run(1)).toMatchObject([{ id: lost }]);
  });

  it('closes the incident of a removed cluster without claiming a recovery', () => {
    const cluster = new Scenario();
    cluster.stop('node-4').run(30);
    expect(cluster.apply(closeIncident(cluster.state, cluster.context))).toMatchObject([
      { kind: 'ended', title: 'prod: no longer monitored' },
    ]);
    expect(cluster.state).toMatchObject({ incident: null, alerts: [], problems: [] });
  });
});

describe('open alerts whose state is lost', () => {
  const alert: Alert = {
    id: 'old',
    cluster: 'prod',
    level: 'degraded',
    members: ['node-4'],
    text: 'node-4 has a problem.',
    beganAtMs: NOW_MS - 60_000,
    endedAtMs: null,
  };
  const adopt = (...problems: string[]): Scenario => {
    const cluster = new Scenario({ channels: [channel('webhook'), channel('slack')] });
    cluster.state = adoptAlerts('prod', [{ ...alert, problems }], NOW_MS);
    return cluster;
  };

  it('continues them without sending them again', () => {
    const cluster = adopt('member-down/node-4', 'cluster/database', 'pool-full/data/node-1');
    cluster.fullPools.add('data/node-1');
    expect(cluster.stop('node-2', 'node-4', 'node-3').run(14)).toEqual([]);
    expect(cluster.state.incident?.problems.map(({ cause }) => cause).toSorted()).toEqual([
      'member-down',
      'pool-full',
      'quorum-lost',
    ]);
  });

  it('ends them with their original ID', () => {
    const cluster = adopt('member-down/node-4');
    expect(cluster.stop('node-4').run(60)).toEqual([]);
    expect(cluster.start('node-4').run(20)).toMatchObject([
      { id: 'old-ended', alert: { ...alert, endedAtMs: NOW_MS + 60_000 } },
      { channel: 'slack', kind: 'ended', incident: { id: 'old' } },
    ]);
  });

  it('ends those whose problem disappeared in the meantime', () => {
    expect(kinds(adopt('member-down/node-4', 'recording').run(20))).toEqual(['ended', 'ended']);
  });
});

it('does not call a stopped instance recovering once it is unwatched', () => {
  const cluster = new Scenario();
  cluster.overrides = { instanceProblems: [stopped('db-1')] };
  cluster.run(20);
  cluster.overrides = { instanceProblems: [stopped('db-1', false)] };
  expect(cluster.run(5)).toEqual([]);
  expect(cluster.state.incident?.title).toBe('Instance db-1 is no longer watched');
});
