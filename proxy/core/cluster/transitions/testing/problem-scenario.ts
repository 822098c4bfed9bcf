/** Runs the disruptions and the instance states against a scripted server, on a simulated clock. */

import { createInstances } from '#core/cluster/state/instances.ts';
import type { WatchRules } from '#core/domain/instances/instance-watch.ts';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import {
  NOW_MS,
  answering,
  instance,
  ok,
  silent,
  snapshotOf,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';
import { toEvent } from '#core/lxd/read/events.ts';
import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { ClusterSnapshot, Member, PartState } from '#core/wire/snapshot.ts';
import type { Warning } from '#core/wire/warning.ts';
import { trackDisruptions } from '../disruptions.ts';
import { deriveInstanceFindings } from '../instance-findings.ts';
import { trackInstanceStates } from '../instance-tracker.ts';

const STEP_MS = 100;
const CLUSTER = snapshotOf().cluster;

export type Requestor = { username: string; protocol: string; address: string } | undefined;

export function createScenario(initial: readonly Instance[], startMs = NOW_MS, isRecorded = false) {
  const server = new Map(initial.map((each) => [each.name, each]));
  const world = {
    nowMs: startMs,
    /** On Incus, a stop cannot be the start of a reboot. */
    product: 'incus' as 'incus' | 'lxd',
    members: threeHealthy(),
    operations: [] as Operation[],
    warnings: [] as Warning[],
    /** The first error of every container's log, and the instances whose log has been read. */
    startError: null as string | null,
    logReads: [] as string[],
    watch: undefined as WatchRules | undefined,
    dismissed: new Map<string, string | null>(),
    oomKillAtMs: null as number | null,
    /** Replaces the state of a member list that has just been read. */
    listState: undefined as PartState | undefined,
    problems: [] as InstanceProblem[],
    /** The kind of every problem that was ever published, as `NAME KIND`. */
    reported: new Set<string>(),
    instances: createInstances(),
  };
  let watchedSinceMs = startMs;
  let isListed = false;
  let published: ClusterSnapshot | undefined;
  const pids = new Map<string, number>();
  let recorded: ClusterSnapshot | undefined;

  const isUp = ({ location }: Instance): boolean =>
    world.members.find(({ server_name }) => server_name === location)?.probe.state === 'answering';
  const snapshot = (): ClusterSnapshot =>
    snapshotOf({
      cluster: { ...CLUSTER, product: world.product, serverVersion: '7.0' },
      observedAtMs: world.nowMs,
      watchedSinceMs,
      members: world.members.map((each) => ({
        ...each,
        probe: { ...each.probe, observedAtMs: world.nowMs },
      })),
      operations: world.operations,
      warnings: world.warnings,
      parts: { members: world.listState ?? { ...ok(), observedAtMs: world.nowMs } },
      ...(world.problems.length > 0 && { instanceProblems: world.problems }),
    });
  const read = ({ name, project }: Pick<Instance, 'name' | 'project'>): void => {
    const found = server.get(name);
    if (found === undefined) world.instances.remove({ name, project }, world.nowMs);
    else if (isUp(found)) world.instances.put(found, world.nowMs);
  };
  const startTracker = () => {
    const first = { ...(published ?? snapshot()), watchedSinceMs, problems: recorded?.problems ?? [] };
    const shared = { first, instances: world.instances, dismissed: () => world.dismissed };
    const states = trackInstanceStates({
      ...shared,
      now: () => world.nowMs,
      isListed: () => isListed,
      operations: () => world.operations,
      read(wanted) {
        for (const each of wanted) if (each.fromMs <= world.nowMs) read(each.instance);
      },
      async readStartError({ name }) {
        world.logReads.push(name);
        return world.startError;
      },
    });
    const withDisruptions = trackDisruptions({
      ...shared,
      wasKilled: false,
      states,
      serverOf: (url) => ({
        part: { ...ok(), observedAtMs: world.nowMs },
        value: { server_pid: pids.get(url) ?? 1, kernel_version: '6.1' },
      }),
    });
    const withFindings = deriveInstanceFindings({
      ...shared,
      states,
      watch: () => world.watch,
      lastOomKillAtMs: () => world.oomKillAtMs,
    });
    return {
      onEvent: states.onEvent,
      apply: (polled: ClusterSnapshot) => withFindings(withDisruptions(polled, [])),
    };
  };
  let tracker = startTracker();

  const advance = (ms: number): void => {
    for (let passedMs = 0; passedMs < ms; passedMs += STEP_MS) {
      world.nowMs += STEP_MS;
      world.instances.setMembers(world.members);
      const observed = tracker.apply(snapshot());
      published = observed;
      world.problems = observed.instanceProblems ?? [];
      if (isRecorded) recorded = trackProblems(recorded ?? observed, observed);
      for (const { name, kind } of world.problems) world.reported.add(`${name} ${kind}`);
    }
  };
  const list = (): void => {
    const listed = [...server.values()].map((each) =>
      isUp(each) ? each : instance(each.name, each.location, { status: 'Error', createdAtMs: null }),
    );
    world.instances.replace(listed, world.nowMs);
    isListed = true;
    advance(STEP_MS);
  };
  const setMember = (name: string, fields: Partial<Member>): void => {
    world.members = world.members.map((each) => (each.server_name === name ? { ...each, ...fields } : each));
  };
  const since = () => ({ atMs: world.nowMs, witnessed: true });
  /** Delivers a WebSocket message. Unless `isFollowed` is false, the instance is then fetched. */
  const receive = (raw: unknown, isFollowed = true): void => {
    const frame = toEvent(raw, world.nowMs);
    if (frame?.type !== 'lifecycle') return;
    tracker.onEvent(frame.event, world.nowMs);
    if (isFollowed) read({ name: frame.event.subject, project: 'default' });
  };
  list();

  return Object.assign(world, {
    server,
    /** The last snapshot with its problem records, if `isRecorded` is set. */
    recorded: () => recorded ?? snapshot(),
    advance,
    list,
    receive,
    setMember,
    /** Changes an instance on the server, without an event. */
    set(name: string, status: string, fields: Partial<Instance> = {}): void {
      const { stoppedWithMember: _reset, ...before } = server.get(name) ?? instance(name, 'node-2');
      server.set(name, { ...before, status, ...fields });
    },
    event(verb: string, name: string, requestor?: Requestor, isFollowed = true): void {
      const metadata = { action: `instance-${verb}`, source: `/1.0/instances/${name}`, requestor };
      receive({ type: 'lifecycle', location: server.get(name)?.location, metadata }, isFollowed);
    },
    setStatus: (name: string, status: string) => setMember(name, { status, statusSince: since() }),
    memberDown: (name: string, kind: 'timeout' | 'refused' = 'timeout') =>
      setMember(name, { probe: { ...silent(), failure: { kind, message: '' }, since: since() } }),
    memberUp(name: string): void {
      pids.set(world.members.find(({ server_name }) => server_name === name)?.url ?? '', world.nowMs);
      setMember(name, { probe: { ...answering(), since: since() } });
    },
    /** Replaces the tracker after `downMs`, keeping only what history stores. */
    restart(downMs: number): void {
      const saved = {
        list: world.instances.list() ?? [],
        readAtMs: world.nowMs,
        records: world.instances.records(),
      };
      world.nowMs += downMs;
      [watchedSinceMs, isListed, world.instances] = [world.nowMs, false, createInstances()];
      world.dismissed.clear();
      world.instances.restore(saved);
      tracker = startTracker();
      advance(STEP_MS);
      list();
    },
  });
}
