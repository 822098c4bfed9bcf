import os from 'node:os';
import { describe, expect, test, vi } from 'vitest';
import { createInstances } from '#core/cluster/state/instances.ts';
import { trackDisruptions } from '#core/cluster/transitions/disruptions.ts';
import { deriveInstanceFindings } from '#core/cluster/transitions/instance-findings.ts';
import { trackInstanceStates } from '#core/cluster/transitions/instance-tracker.ts';
import { batchReboots } from '#core/cluster/transitions/reboot-batches.ts';
import { accountOf } from '#core/domain/account/account.ts';
import { fromRecord } from '#core/domain/account/recorded.ts';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import { availability } from '#core/domain/summary/availability.ts';
import {
  NOW_MS,
  answering,
  instance,
  ok,
  online,
  pollState,
  silent,
  snapshotOf,
  vitals,
} from '#core/domain/testing/snapshots.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { Scenario, channel } from '#testing/incident-scenario.ts';
import { serverFacts } from '#testing/server-facts.ts';
import { mergeStates } from '../merge-states.ts';
import { initialState, step } from './engine.ts';

const NAMES = ['node-1', 'node-2', 'node-3'];

/** Rollcall runs on node-1, and each member runs one instance. */
class Hosts extends Scenario {
  readonly boots = new Map<string, number>();
  hasUptime = true;
  canListInstances = true;
  last = this.#read();
  readonly #instances = createInstances();
  #conclude = this.#startPasses(false);

  constructor(type: Parameters<typeof channel>[0] = 'slack') {
    super({ channels: [channel(type)] }, NAMES.length);
    this.run(2);
  }

  #startPasses(wasKilled: boolean): (snapshot: ClusterSnapshot) => ClusterSnapshot {
    const shared = { first: this.last, instances: this.#instances, dismissed: () => new Map() };
    const states = trackInstanceStates({
      ...shared,
      now: () => this.nowMs,
      isListed: () => this.canListInstances,
      operations: () => [],
      read() {},
      readStartError: async () => null,
    });
    const serverOf = () => ({ part: { ...ok(), observedAtMs: this.nowMs }, value: serverFacts() });
    const withDisruptions = trackDisruptions({ ...shared, wasKilled, serverOf, states });
    const withFindings = deriveInstanceFindings({
      ...shared,
      states,
      watch: () => undefined,
      lastOomKillAtMs: () => null,
    });
    const withReboots = batchReboots(this.last, this.#instances.records);
    return (snapshot) => withReboots(withFindings(withDisruptions(snapshot, [])));
  }

  #read(): ClusterSnapshot {
    const { problems: _problems, ...snapshot } = super.snapshot();
    const members = snapshot.members.map((member) => {
      const bootAtMs = this.boots.get(member.server_name) ?? 0;
      const uptimeS = this.hasUptime ? (this.nowMs - bootAtMs) / 1000 : null;
      return {
        ...member,
        vitals: vitals({ stateAtMs: this.nowMs, uptimeS }),
      };
    });
    const state = { ...pollState(), status: this.hasUptime ? 'ok' : 'unsupported' } as const;
    return {
      ...snapshot,
      rings: { ...snapshot.rings, state },
      members,
      cluster: { ...snapshot.cluster, ownHost: { member: 'node-1' } },
    };
  }

  override snapshot(): ClusterSnapshot {
    if (this.canListInstances)
      this.#instances.replace(
        NAMES.map((name, index) =>
          instance(`web-${index + 1}`, name, { lastUsedAtMs: this.boots.get(name) ?? 0 }),
        ),
        this.nowMs,
      );
    this.last = trackProblems(this.last, this.#conclude(this.#read()));
    return this.last;
  }

  reboot(name: string, seconds: number): ReturnType<Scenario['run']> {
    const during = this.stop(name).run(seconds);
    this.boots.set(name, this.nowMs - 2000);
    return [...during, ...this.start(name).run(40)];
  }

  /** Rollcall is away for 75 s, and the hosts boot after 70 s. */
  gap(wasKilled: boolean, ...rebooted: string[]): ReturnType<Scenario['run']> {
    this.nowMs = this.last.observedAtMs + 75_000;
    for (const name of rebooted) this.boots.set(name, this.nowMs - 5000);
    this.#conclude = this.#startPasses(wasKilled);
    return this.restart().run(20);
  }

  downtime(): { cluster: number; members: number[] } {
    const {
      nowMs,
      last: { problems = [] },
    } = this;
    const lanes = { members: Object.fromEntries(NAMES.map((name) => [name, []])), levels: [], leaders: [] };
    const history = { ...lanes, nowMs, fromMs: NOW_MS, toMs: nowMs, firstMs: null, blind: [], problems };
    const { cluster, members } = availability(history, NOW_MS, nowMs);
    return { cluster: cluster.levels.critical, members: members.map(({ probe }) => probe.silent) };
  }
}

describe('a reboot that Rollcall observes', () => {
  test('is notified once with its instances if it is faster than the delay', () => {
    const hosts = new Hosts();
    expect(hosts.reboot('node-2', 8)).toMatchObject([
      {
        title: 'prod: resolved, node-2 rebooted and its instance is back',
        text: expect.stringMatching(/^web-2 was down for 6 s/),
      },
    ]);
    expect(hosts.restart().run(5)).toEqual([]);
  });

  test('is not notified again if a slow store restores its record after a restart', () => {
    const hosts = new Hosts();
    hosts.reboot('node-2', 8);
    const restored = hosts.restart().snapshot();
    expect(hosts.apply(step(hosts.state, { ...restored, problems: [] }, hosts.context))).toEqual([]);
    expect(hosts.run(5)).toEqual([]);
  });

  test('is not notified again before the stored state has been read', () => {
    const hosts = new Hosts();
    hosts.reboot('node-2', 8);
    const context = { ...hosts.context, isStateUnread: true };
    expect(step(initialState('prod'), hosts.restart().snapshot(), context).messages).toEqual([]);
  });

  test('is not counted in a duplicate incident that began without the store', () => {
    const hosts = new Hosts('webhook');
    hosts.reboot('node-2', 8);
    hosts.stop('node-3').run(30);
    const stored = { cluster: 'prod', revision: 1, writer: 'first', state: hosts.state, duplicates: [] };
    const restored = hosts.restart().snapshot();
    const unread = {
      ...restored,
      problems: (restored.problems ?? [])
        .filter(({ subject }) => subject.member === 'node-3')
        .map((each) => ({ ...each, since: { atMs: hosts.nowMs, witnessed: false } })),
    };
    const context = { ...hosts.context, settings: { ...hosts.context.settings, afterMs: 0 } };
    const own = step(initialState('prod'), unread, { ...context, isStateUnread: true }).state;

    const { duplicates } = mergeStates(stored, { ...stored, writer: 'second', state: own }, false);
    expect(duplicates.map(({ state }) => step(state, restored, context).state.ended)).toEqual([[]]);
  });

  test('is not counted again in an outage that follows within seconds', () => {
    const hosts = new Hosts();
    hosts.stop('node-2').run(8);
    hosts.boots.set('node-2', hosts.nowMs - 2000);
    hosts.start('node-2');
    for (let second = 0; second < 40 && hosts.incidents.size === 0; second++) hosts.run(1);
    const secondStartMs = hosts.nowMs;
    hosts.stop('node-2').run(30);
    hosts.start('node-2').run(40);
    const starts = [...hosts.incidents.values()].map(({ startedAtMs }) => startedAtMs);
    expect(starts).toEqual([NOW_MS + 2000, secondStartMs]);
  });

  test('ends the alert of a webhook', () => {
    expect(new Hosts('webhook').reboot('node-2', 8).map(({ kind }) => kind)).toEqual(['began', 'ended']);
  });

  test('adds nothing to an outage that was notified', () => {
    expect(new Hosts().reboot('node-2', 30).map(({ kind }) => kind)).toEqual(['began', 'ended']);
  });

  test('is recorded but not notified during a silence', () => {
    const hosts = new Hosts().silence(600, { member: 'node-2' });
    expect(hosts.reboot('node-2', 8)).toEqual([]);
    expect(hosts.incidents.size).toBe(1);
  });
});

describe('a data gap', () => {
  test.each([
    [500, false],
    [60_000, true],
  ])('leaves time for the first probe (%i ms, stale: %s)', (runningMs, isStale) => {
    const members = [online('node-1'), online('node-2', [], { probe: answering({ ageMs: 90_000 }) })];
    const snapshot = snapshotOf({ members, watchedSinceMs: NOW_MS - runningMs });
    expect(trackProblems(snapshot, snapshot).problems?.some(({ code }) => code === 'probe-stale')).toBe(
      isStale,
    );
  });

  test.each([true, false])('opens no incident without a reboot (killed: %s)', (wasKilled) => {
    const hosts = new Hosts();
    expect(hosts.gap(wasKilled)).toEqual([]);
    expect(hosts.downtime()).toEqual({ cluster: 0, members: [0, 0, 0] });
  });

  test("is an outage of Rollcall's host if that lost power", () => {
    const hosts = new Hosts();
    expect(hosts.gap(true, 'node-1')).toMatchObject([
      { text: expect.stringContaining('node-1 rebooted without a clean shutdown') },
    ]);
    expect([...hosts.incidents.values()]).toMatchObject([
      { startedAtMs: NOW_MS + 1000, endedAfterMs: NOW_MS + 71_000, endedAtMs: NOW_MS + 76_000 },
    ]);
    expect(hosts.downtime()).toEqual({ cluster: 0, members: [70_000, 0, 0] });
  });

  test('is an outage of the cluster if all hosts lost power', () => {
    const hosts = new Hosts();
    expect(hosts.gap(true, ...NAMES)).toMatchObject([{ alert: { level: 'critical', members: NAMES } }]);
    expect(hosts.downtime()).toEqual({ cluster: 70_000, members: [70_000, 70_000, 70_000] });
  });

  test('keeps the outage of the cluster if Rollcall loses power again before it is recorded', () => {
    const hosts = Object.assign(new Hosts(), { canListInstances: false });
    expect(hosts.gap(true, ...NAMES)).toEqual([]);
    hosts.canListInstances = true;
    expect(hosts.gap(true, 'node-1')).toMatchObject([
      { alert: { level: 'critical', members: NAMES } },
      { alert: { level: 'degraded', members: ['node-1'] } },
    ]);
    expect(hosts.downtime().cluster).toBe(70_000);
    expect(hosts.gap(true)).toEqual([]);
  });

  test('proves only the reboots if Rollcall shut down', () => {
    const hosts = new Hosts();
    expect(hosts.gap(false, ...NAMES)).toMatchObject([
      { title: expect.stringMatching(/resolved, 3 members rebooted/) },
    ]);
    expect(hosts.downtime()).toEqual({ cluster: 0, members: [0, 0, 0] });
  });

  test.each([
    [{ 'node-1': -5 }, 'node-1 rebooted'],
    [{ 'node-1': -20, 'node-2': 5, 'node-3': -20 }, '3 members rebooted'],
  ])('names the boots at %j s from a start that finds the cluster unreachable', (boots, title) => {
    const hosts = new Hosts();
    hosts.nowMs += 75_000;
    const startMs = hosts.nowMs;
    const probe = { ...silent(), observedAtMs: startMs, since: { atMs: startMs, witnessed: false } };
    hosts.memberOverrides = Object.fromEntries(NAMES.map((name) => [name, { probe }]));
    hosts.canListInstances = false;
    const during = hosts.stop(...NAMES).gap(false);
    for (const [name, atS] of Object.entries(boots)) hosts.boots.set(name, startMs + atS * 1000);
    Object.assign(hosts, { memberOverrides: {}, canListInstances: true });
    expect([...during, ...hosts.start(...NAMES).run(40)]).toMatchObject([
      { title: expect.stringContaining('unreachable') },
      { title: expect.stringContaining(`resolved, ${title}`) },
    ]);
    // The report of a time range reads the records, not the incident.
    const { ended } = accountOf((hosts.last.problems ?? []).map(fromRecord));
    expect(ended.filter(({ code }) => code === 'rebooted')).toHaveLength(Object.keys(boots).length);
  });

  test("is planned if Rollcall's host was evacuated before it", () => {
    const hosts = new Hosts();
    hosts.memberOverrides = {
      'node-1': { status: 'Evacuated', statusSince: { atMs: NOW_MS, witnessed: false } },
    };
    expect([...hosts.run(2), ...hosts.gap(false, 'node-1')]).toEqual([]);
  });

  test.each([
    { hasUptime: true, rebooted: ['node-1'], code: 'healed' },
    { hasUptime: false, rebooted: ['node-1'], code: 'healed' },
    { hasUptime: true, rebooted: [], code: 'evacuated' },
  ])('explains an evacuation as $code (uptime: $hasUptime)', ({ hasUptime, rebooted, code }) => {
    vi.spyOn(os, 'uptime').mockReturnValue(5);
    const hosts = Object.assign(new Hosts(), { hasUptime });
    hosts.memberOverrides = {
      'node-1': { status: 'Evacuated', statusSince: { atMs: NOW_MS, witnessed: false } },
    };
    hosts.gap(true, ...rebooted);
    expect(hosts.last.problems).toContainEqual(expect.objectContaining({ code, seenAtMs: NOW_MS + 76_000 }));
  });
});
