/** Runs the disruption reducer for each member, and sets the member fields that derive from its result. */

import os from 'node:os';
import { nextDisruption } from '#core/domain/disruptions/disruption.ts';
import { type HostReading, compareHosts } from '#core/domain/disruptions/host-identity.ts';
import type { Crash } from '#core/domain/disruptions/observation.ts';
import { failsProbe } from '#core/domain/disruptions/outage.ts';
import { disruptionId } from '#core/domain/maintenance/maintenance.ts';
import { hasNoRoute, isHeardByCluster, isInService } from '#core/domain/members/member-status.ts';
import { jsonEqual } from '#core/domain/members/same-listing.ts';
import type { Outage } from '#core/wire/disruption.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { ClusterSnapshot, Member, PartState, Probe } from '#core/wire/snapshot.ts';
import type { InstanceStates } from './instance-tracker.ts';

export type DisruptionsDeps = {
  /** The state from history. */
  first: ClusterSnapshot;
  /** Whether the process that recorded `first` ended without shutting down. */
  wasKilled: boolean;
  serverOf(url: string): {
    part: PartState;
    value: { server_pid: number | null; kernel_version: string } | null;
  };
  states: Pick<InstanceStates, 'startupOf' | 'shutdownOf' | 'stoppingSince'>;
  dismissed(): ReadonlyMap<string, string | null>;
};

/** `input` is kept so that an unchanged member stays the same object, which several consumers rely on. */
type Tracked = { input?: Member; output: Member; seenAtMs: number; known: HostReading | undefined };

function localBootOf(
  { server_name }: Member,
  { cluster: { ownHost }, observedAtMs }: ClusterSnapshot,
): number | null {
  const isLocal = ownHost?.member === server_name && ownHost.instance === undefined;
  return isLocal ? Math.round(observedAtMs - os.uptime() * 1000) : null;
}

/** LXD 5.0 reports no uptime, but Rollcall knows that of the machine that it runs on. */
function bootOf(member: Member, snapshot: ClusterSnapshot): { atMs: number; readAtMs: number } | undefined {
  const { stateAtMs, uptimeS } = member.vitals;
  if (stateAtMs !== null && uptimeS !== null)
    return { atMs: Math.round(stateAtMs - uptimeS * 1000), readAtMs: stateAtMs };
  const atMs = snapshot.rings.state.status === 'unsupported' ? localBootOf(member, snapshot) : null;
  return atMs === null ? undefined : { atMs, readAtMs: snapshot.observedAtMs };
}

function resume(stored: Member, gapAtMs: number): Tracked {
  const { host, probe } = stored;
  const seenAtMs = failsProbe(probe) ? probe.since.atMs : gapAtMs;
  const known = host && { host, daemonAtMs: seenAtMs, uptimeAtMs: host.bootAtMs === null ? null : seenAtMs };
  return { output: stored, seenAtMs, known };
}

/** A probe keeps its start across a data gap, unless the host is known to have been away in it. */
function withReturn(probe: Probe, outage: Outage | undefined): Probe {
  const atMs = (outage?.contact === 'booting' || outage?.rebooted) && outage.backAtMs;
  return atMs && probe.state === 'answering' && probe.since.atMs < atMs
    ? { ...probe, since: { atMs, witnessed: false } }
    : probe;
}

function withFields(member: Member, disruption: Member['disruption'], host: Member['host']): Member {
  const {
    evacuatedBy: _evacuatedBy,
    pendingReboot: _pendingReboot,
    disruption: _disruption,
    ...rest
  } = member;
  const isHealed = disruption?.healed === true && disruption.phase !== 'over' && !isInService(member.status);
  return {
    ...rest,
    probe: withReturn(member.probe, disruption?.outage),
    ...(isHealed && { evacuatedBy: 'cluster' }),
    ...(host && { host }),
    ...(disruption && { disruption }),
  };
}

/** The returned pass takes the events that have arrived since its previous call. */
export function trackDisruptions(
  deps: DisruptionsDeps,
): (snapshot: ClusterSnapshot, events: readonly LifecycleEvent[]) => ClusterSnapshot {
  const { observedAtMs: gapAtMs, cluster, members: stored } = deps.first;
  /** Keyed by member URL, which does not change when the member is renamed. */
  let tracked = new Map(stored.map((member) => [member.url, resume(member, gapAtMs)]));
  const ownUrl = stored.find(({ server_name }) => server_name === cluster.ownHost?.member)?.url;

  const crashFor = (url: string): Crash | null => {
    if (!deps.wasKilled || ownUrl === undefined) return null;
    const { bootAtMs = null, lastSeenAtMs = 0 } = tracked.get(ownUrl)?.output.disruption?.outage ?? {};
    const isInGap = lastSeenAtMs <= gapAtMs && (bootAtMs ?? 0) >= gapAtMs;
    return { atMs: gapAtMs, isOwnHost: url === ownUrl, ownBootAtMs: isInGap ? bootAtMs : null };
  };

  const readHost = (member: Member, snapshot: ClusterSnapshot): HostReading | undefined => {
    const { value: server, part } = deps.serverOf(member.url);
    if (server === null || part.observedAtMs === null || failsProbe(member.probe)) return undefined;
    const boot = bootOf(member, snapshot);
    return {
      host: { pid: server.server_pid, kernel: server.kernel_version, bootAtMs: boot?.atMs ?? null },
      daemonAtMs: part.observedAtMs,
      uptimeAtMs: boot?.readAtMs ?? null,
    };
  };

  const advance = (member: Member, snapshot: ClusterSnapshot, isHealed: boolean): Tracked => {
    const { observedAtMs: nowMs, watchedSinceMs } = snapshot;
    const { url, server_name: name, probe } = member;
    const entry = tracked.get(url);
    const previous = entry?.output;
    const before = previous?.disruption;
    const isProbed = (probe.observedAtMs ?? Infinity) >= watchedSinceMs;
    const respondedAtMs = hasNoRoute(probe) ? deps.serverOf(url).part.observedAtMs : probe.observedAtMs;
    const seenAtMs = (isProbed && !failsProbe(probe) ? respondedAtMs : null) ?? entry?.seenAtMs ?? nowMs;
    const read = isProbed ? readHost(member, snapshot) : undefined;
    const { known, restart } = read
      ? compareHosts(entry?.known, read, watchedSinceMs)
      : { known: entry?.known, restart: null };
    const next = nextDisruption(before, {
      nowMs,
      watchedSinceMs,
      cluster: snapshot.cluster,
      member,
      previous,
      isProbed,
      followsGap: (previous?.probe.observedAtMs ?? Infinity) < watchedSinceMs,
      seenAtMs,
      isHeard: isHeardByCluster(member, snapshot),
      restart,
      uptimeAtMs: known?.uptimeAtMs ?? null,
      crash: crashFor(url),
      localBootAtMs: failsProbe(probe) ? localBootOf(member, snapshot) : null,
      bootedAfterMs:
        entry && !entry.input && (localBootOf(member, snapshot) ?? 0) > gapAtMs ? entry.seenAtMs : null,
      isHealed,
      mayHeal: snapshot.cluster.hasHealing !== false,
      isDismissed: before?.cause === 'unknown' && deps.dismissed().has(disruptionId(name, before)),
      startup: before?.phase === 'starting' ? deps.states.startupOf(name, snapshot) : null,
      stoppingSince: (afterMs) => deps.states.stoppingSince(name, afterMs, snapshot),
      shutdownBefore: (outage) => deps.states.shutdownOf(name, outage),
    });
    const disruption = jsonEqual(before, next) ? before : next;
    // A new process is published once the uptime has shown whether to log it as a restart or as a reboot.
    const awaitsUptime =
      (disruption?.phase === 'starting' || disruption?.phase === 'away') &&
      disruption.outage?.rebooted === null &&
      known?.uptimeAtMs !== null;
    const host = (awaitsUptime ? previous?.host : undefined) ?? known?.host;
    const isSame = previous && entry.input === member && disruption === before && host === previous.host;
    return {
      input: member,
      output: isSame ? previous : withFields(member, disruption, host),
      seenAtMs,
      known,
    };
  };

  return (snapshot, events) => {
    // Until the first poll ends, the members are those from history.
    if (snapshot.parts.members.status === 'pending') return snapshot;
    const healed = events.flatMap(({ action, subject }) =>
      action === 'cluster-member-healed' ? subject : [],
    );
    const entries = snapshot.members.map((each) =>
      advance(each, snapshot, healed.includes(each.server_name)),
    );
    tracked = new Map(entries.map((entry) => [entry.output.url, entry]));
    return { ...snapshot, members: entries.map(({ output }) => output) };
  };
}
