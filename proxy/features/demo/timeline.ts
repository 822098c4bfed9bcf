/** Computes the state of the demo cluster at any time in its generated history. */

import { isVoter } from '#core/domain/database/roles.ts';
import { countByMember } from '#core/domain/instances/instance.ts';
import { DAY_MS, SECOND_MS } from '#core/domain/time.ts';
import type { PlacementFact } from '#core/history/stored/placement.ts';
import type { HardwareResponse, MemberDetail } from '#core/wire/detail.ts';
import type { Acknowledgment } from '#core/wire/incident.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ClusterSnapshot, Member, PartState, Probe, SlowPollState, Since } from '#core/wire/snapshot.ts';
import { goDuration, goTime } from '#sim/go-format.ts';
import { createInstanceStory } from './instance-story.ts';
import type { PastUsage } from './past-usage.ts';
import {
  ABSENCES,
  ACKNOWLEDGMENTS,
  LEADERS,
  NO_QUORUM,
  STOPPED,
  STORY_MS,
  isIn,
  periodOf,
  BOOT_MS,
} from './story.ts';
import type { DemoPeriod } from './story.ts';

/** LXD marks a member Offline after this long without a heartbeat, and Online again at the next heartbeat. */
const OFFLINE_AFTER_MS = 20 * SECOND_MS;
const HEARTBEAT_MS = 8 * SECOND_MS;

/** Formats times the same way as the live simulated cluster. */
const EXACT = { rounded: false };

const EVACUATED = { status: 'Evacuated', message: 'Unavailable due to maintenance' };

export type DemoClusterState = {
  snapshot: ClusterSnapshot;
  detail(member: string): MemberDetail | undefined;
  hardware(member: string): HardwareResponse | undefined;
  instances: readonly Instance[];
  placement: PlacementFact | null;
};

type MemberTransition = {
  atMs: number;
  member: string;
  status?: string;
  message?: string;
  answers?: boolean;
};

export type DemoTimeline = {
  firstMs: number;
  stopped: DemoPeriod;
  /** The period in which the member list was unavailable because quorum was lost. */
  noQuorum: DemoPeriod;
  /** The times of all changes, in ascending order. */
  changeTimes: readonly number[];
  unexpectedStop: DemoPeriod;
  acknowledgments: readonly Acknowledgment[];
  at(atMs: number): DemoClusterState;
  instanceAt(instance: Instance, atMs: number): Instance;
  usage: PastUsage;
  answers(member: string, atMs: number): boolean;
};

/**
 * `now` is the cluster's state at the end of the generated history. It supplies every value that the
 * incidents in `story.ts` do not change.
 */
export function createDemoTimeline(now: DemoClusterState, usage: PastUsage, endMs: number): DemoTimeline {
  const firstMs = endMs - STORY_MS;
  const spanOf = (period: { daysAgo: number; minutes: number }): DemoPeriod => periodOf(period, endMs);
  const instanceStory = createInstanceStory(now.instances, endMs);
  const { members } = now.snapshot;
  const noQuorum = spanOf(NO_QUORUM);
  const outages = ABSENCES.filter(({ kind }) => kind !== 'evacuated').map((each) => ({
    ...each,
    ...spanOf(each),
  }));
  const outageAt = (name: string, atMs: number): DemoPeriod | undefined =>
    outages.find((span) => span.member === name && isIn(span, atMs));

  const transitions = ABSENCES.flatMap((absence): MemberTransition[] => {
    const { member, kind } = absence;
    const { fromMs, toMs } = spanOf(absence);
    if (kind === 'evacuated') {
      return [
        { member, atMs: fromMs, ...EVACUATED },
        { member, atMs: toMs, status: 'Online' },
      ];
    }
    const answers: MemberTransition[] = [
      { member, atMs: fromMs, answers: false },
      { member, atMs: toMs, answers: true },
    ];
    // Without quorum, the cluster database cannot mark the member Offline.
    if (fromMs === noQuorum.fromMs) return answers;
    return [
      ...answers,
      {
        member,
        atMs: fromMs + OFFLINE_AFTER_MS,
        status: 'Offline',
        message: `No heartbeat for ${goDuration(OFFLINE_AFTER_MS, EXACT)} (${goTime(fromMs, EXACT)})`,
      },
      { member, atMs: toMs + HEARTBEAT_MS, status: 'Online' },
    ];
  }).toSorted((a, b) => a.atMs - b.atMs);

  const leaders = LEADERS.map(({ member, daysAgo }, index) => {
    const atMs = Math.round(endMs - daysAgo * DAY_MS) + (index === 0 ? 0 : HEARTBEAT_MS);
    // No leader can be elected without quorum.
    return { member, atMs: isIn(noQuorum, atMs) ? noQuorum.toMs : atMs };
  });

  const stopped = spanOf(STOPPED);
  const lastResponseMs = (name: string, atMs: number): number => outageAt(name, atMs)?.fromMs ?? atMs;
  /** Before its first reboot in the story, a host has been up since before the history. */
  const uptimeAt = (name: string, readAtMs: number): number => {
    const reboot = outages.findLast(
      ({ member, kind, toMs }) => member === name && kind === 'rebooted' && toMs <= readAtMs,
    );
    const liveS = members.find(({ server_name }) => server_name === name)?.vitals.uptimeS ?? 0;
    const bootAtMs = reboot ? reboot.toMs - BOOT_MS : Math.min(endMs - liveS * SECOND_MS, firstMs - DAY_MS);
    return Math.round((readAtMs - bootAtMs) / SECOND_MS);
  };
  const acknowledgments = ACKNOWLEDGMENTS.map(({ by, comment, ...period }) => ({
    atMs: Math.round(spanOf(period).toMs),
    by,
    comment,
  }));

  /** The live host identity is omitted, because the replay derives one from the story's uptimes. */
  const memberAt = ({ host: _host, ...member }: Member, atMs: number, leader: string): Member => {
    const name = member.server_name;
    const own = transitions.filter((transition) => transition.member === name && transition.atMs <= atMs);
    const lastStatus = own.findLast(({ status }) => status !== undefined);
    const lastReachability = own.findLast(({ answers }) => answers !== undefined);
    const since = (transition: MemberTransition | undefined): Since => ({
      atMs: transition?.atMs ?? firstMs,
      witnessed: transition !== undefined,
    });
    const { vitals } = member;
    const readAtMs = lastResponseMs(name, atMs);
    return {
      ...member,
      roles: member.roles.map((role) => pastRole(role, name === leader)),
      status: lastStatus?.status ?? 'Online',
      message: lastStatus?.message ?? 'Fully operational',
      statusSince: since(lastStatus),
      ...instanceStory.memberFields(name, atMs),
      probe: probeAt(member.probe, lastReachability?.answers ?? true, since(lastReachability), atMs),
      vitals: {
        ...vitals,
        stateAtMs: readAtMs,
        resourcesAtMs: readAtMs,
        poolsAtMs: readAtMs,
        uptimeS: vitals.uptimeS === null ? null : uptimeAt(name, readAtMs),
        fullestPool: vitals.fullestPool && {
          ...vitals.fullestPool,
          usedBytes: usage.poolBytes(name, vitals.fullestPool.name, atMs),
        },
      },
    };
  };

  return {
    firstMs,
    stopped,
    noQuorum,
    unexpectedStop: instanceStory.unexpectedStop,
    acknowledgments,
    instanceAt: instanceStory.instanceAt,
    changeTimes: [
      ...transitions,
      ...leaders,
      { atMs: usage.logFlood.fromMs },
      { atMs: usage.logFlood.toMs },
      ...instanceStory.changes,
      ...acknowledgments,
    ]
      .map(({ atMs }) => Math.max(atMs, firstMs))
      .toSorted((a, b) => a - b),
    usage,
    answers: (name, atMs) => outageAt(name, atMs) === undefined,
    at(atMs) {
      const listedAtMs = isIn(noQuorum, atMs) ? noQuorum.fromMs : atMs;
      const leading = leaders.filter((each) => each.atMs <= atMs);
      const leader = leading.at(-1) ?? { member: now.snapshot.leadership?.member ?? '', atMs: firstMs };
      const pastMembers = members.map((member) => memberAt(member, atMs, leader.member));
      const instances = now.instances.map((instance) => instanceStory.instanceAt(instance, atMs));
      const counts = countByMember(instances);
      const { parts, rings: slowPolls } = now.snapshot;
      const list = <T extends PartState>(part: T): T => pastPart(part, listedAtMs, atMs);
      const snapshot: ClusterSnapshot = {
        ...now.snapshot,
        observedAtMs: atMs,
        watchedSinceMs: atMs >= stopped.toMs ? stopped.toMs : firstMs,
        parts: {
          server: { ...parts.server, observedAtMs: atMs },
          cluster: list(parts.cluster),
          members: list(parts.members),
          groups: list(parts.groups),
        },
        rings: {
          state: pastSlowPoll(slowPolls.state, atMs),
          resources: pastSlowPoll(slowPolls.resources, atMs),
          pools: pastSlowPoll(slowPolls.pools, atMs),
          instances: pastSlowPoll(slowPolls.instances, listedAtMs),
          operations: pastSlowPoll(slowPolls.operations, listedAtMs),
          warnings: pastSlowPoll(slowPolls.warnings, listedAtMs),
          events: pastSlowPoll(slowPolls.events, atMs),
        },
        leadership: {
          member: leader.member,
          since: { atMs: leader.atMs, witnessed: leading.length > 1 },
          previous: leading.at(-2)?.member ?? null,
        },
        members: pastMembers.map((member) => ({
          ...member,
          vitals: { ...member.vitals, instances: counts.get(member.server_name) ?? member.vitals.instances },
        })),
        actions: [],
        operations: [],
        warnings: [],
      };
      return {
        snapshot,
        instances,
        placement: now.placement,
        detail(name) {
          const readAtMs = lastResponseMs(name, atMs);
          return pastDetail(now.detail(name), readAtMs, uptimeAt(name, readAtMs));
        },
        hardware(name) {
          const current = now.hardware(name);
          return (
            current && { ...current, part: { ...current.part, observedAtMs: lastResponseMs(name, atMs) } }
          );
        },
      };
    },
  };
}

/** LXD lists the leader's role instead of the voter's. */
function pastRole(role: string, leads: boolean): string {
  if (!isVoter([role])) return role;
  return leads ? 'database-leader' : 'database-voter';
}

const probeAt = (now: Probe, answers: boolean, since: Since, atMs: number): Probe => ({
  ...now,
  state: answers ? 'answering' : 'silent',
  latencyMs: answers ? now.latencyMs : null,
  failure: answers ? null : { kind: 'timeout', message: 'no response within 2000 ms' },
  observedAtMs: atMs,
  since,
});

const pastSlowPoll = (poll: SlowPollState, atMs: number): SlowPollState => ({
  ...poll,
  observedAtMs: poll.observedAtMs === null ? null : atMs,
  failingSinceMs: null,
});

const pastPart = <T extends PartState>(part: T, listedAtMs: number, atMs: number): T =>
  listedAtMs === atMs
    ? { ...part, observedAtMs: atMs }
    : {
        ...part,
        status: 'failed',
        failure: { kind: 'blocked', message: 'no response within 2000 ms' },
        observedAtMs: listedAtMs,
        failingSinceMs: listedAtMs,
      };

function pastDetail(
  now: MemberDetail | undefined,
  readAtMs: number,
  uptimeS: number,
): MemberDetail | undefined {
  if (now === undefined) return undefined;
  const read = <T extends { part: PartState }>(section: T): T => ({
    ...section,
    part: { ...section.part, observedAtMs: readAtMs },
  });
  const { value } = now.state;
  const uptime = value?.sysinfo.uptime ?? null;
  const sysinfo = value && {
    ...value.sysinfo,
    uptime: uptime === null ? null : uptimeS,
  };
  return {
    ...now,
    server: read(now.server),
    state: { ...read(now.state), value: value && sysinfo && { ...value, sysinfo } },
    pools: read(now.pools),
  };
}
