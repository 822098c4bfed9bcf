/** Compares two cluster snapshots. The resulting changes feed both the history and the activity list. */

import type { Change, ChangeKind } from '#core/wire/change.ts';
import type { ClusterSnapshot, Member, PartState } from '#core/wire/snapshot.ts';
import type { Level, Verdict } from '#core/wire/verdict.ts';
import { changedCertificate } from '../access/trust.ts';
import { rolesWithoutLeader } from '../database/roles.ts';
import { listsOfEdit } from '../edits/member-config.ts';
import { areGroupsFresh, isFresh, isProbeFresh, staleAfterMs } from '../freshness.ts';
import { MAINTENANCE_PHASES, formatStartNote } from '../maintenance/maintenance.ts';
import { predecessorsOf } from '../members/predecessors.ts';
import { hasSameListing, jsonEqual } from '../members/same-listing.ts';
import { isStandalone } from '../members/standalone.ts';
import { formatDuration } from '../text/duration.ts';
import { stripNumbers } from '../text/strip-numbers.ts';
import { assess } from '../verdict/assess.ts';
import { PART_RECOVERED } from './change.ts';
import { type MemberInSnapshot, healingChanges } from './healing.ts';
import { instanceProblemChanges, resourceChanges } from './problem-changes.ts';

type ComparedField = readonly [kind: ChangeKind, of: (member: Member) => string | readonly string[]];

const sorted = (items: readonly string[]): readonly string[] => items.toSorted();

const formatField = (fact: string | readonly string[]): string =>
  typeof fact === 'string' ? fact : fact.join(', ');

/**
 * The member fields to compare. `diffMember` handles `config`, `message` and the probe. The leader role is excluded
 * because leader changes are reported separately.
 */
const COMPARED_FIELDS: readonly ComparedField[] = [
  ['status', (member) => member.status],
  ['roles', (member) => sorted(rolesWithoutLeader(member.roles))],
  ['groups', (member) => sorted(member.groups)],
  ['failure-domain', (member) => member.failure_domain],
  ['description', (member) => member.description],

  ['architecture', (member) => member.architecture],
  ['url', (member) => member.url],
];

export type TimedVerdict = { atMs: number; level: Level; sentence: string };

const verdicts = new WeakMap<ClusterSnapshot, Verdict>();

/** Returns the verdict at the time the snapshot was taken. */
export const verdictOf = (snapshot: ClusterSnapshot): Verdict =>
  verdicts.get(snapshot) ?? assess(snapshot, snapshot.observedAtMs);

/**
 * Returns the verdict with its timestamp, or null until the cluster has responded for the first time.
 */
export function timedVerdictOf(snapshot: ClusterSnapshot): TimedVerdict | null {
  const verdict = assess(snapshot, snapshot.observedAtMs);
  verdicts.set(snapshot, verdict);
  const { level, sentence, reasons } = verdict;
  if (reasons.some(({ code }) => code === 'waiting')) return null;
  return { atMs: snapshot.observedAtMs, level, sentence };
}

/**
 * Returns the changes between two snapshots, using the timestamp of `after`. Membership changes come first,
 * then changes to each member, then cluster-wide changes. A member with the same URL and a new name counts as
 * renamed. Reading a value for the first time is not a change. `previous` is the last known verdict, which
 * may be older than `before`.
 */
export function diff(
  before: ClusterSnapshot,
  after: ClusterSnapshot,
  previous: TimedVerdict | null = timedVerdictOf(before),
  current: TimedVerdict | null = timedVerdictOf(after),
): Change[] {
  const changes: Change[] = [];
  const emit: EmitChange = (kind, member, old, now, { note = null, sinceMs }) => {
    changes.push({ atMs: after.observedAtMs, kind, member, before: old, after: now, note, sinceMs });
  };
  const predecessors =
    before.parts.members.observedAtMs === null ? new Map<Member, Member>() : diffNames(before, after, emit);
  for (const [member, old] of predecessors) diffMember([before, old], [after, member], emit);
  for (const change of instanceProblemChanges(before, after))
    emit(change.kind, change.member, change.before, change.after, change);
  diffLeader(before, after, predecessors, emit);
  diffCluster(before, after, emit);
  if (previous !== null && current !== null && previous.level !== current.level) {
    const sinceMs = gapStart(
      previous.atMs >= after.watchedSinceMs && current.atMs - previous.atMs <= staleAfterMs(after),
      previous.atMs,
    );
    emit('verdict', null, previous.level, current.level, { note: current.sentence, sinceMs });
  }
  return changes;
}

type Evidence = { note?: string | null; sinceMs: number | null };
type EmitChange = (
  kind: ChangeKind,
  member: string | null,
  previous: string | null,
  current: string | null,
  evidence: Evidence,
) => void;

/**
 * Computes a change's `sinceMs`: null if the change was observed live, otherwise the time of the last
 * observation.
 */
const gapStart = (observedLive: boolean, lastObservedMs: number | null): number | null =>
  observedLive ? null : lastObservedMs;

/** Data from before a proxy restart never counts as continuous observation, however recent it is. */
const observedSinceStart = (
  { observedAtMs }: Pick<PartState, 'observedAtMs'>,
  after: ClusterSnapshot,
): boolean => observedAtMs !== null && observedAtMs >= after.watchedSinceMs;

/** Computes `sinceMs` for changes that were detected in the member list. */
const listSinceMs = (before: ClusterSnapshot, after: ClusterSnapshot): number | null =>
  gapStart(
    observedSinceStart(before.parts.members, after) &&
      isFresh(before.parts.members, before, after.observedAtMs),
    before.parts.members.observedAtMs,
  );

/**
 * Emits added, renamed and removed members. Returns a map from each remaining member to its previous state.
 */
function diffNames(before: ClusterSnapshot, after: ClusterSnapshot, emit: EmitChange): Map<Member, Member> {
  const predecessorOf = predecessorsOf(before.members, after.members);
  const gone = new Set(before.members);
  const predecessors = new Map<Member, Member>();
  const sinceMs = listSinceMs(before, after);
  for (const member of after.members) {
    const name = member.server_name;
    const old = predecessorOf(member);
    if (old === undefined) {
      emit('member-added', name, null, member.url, { sinceMs });
      continue;
    }
    predecessors.set(member, old);
    gone.delete(old);
    if (old.server_name !== name) emit('member-renamed', name, old.server_name, name, { sinceMs });
  }
  for (const old of gone) emit('member-removed', old.server_name, old.url, null, { sinceMs });
  return predecessors;
}

function diffMember(
  [before, old]: MemberInSnapshot,
  [after, member]: MemberInSnapshot,
  emit: EmitChange,
): void {
  const name = member.server_name;
  const sinceMs = listSinceMs(before, after);
  for (const [kind, of] of hasSameListing(old, member) ? [] : COMPARED_FIELDS) {
    const [previous, current] = [of(old), of(member)];
    if (jsonEqual(previous, current)) continue;
    emit(kind, name, formatField(previous), formatField(current), {
      note: kind === 'status' ? member.message : null,
      sinceMs,
    });
  }
  if (!jsonEqual(old.config, member.config)) {
    const [previous, current] = listsOfEdit(old.config, member.config);
    if (previous !== current) emit('config', name, previous, current, { sinceMs });
  }
  for (const change of healingChanges([before, old], [after, member]))
    emit('healing', name, change.before, change.after, { sinceMs });
  const { maintenance } = member;
  if (
    maintenance !== undefined &&
    (maintenance.id !== old.maintenance?.id || maintenance.state !== old.maintenance.state)
  ) {
    const { kind, state, by, error } = maintenance;
    const note = state === 'running' && by !== null ? formatStartNote(by) : error;
    emit('maintenance', name, null, MAINTENANCE_PHASES[kind][state], { note, sinceMs });
  }
  // Skip the message if the status also changed, because the status change already includes it.
  if (
    old.status === member.status &&
    old.message !== member.message &&
    stripNumbers(old.message) !== stripNumbers(member.message)
  ) {
    emit('message', name, old.message, member.message, { sinceMs });
  }
  const { probe } = old;
  const probeSinceMs = gapStart(
    observedSinceStart(probe, after) && isProbeFresh(probe, before, after.observedAtMs),
    probe.observedAtMs,
  );
  if (
    old.probe.state !== member.probe.state &&
    old.probe.state !== 'pending' &&
    member.probe.state !== 'pending'
  ) {
    const note = member.probe.failure?.message ?? null;
    emit('answering', name, old.probe.state, member.probe.state, { note, sinceMs: probeSinceMs });
  }
  const [previous, current] = [old.probe.version, member.probe.version];
  if (previous !== null && current !== null && previous !== current)
    emit('version', name, previous, current, { sinceMs: probeSinceMs });
  diffHost(old, member, after.observedAtMs, emit);
  for (const change of resourceChanges(old, member, probeSinceMs))
    emit(change.kind, name, change.before, change.after, change);
}

/** A reboot includes a daemon restart, which is therefore not reported separately. */
function diffHost({ host: previous }: Member, member: Member, nowMs: number, emit: EmitChange): void {
  const { server_name: name, host } = member;
  if (previous === undefined || host === undefined || previous === host) return;
  const sinceMs = host.changedAfterMs ?? null;
  if (previous.bootAtMs !== null && host.bootAtMs !== null && host.bootAtMs !== previous.bootAtMs)
    emit('reboot', name, null, null, { note: `uptime ${formatDuration(nowMs - host.bootAtMs)}`, sinceMs });
  else if (previous.pid !== host.pid) emit('daemon-restart', name, null, null, { sinceMs });
  if (previous.kernel !== host.kernel) emit('kernel', name, previous.kernel, host.kernel, { sinceMs });
}

/** Detects a leader change. Renaming the current leader does not count as one. */
function diffLeader(
  before: ClusterSnapshot,
  after: ClusterSnapshot,
  predecessors: ReadonlyMap<Member, Member>,
  emit: EmitChange,
): void {
  const [previous, current] = [before.leadership?.member ?? null, after.leadership?.member ?? null];
  if (previous === null || current === null || previous === current) return;
  const renamed = [...predecessors].some(
    ([member, old]) => old.server_name === previous && member.server_name === current,
  );
  if (!renamed) emit('leader', current, previous, current, { sinceMs: listSinceMs(before, after) });
}

function diffCluster(before: ClusterSnapshot, after: ClusterSnapshot, emit: EmitChange): void {
  const { groups: listed } = before.parts;
  if (listed.observedAtMs !== null) {
    const [previous, current] = [before, after].map(({ groups }) =>
      sorted(groups.map((group) => group.name)),
    );
    if (previous !== undefined && current !== undefined && !jsonEqual(previous, current)) {
      const sinceMs = gapStart(
        observedSinceStart(listed, after) && areGroupsFresh(listed, before, after.observedAtMs),
        listed.observedAtMs,
      );
      emit('cluster-groups', null, formatField(previous), formatField(current), { sinceMs });
    }
  }
  const wasPolling = isFresh(before, before, after.observedAtMs);
  const sinceMs = gapStart(wasPolling, before.observedAtMs);
  diffTrust(before, after, sinceMs, emit);
  for (const part of ['server', 'cluster', 'members', 'groups'] as const) {
    if (part !== 'server' && isStandalone(after)) continue;
    diffPart(part, before.parts[part], after.parts[part], sinceMs, emit);
  }
}

const PIN_NOTES = {
  settings: 'accepted in the configuration',
  cluster: 'announced by the cluster over a connection with the old certificate',
  authority: 'issued by the configured certificate authority',
} as const;

/**
 * Detects certificate changes. The certificate that servers present is tracked separately from the pinned
 * one, which changes only after Rollcall accepts the new certificate.
 */
function diffTrust(
  before: ClusterSnapshot,
  after: ClusterSnapshot,
  sinceMs: number | null,
  emit: EmitChange,
): void {
  const step = (
    kind: 'certificate' | 'pin',
    previous: string | null,
    current: string | null,
    note: string,
  ): void => {
    if (previous !== null && current !== null && previous !== current)
      emit(kind, null, previous, current, { note, sinceMs });
  };
  const [previous, current] = [before, after].map(
    (snapshot) => changedCertificate(snapshot)?.fingerprint ?? snapshot.trust.pin,
  );
  const isPinned = current === after.trust.pin;
  step(
    'certificate',
    previous ?? null,
    current ?? null,
    isPinned ? 'the pinned certificate' : 'not the pinned certificate, so Rollcall sends no requests',
  );
  step('pin', before.trust.pin, after.trust.pin, PIN_NOTES[after.trust.pinBy ?? 'settings']);
}

const PART_NAMES = {
  server: '/1.0',
  cluster: 'cluster',
  members: 'member list',
  groups: 'cluster groups',
} as const;

function diffPart(
  part: keyof typeof PART_NAMES,
  old: PartState,
  now: PartState,
  sinceMs: number | null,
  emit: EmitChange,
): void {
  if (old.status === now.status || old.status === 'pending') return;
  emit('part', null, PART_NAMES[part], now.status === 'ok' ? PART_RECOVERED : now.status, {
    note: now.failure?.message ?? null,
    sinceMs,
  });
}
