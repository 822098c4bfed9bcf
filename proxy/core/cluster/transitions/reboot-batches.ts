/** Holds back reboots until their outcome is known, so that hosts that failed together share one report. */

import { isVoter } from '#core/domain/database/roles.ts';
import { downtimeParams } from '#core/domain/instances/downtime.ts';
import type { ObservedSnapshot } from '#core/domain/instances/instance-evidence.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { type InstanceRecord, diagnosisOf, wasDownBeforeHost } from '#core/domain/instances/interruption.ts';
import type { Reboot } from '#core/domain/members/reboot.ts';
import type { PendingReboot } from '#core/wire/host.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';

/** The record of a reboot replaces that of the member's previous one, which alerts must have read by then. */
const HOLD_MS = 10_000;
/** A member whose instances stay unreadable must not hold back a report forever. */
const MAX_WAIT_MS = 90_000;

function pendingOf({ server_name, disruption }: Member, first: ClusterSnapshot): PendingReboot | undefined {
  const outage = disruption?.outage;
  if (outage === undefined || outage.bootAtMs === null) return undefined;
  const { bootAtMs, lastSeenAtMs, since, withRollcall, shutDownAtMs } = outage;
  const voters = withRollcall ? first.members.filter(({ roles }) => isVoter(roles)) : [];
  return {
    bootAtMs,
    lastSeenAtMs,
    downAtMs: shutDownAtMs ?? (withRollcall || (since.witnessed && !outage.wasHeard) ? lastSeenAtMs : null),
    backAtMs: Math.max(bootAtMs, outage.backAtMs ?? 0),
    isWithRollcall: withRollcall,
    voters: voters.map((voter) => voter.server_name),
    isUnclean: withRollcall && server_name === first.cluster.ownHost?.member,
    isPlanned: outage.planned,
    ...(shutDownAtMs !== undefined && { isShutdown: true }),
  };
}

function withInstances(member: string, reboot: PendingReboot, records: readonly InstanceRecord[]): Reboot {
  const own = records.filter(({ by }) => by?.kind === 'outage' && by.member === member);
  const [restarted = [], healed = []] = ['restarted', 'healed'].map((result) =>
    own.filter(
      ({ state }) => state.is === 'running' && state.result === result && state.atMs >= reboot.lastSeenAtMs,
    ),
  );
  return {
    ...reboot,
    member,
    restarted: restarted.map(qualifiedName).toSorted(),
    healed: healed.map(qualifiedName).toSorted(),
    downtimes: { ...downtimeParams('restarted', restarted), ...downtimeParams('healed', healed) },
  };
}

function withOwnGap(
  reboot: Reboot,
  first: ClusterSnapshot,
  { watchedSinceMs: gapToMs }: ClusterSnapshot,
): Reboot {
  const { member, bootAtMs, downtimes } = reboot;
  const { cluster, observedAtMs: gapFromMs } = first;
  const isOwn = member === cluster.ownHost?.member && gapFromMs <= bootAtMs && bootAtMs <= gapToMs;
  return isOwn ? { ...reboot, downtimes: { ...downtimes, gapFromMs, gapToMs } } : reboot;
}

function isSettled(member: Member, snapshot: ClusterSnapshot, records: readonly InstanceRecord[]): boolean {
  const { server_name: name, disruption, probe, host } = member;
  if ((probe.observedAtMs ?? Infinity) < snapshot.watchedSinceMs) return false;
  // Only the uptime of Rollcall's own host shows whether the others went down with it.
  if (disruption?.phase === 'away')
    return disruption.outage?.backAtMs === null && !disruption.outage.withRollcall;
  if (disruption?.phase !== 'starting') return true;
  return (
    disruption.quietAtMs !== null &&
    (disruption.outage?.rebooted !== null || host?.bootAtMs === null) &&
    !records.some(({ by, state }) => by?.kind === 'outage' && by.member === name && state.is === 'excused')
  );
}

const interruptionId = (record: InstanceRecord): string => `${qualifiedName(record)}@${record.noticedAtMs}`;

/** A record loses its diagnosis when the instance runs again, so `known` carries it over. */
function findOwnFailures(records: readonly InstanceRecord[], known?: ReadonlySet<string>): Set<string> {
  const failures = records.filter((each) => {
    const diagnosis = diagnosisOf(each);
    return diagnosis ? diagnosis.cause === undefined : known?.has(interruptionId(each));
  });
  return new Set(failures.map(interruptionId));
}

/** `first` is the state from history. The returned pass sets `pendingReboot`, and `reboots` when they are due. */
export function batchReboots(
  first: ClusterSnapshot,
  records: () => readonly InstanceRecord[],
): (snapshot: ObservedSnapshot) => ObservedSnapshot {
  const knownBoots = new Map(first.members.map(({ url, disruption }) => [url, disruption?.outage?.bootAtMs]));
  const pending = new Map(
    first.members.flatMap(({ server_name, pendingReboot }) =>
      pendingReboot ? [[server_name, pendingReboot]] : [],
    ),
  );
  /** The reboots that the previous process did not get to report are due at once. */
  let dueAtMs = pending.size > 0 ? 0 : Infinity;
  let heldUntilMs = 0;
  /** The instances that have started again. Another outage can replace their records before the report is due. */
  const started = new Map<string, InstanceRecord>();
  let ownFailures = findOwnFailures(records());

  return (snapshot) => {
    const { members, parts, observedAtMs: nowMs } = snapshot;
    if (parts.members.status === 'pending') return snapshot;
    const isComplete = (): boolean =>
      parts.members.status === 'ok' && members.every((each) => isSettled(each, snapshot, records()));
    const found = members.flatMap((member) => {
      const reboot = pendingOf(member, first);
      return reboot ? { member, reboot, isNew: reboot.bootAtMs !== knownBoots.get(member.url) } : [];
    });
    for (const { member, reboot, isNew } of found) {
      if (!pending.has(member.server_name)) continue;
      if (isNew) dueAtMs = 0;
      else if (dueAtMs > 0) pending.set(member.server_name, reboot);
    }
    const added = found.filter(({ isNew }) => isNew);
    ownFailures = findOwnFailures(records(), ownFailures);
    for (const record of pending.size + added.length > 0 ? records() : [])
      if (
        record.by?.kind === 'outage' &&
        record.state.is === 'running' &&
        record.state.result !== 'keptRunning' &&
        !(ownFailures.has(interruptionId(record)) && wasDownBeforeHost(record))
      )
        started.set(qualifiedName(record), record);
    const isDue =
      pending.size > 0 && (nowMs >= dueAtMs || (nowMs >= heldUntilMs && added.length === 0 && isComplete()));
    const reboots = isDue
      ? [...pending].map(([name, reboot]) =>
          withOwnGap(withInstances(name, reboot, [...started.values()]), first, snapshot),
        )
      : [];
    if (isDue) {
      pending.clear();
      started.clear();
      [dueAtMs, heldUntilMs] = [Infinity, nowMs + HOLD_MS];
    }
    for (const { member, reboot } of added) {
      knownBoots.set(member.url, reboot.bootAtMs);
      pending.set(member.server_name, reboot);
      dueAtMs = Math.min(dueAtMs, nowMs + MAX_WAIT_MS);
    }
    if (pending.size === 0) return { ...snapshot, reboots };
    const marked = members.map((member) => {
      const pendingReboot = pending.get(member.server_name);
      return pendingReboot ? { ...member, pendingReboot } : member;
    });
    return { ...snapshot, members: marked, reboots };
  };
}
