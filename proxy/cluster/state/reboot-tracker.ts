/** Collects the evidence of each reboot, including those that happened while Rollcall was not running. */
import { isVoter } from '../../domain/database/roles.ts';
import type { ObservedSnapshot } from '../../domain/instances/instance-evidence.ts';
import { isRunningStatus } from '../../domain/instances/instance-expectation.ts';
import { qualifiedName } from '../../domain/instances/instance-name.ts';
import { isEvacuatedByOperator, runningMaintenance } from '../../domain/maintenance/maintenance.ts';
import { DETECTION_MS, type Reboot } from '../../domain/members/reboot.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import type { PendingReboot } from '../../wire/host.ts';
import type { Instance } from '../../wire/instance.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import type { Instances } from './instances.ts';

/** How long a reboot is withheld while instances start and the uptimes of other members are read. */
const MAX_WAIT_MS = 90_000;
/** The record of a reboot replaces that of the member's previous one, which alerts must have read by then. */
const HOLD_MS = 10_000;
/** Hosts that get their power back together boot this far apart, depending on their firmware. */
const BOOT_SPREAD_MS = 2 * MINUTE_MS;

/** A time without responses. The next reading of the uptime shows whether it was a reboot. */
type Interruption = Pick<Reboot, 'lastSeenAtMs' | 'downAtMs' | 'isPlanned'> & { backAtMs?: number };

type Tracked = {
  member: Member;
  interruption?: Interruption | undefined;
  /** The latest time that the member spent evacuated, from its first response in that state. */
  evacuated?: { fromMs: number; toMs: number };
};

type Noticed = Required<Interruption> & Pick<Reboot, 'member' | 'bootAtMs'> & { noticedAtMs: number };

type ByMember = ReadonlyMap<string, PendingReboot>;

const isResponding = ({ probe }: Member): boolean => probe.state === 'answering';

const isOutOfService = (member: Member): boolean =>
  isEvacuatedByOperator(member) && runningMaintenance(member) === null;

const interruptionOf = (member: Member, lastSeenAtMs: number): Interruption => ({
  // An unexpected response, such as a rejected certificate, also shows that the host is up.
  lastSeenAtMs:
    isResponding(member) || member.probe.state === 'wrong' ? lastSeenAtMs : member.probe.since.atMs,
  downAtMs: member.probe.state === 'silent' && member.probe.since.witnessed ? member.probe.since.atMs : null,
  isPlanned: isOutOfService(member),
});

/** Advances `entry` to `member`, and returns the reboot that lies between the two. */
function follow(entry: Tracked, member: Member, snapshot: ClusterSnapshot): Noticed | null {
  const { observedAtMs: nowMs, watchedSinceMs, rings } = snapshot;
  const { member: before, interruption } = entry;
  const { probe, host, vitals } = member;
  entry.member = member;
  if (entry.evacuated?.toMs === Infinity) {
    if (!isOutOfService(member)) entry.evacuated.toMs = nowMs;
  } else if (isOutOfService(member) && isResponding(member))
    entry.evacuated = { fromMs: nowMs, toMs: Infinity };
  if (probe.state === 'silent') entry.interruption ??= interruptionOf(member, nowMs);
  if (interruption !== undefined) {
    if (!isResponding(member)) delete interruption.backAtMs;
    else if ((probe.observedAtMs ?? 0) >= watchedSinceMs)
      interruption.backAtMs ??= probe.since.atMs >= watchedSinceMs ? probe.since.atMs : nowMs;
  }

  const bootAtMs = host?.bootAtMs ?? null;
  if (bootAtMs === null || bootAtMs === (before.host?.bootAtMs ?? bootAtMs)) {
    const readAtMs = rings.state.status === 'unsupported' ? nowMs - DETECTION_MS : (vitals.stateAtMs ?? 0);
    if (readAtMs > (interruption?.backAtMs ?? Infinity)) entry.interruption = undefined;
    return null;
  }
  entry.interruption = undefined;
  const known = interruption ?? interruptionOf(before, before.vitals.stateAtMs ?? bootAtMs);
  // The restore can start before the new uptime is read.
  const { fromMs = Infinity, toMs = 0 } = entry.evacuated ?? {};
  return {
    ...known,
    isPlanned: known.isPlanned || (bootAtMs >= fromMs && bootAtMs <= toMs),
    member: member.server_name,
    bootAtMs,
    backAtMs: Math.max(bootAtMs, known.backAtMs ?? nowMs),
    noticedAtMs: nowMs,
  };
}

function areInstancesSettled(
  { member, bootAtMs }: Noticed,
  { rings, instanceProblems = [] }: ClusterSnapshot,
  instances: Instances,
): boolean {
  if (rings.instances.status === 'refused') return true;
  const failed = new Set(instanceProblems.map(qualifiedName));
  return (
    instances.list() !== null &&
    instances.on(member).every((each) => instances.readAtMs(each) > bootAtMs) &&
    instances
      .absences()
      .every((each) => each.member !== member || each.work || failed.has(qualifiedName(each)))
  );
}

function withPending(snapshot: ObservedSnapshot, reboots: ByMember): ObservedSnapshot {
  if (reboots.size === 0) return snapshot;
  const members = snapshot.members.map((member) => {
    const pendingReboot = reboots.get(member.server_name);
    return pendingReboot ? { ...member, pendingReboot } : member;
  });
  return { ...snapshot, members };
}

const complete = (reboots: ByMember, { members }: ClusterSnapshot, instances: Instances): Reboot[] =>
  [...reboots].map(([name, reboot]) => {
    const member = members.find(({ server_name }) => server_name === name);
    const running = (list: readonly Instance[]): string[] =>
      list
        .filter((each) => isRunningStatus(each.status) && instances.readAtMs(each) > reboot.bootAtMs)
        .filter(({ createdAtMs, location }) => location !== name || (createdAtMs ?? 0) < reboot.bootAtMs)
        .map(qualifiedName);
    const moved = (member?.evacuatedBy === undefined ? null : instances.list())?.filter(
      ({ evacuatedFrom, location }) => evacuatedFrom === name && location !== name,
    );
    return { ...reboot, member: name, restarted: running(instances.on(name)), healed: running(moved ?? []) };
  });

/** `first` is the state from history. `wasKilled` means that the process that wrote it did not shut down. */
export function createRebootTracker(
  first: ClusterSnapshot,
  wasKilled: boolean,
  instances: Instances,
): (snapshot: ObservedSnapshot) => ObservedSnapshot {
  const { observedAtMs: gapStartMs, cluster } = first;
  let tracked = new Map<string, Tracked>(
    first.members.map((member) => [member.url, { member, interruption: interruptionOf(member, gapStartMs) }]),
  );
  let noticed: Noticed[] = [];
  /** The boot of Rollcall's host, if the failure of that host began the data gap. */
  let ownBootAtMs = Infinity;
  /** The reboots that the previous process noticed but did not record. */
  let inherited: ByMember = new Map(
    first.members.flatMap(({ server_name, pendingReboot }) =>
      pendingReboot ? [[server_name, pendingReboot]] : [],
    ),
  );
  let heldUntilMs = 0;
  const voters = first.members.filter(({ roles }) => isVoter(roles)).map(({ server_name }) => server_name);

  const explain = (
    { noticedAtMs: _noticedAtMs, member: name, ...reboot }: Noticed,
    { members }: ClusterSnapshot,
  ): PendingReboot => {
    const member = members.find(({ server_name }) => server_name === name);
    const isInGap = reboot.lastSeenAtMs === gapStartMs;
    const isWithRollcall = isInGap && reboot.bootAtMs >= Math.max(gapStartMs, ownBootAtMs - BOOT_SPREAD_MS);
    return {
      ...reboot,
      downAtMs: isWithRollcall ? gapStartMs : reboot.downAtMs,
      isWithRollcall,
      voters: isWithRollcall ? voters : [],
      isUnclean: isWithRollcall && name === cluster.ownHost?.member,
      // An operator can also have evacuated the member while Rollcall was stopped.
      isPlanned:
        reboot.isPlanned || (isInGap && !isWithRollcall && member !== undefined && isOutOfService(member)),
    };
  };

  return (snapshot) => {
    const { members, parts, observedAtMs: nowMs } = snapshot;
    if (parts.members.status === 'pending') return withPending(snapshot, inherited);
    const before = tracked;
    tracked = new Map();
    for (const member of members) {
      const entry = before.get(member.url) ?? { member };
      tracked.set(member.url, entry);
      const reboot = follow(entry, member, snapshot);
      if (reboot === null) continue;
      noticed.push(reboot);
      if (wasKilled && reboot.member === cluster.ownHost?.member && reboot.lastSeenAtMs === gapStartMs)
        ownBootAtMs = reboot.bootAtMs;
    }

    const pending = new Map(noticed.map((each) => [each.member, explain(each, snapshot)]));
    if (inherited.size > 0) {
      const reboots = complete(inherited, snapshot, instances);
      inherited = new Map();
      heldUntilMs = nowMs + HOLD_MS;
      return { ...withPending(snapshot, pending), reboots };
    }
    const [oldest] = noticed;
    if (oldest === undefined) return snapshot;
    const isComplete =
      nowMs >= heldUntilMs &&
      parts.members.status === 'ok' &&
      [...tracked.values()].every(({ interruption }) => interruption?.backAtMs === undefined) &&
      noticed.every((each) => areInstancesSettled(each, snapshot, instances));
    if (!isComplete && nowMs - oldest.noticedAtMs < MAX_WAIT_MS) return withPending(snapshot, pending);
    noticed = [];
    return { ...snapshot, reboots: complete(pending, snapshot, instances) };
  };
}
