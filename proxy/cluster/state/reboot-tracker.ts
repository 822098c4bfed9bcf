/** Collects the evidence of each reboot, including those that happened while Rollcall was not running. */
import type { ObservedSnapshot } from '../../domain/instances/instance-evidence.ts';
import { isRunningStatus } from '../../domain/instances/instance-expectation.ts';
import { qualifiedName } from '../../domain/instances/instance-name.ts';
import { isEvacuatedByOperator, runningMaintenance } from '../../domain/maintenance/maintenance.ts';
import { DETECTION_MS, type Reboot } from '../../domain/members/reboot.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import type { Instance } from '../../wire/instance.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import type { Instances } from './instances.ts';

/** How long a reboot is withheld while instances start and the uptimes of other members are read. */
const MAX_WAIT_MS = 90_000;
/** Hosts that get their power back together boot this far apart, depending on their firmware. */
const BOOT_SPREAD_MS = 2 * MINUTE_MS;

/** A time without responses. The next reading of the uptime shows whether it was a reboot. */
type Interruption = Pick<Reboot, 'lastSeenAtMs' | 'downAtMs' | 'isPlanned'> & { backAtMs?: number };

type Tracked = { member: Member; interruption?: Interruption | undefined };

type Noticed = Required<Interruption> & Pick<Reboot, 'member' | 'bootAtMs'> & { noticedAtMs: number };

const isResponding = ({ probe }: Member): boolean => probe.state === 'answering';

const isOutOfService = (member: Member): boolean =>
  isEvacuatedByOperator(member) && runningMaintenance(member) === null;

const interruptionOf = (member: Member, lastSeenAtMs: number): Interruption => ({
  lastSeenAtMs: isResponding(member) ? lastSeenAtMs : member.probe.since.atMs,
  downAtMs: member.probe.state === 'silent' && member.probe.since.witnessed ? member.probe.since.atMs : null,
  isPlanned: isOutOfService(member),
});

/** Advances `entry` to `member`, and returns the reboot that lies between the two. */
function follow(entry: Tracked, member: Member, snapshot: ClusterSnapshot): Noticed | null {
  const { observedAtMs: nowMs, watchedSinceMs, rings } = snapshot;
  const { member: before, interruption } = entry;
  const { probe, host, vitals } = member;
  entry.member = member;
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
  return {
    ...known,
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

  const complete = (
    { noticedAtMs: _noticedAtMs, ...reboot }: Noticed,
    { members }: ClusterSnapshot,
  ): Reboot => {
    const { member: name, bootAtMs, lastSeenAtMs } = reboot;
    const member = members.find(({ server_name }) => server_name === name);
    const isInGap = lastSeenAtMs === gapStartMs;
    const isWithRollcall = isInGap && bootAtMs >= ownBootAtMs - BOOT_SPREAD_MS;
    const running = (list: readonly Instance[]): string[] =>
      list
        .filter((each) => isRunningStatus(each.status) && instances.readAtMs(each) > bootAtMs)
        .filter(({ createdAtMs, location }) => location !== name || (createdAtMs ?? 0) < bootAtMs)
        .map(qualifiedName);
    const moved = (member?.evacuatedBy === undefined ? null : instances.list())?.filter(
      ({ evacuatedFrom, location }) => evacuatedFrom === name && location !== name,
    );
    return {
      ...reboot,
      downAtMs: isWithRollcall ? gapStartMs : reboot.downAtMs,
      isWithRollcall,
      isUnclean: isWithRollcall && name === cluster.ownHost?.member,
      // An operator can also have evacuated the member while Rollcall was stopped.
      isPlanned:
        reboot.isPlanned || (isInGap && !isWithRollcall && member !== undefined && isOutOfService(member)),
      restarted: running(instances.on(name)),
      healed: running(moved ?? []),
    };
  };

  return (snapshot) => {
    const { members, parts, observedAtMs: nowMs } = snapshot;
    if (parts.members.status === 'pending') return snapshot;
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

    const [oldest] = noticed;
    if (oldest === undefined) return snapshot;
    const isComplete =
      parts.members.status === 'ok' &&
      [...tracked.values()].every(({ interruption }) => interruption?.backAtMs === undefined) &&
      noticed.every((each) => areInstancesSettled(each, snapshot, instances));
    if (!isComplete && nowMs - oldest.noticedAtMs < MAX_WAIT_MS) return snapshot;
    const reboots = noticed.map((each) => complete(each, snapshot));
    noticed = [];
    return { ...snapshot, reboots };
  };
}
