/** Computes the state of the demo cluster at any time in its generated history. */
import { goDuration, goTime } from '../sim/go-format.ts';
import { countByMember } from '../domain/instance.ts';
import type { HardwareAnswer, MemberDetail } from '../wire/detail.ts';
import type { Instance } from '../wire/instance.ts';
import type { ClusterSnapshot, Member, PartState, Probe, RingState, Since } from '../wire/snapshot.ts';
import { ABSENCES, FILLS, LEADERS, NO_QUORUM, STOPPED, STORY_MS } from './story.ts';
import { DAY_MS, MINUTE_MS, SECOND_MS } from '../domain/time.ts';

const QUARTER_MS = 15 * MINUTE_MS;

/** LXD marks a member Offline after this long without a heartbeat, and Online again at the next heartbeat. */
const OFFLINE_AFTER_MS = 20 * SECOND_MS;
const HEARTBEAT_MS = 8 * SECOND_MS;

/** Formats times the same way as the live simulated cluster. */
const EXACT = { rounded: false };

const TOLD_POOL = { member: 'elm', name: 'local' };

export type Known = {
  snapshot: ClusterSnapshot;
  detail(member: string): MemberDetail | undefined;
  hardware(member: string): HardwareAnswer | undefined;
  instances: readonly Instance[];
};

export type Span = { fromMs: number; toMs: number };

type Turn = { atMs: number; member: string; status?: string; message?: string; answers?: boolean };

export type PastMoments = {
  firstMs: number;
  stopped: Span;
  /** The period in which the member list was unavailable because quorum was lost. */
  noQuorum: Span;
  /** The times of all changes, in ascending order. */
  turns: readonly number[];
  at(atMs: number): Known;
  /** Returns the used fraction of the story's pool, or null for any other pool. */
  fill(member: string, pool: string, atMs: number): number | null;
  answers(member: string, atMs: number): boolean;
};

/**
 * `now` is the cluster's state at the end of the story. It supplies every value that the story does not
 * change.
 */
export function pastMoments(now: Known, endMs: number): PastMoments {
  const firstMs = endMs - STORY_MS;
  const spanOf = ({ daysAgo, minutes }: { daysAgo: number; minutes: number }): Span => {
    const fromMs = Math.round(endMs - daysAgo * DAY_MS);
    return { fromMs, toMs: fromMs + minutes * MINUTE_MS };
  };
  const { members } = now.snapshot;
  const noQuorum = spanOf(NO_QUORUM);
  const silences = ABSENCES.filter(({ kind }) => kind === 'silent').map((each) => ({
    ...spanOf(each),
    member: each.member,
  }));
  const silenceAt = (name: string, atMs: number): Span | undefined =>
    silences.find((span) => span.member === name && isIn(span, atMs));

  const turns = ABSENCES.flatMap((absence): Turn[] => {
    const { member, kind } = absence;
    const { fromMs, toMs } = spanOf(absence);
    if (kind === 'evacuated') {
      return [
        { member, atMs: fromMs, status: 'Evacuated', message: 'Unavailable due to maintenance' },
        { member, atMs: toMs, status: 'Online' },
      ];
    }
    const answers: Turn[] = [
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
  const fills = FILLS.map(({ share, daysAgo }) => {
    const atMs = endMs - daysAgo * DAY_MS;
    // Align to the 15 min steps of old samples.
    return { share, atMs: atMs - (atMs % QUARTER_MS) };
  });

  const stopped = spanOf(STOPPED);
  const fill: PastMoments['fill'] = (member, pool, atMs) =>
    member === TOLD_POOL.member && pool === TOLD_POOL.name
      ? (fills.findLast((each) => each.atMs <= atMs)?.share ?? null)
      : null;
  const heardAtMs = (name: string, atMs: number): number => silenceAt(name, atMs)?.fromMs ?? atMs;

  const memberAt = (member: Member, atMs: number, leader: string): Member => {
    const name = member.server_name;
    const own = turns.filter((turn) => turn.member === name && turn.atMs <= atMs);
    const said = own.findLast(({ status }) => status !== undefined);
    const answered = own.findLast(({ answers }) => answers !== undefined);
    const since = (turn: Turn | undefined): Since => ({
      atMs: turn?.atMs ?? firstMs,
      witnessed: turn !== undefined,
    });
    const { vitals } = member;
    const readAtMs = heardAtMs(name, atMs);
    const share = vitals.fullestPool && fill(name, vitals.fullestPool.name, atMs);
    return {
      ...member,
      roles: [...(name === leader ? ['database-leader'] : []), ...member.roles.filter(isNoLeader)],
      status: said?.status ?? 'Online',
      message: said?.message ?? 'Fully operational',
      statusSince: since(said),
      probe: probeAt(member.probe, answered?.answers ?? true, since(answered), atMs),
      vitals: {
        ...vitals,
        stateAtMs: readAtMs,
        resourcesAtMs: readAtMs,
        poolsAtMs: readAtMs,
        uptimeS: vitals.uptimeS === null ? null : uptimeThen(vitals.uptimeS, endMs - readAtMs),
        fullestPool:
          vitals.fullestPool === null || share === null
            ? vitals.fullestPool
            : { ...vitals.fullestPool, usedBytes: share * vitals.fullestPool.totalBytes },
      },
    };
  };

  return {
    firstMs,
    stopped,
    noQuorum,
    turns: [...turns, ...leaders, ...fills]
      .map(({ atMs }) => Math.max(atMs, firstMs))
      .toSorted((a, b) => a - b),
    fill,
    answers: (name, atMs) => silenceAt(name, atMs) === undefined,
    at(atMs) {
      const listedAtMs = isIn(noQuorum, atMs) ? noQuorum.fromMs : atMs;
      const leading = leaders.filter((each) => each.atMs <= atMs);
      const leader = leading.at(-1) ?? { member: now.snapshot.leadership?.member ?? '', atMs: firstMs };
      const then = members.map((member) => memberAt(member, atMs, leader.member));
      const instances = now.instances.map((instance) => instanceAt(instance, then, atMs));
      const counts = countByMember(instances);
      const { parts, rings } = now.snapshot;
      const list = <T extends PartState>(part: T): T => listedThen(part, listedAtMs, atMs);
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
          state: readThen(rings.state, atMs),
          resources: readThen(rings.resources, atMs),
          pools: readThen(rings.pools, atMs),
          instances: readThen(rings.instances, listedAtMs),
          operations: readThen(rings.operations, listedAtMs),
          warnings: readThen(rings.warnings, listedAtMs),
          events: readThen(rings.events, atMs),
        },
        leadership: {
          member: leader.member,
          since: { atMs: leader.atMs, witnessed: leading.length > 1 },
          previous: leading.at(-2)?.member ?? null,
        },
        members: then.map((member) => ({
          ...member,
          vitals: { ...member.vitals, instances: counts.get(member.server_name) ?? member.vitals.instances },
        })),
        operations: [],
        warnings: [],
      };
      return {
        snapshot,
        instances,
        detail: (name) => detailThen(now.detail(name), heardAtMs(name, atMs), endMs),
        hardware(name) {
          const known = now.hardware(name);
          return known && { ...known, part: { ...known.part, observedAtMs: heardAtMs(name, atMs) } };
        },
      };
    },
  };
}

const isIn = ({ fromMs, toMs }: Span, atMs: number): boolean => fromMs <= atMs && atMs < toMs;

const isNoLeader = (role: string): boolean => role !== 'database-leader';

/** Clamps to one day, because the current uptime may be shorter than the story. */
const uptimeThen = (uptimeS: number, agoMs: number): number =>
  Math.max(Math.round(uptimeS - agoMs / SECOND_MS), DAY_MS / SECOND_MS);

const probeAt = (now: Probe, answers: boolean, since: Since, atMs: number): Probe => ({
  ...now,
  state: answers ? 'answering' : 'silent',
  latencyMs: answers ? now.latencyMs : null,
  failure: answers ? null : { kind: 'timeout', message: 'no response within 2000 ms' },
  observedAtMs: atMs,
  since,
});

const readThen = (ring: RingState, atMs: number): RingState => ({
  ...ring,
  observedAtMs: ring.observedAtMs === null ? null : atMs,
  failingSinceMs: null,
});

const listedThen = <T extends PartState>(part: T, listedAtMs: number, atMs: number): T =>
  listedAtMs === atMs
    ? { ...part, observedAtMs: atMs }
    : {
        ...part,
        status: 'failed',
        failure: { kind: 'blocked', message: 'no response within 2000 ms' },
        observedAtMs: listedAtMs,
        failingSinceMs: listedAtMs,
      };

/** An evacuated member's instances are stopped. LXD reports an offline member's instances as Error. */
function instanceAt(instance: Instance, members: readonly Member[], atMs: number): Instance {
  const home = members.find(({ server_name }) => server_name === instance.location);
  const lastUsedAtMs = instance.lastUsedAtMs === null ? null : Math.min(instance.lastUsedAtMs, atMs);
  if (home?.status === 'Offline') return { ...instance, lastUsedAtMs, status: 'Error' };
  const isAway = home?.status === 'Evacuated' && instance.status === 'Running';
  return { ...instance, lastUsedAtMs, status: isAway ? 'Stopped' : instance.status };
}

function detailThen(
  now: MemberDetail | undefined,
  readAtMs: number,
  endMs: number,
): MemberDetail | undefined {
  if (now === undefined) return undefined;
  const read = <T extends { part: PartState }>(told: T): T => ({
    ...told,
    part: { ...told.part, observedAtMs: readAtMs },
  });
  const { value } = now.state;
  const uptime = value?.sysinfo.uptime ?? null;
  const sysinfo = value && {
    ...value.sysinfo,
    uptime: uptime === null ? null : uptimeThen(uptime, endMs - readAtMs),
  };
  return {
    ...now,
    server: read(now.server),
    state: { ...read(now.state), value: value && sysinfo && { ...value, sysinfo } },
    pools: read(now.pools),
  };
}
