/**
 * Computes the changes between two snapshots. The history and the activity list both come from these changes.
 */
import { assess } from './assess.ts';
import type { Change, ChangeKind } from '../wire/change.ts';
import { areGroupsFresh, isFresh, isProbeFresh, staleAfterMs } from './freshness.ts';
import { MAINTENANCE_PHASES } from './maintenance.ts';
import { predecessorsOf } from './predecessors.ts';
import { rolesWithoutLeading } from './roles.ts';
import { isListedAlike, same } from './same-listing.ts';
import type { Found } from './reasons/rules.ts';
import type { ClusterSnapshot, Member, PartState } from '../wire/snapshot.ts';
import { steadyWords } from './steady-words.ts';
import { changedCertificate } from './trust.ts';
import type { Level, Verdict } from '../wire/verdict.ts';

/** A compared field. Its value is a string or a sorted list of strings. */
type Fact = readonly [kind: ChangeKind, of: (member: Member) => string | readonly string[]];

const sorted = (items: readonly string[]): readonly string[] => items.toSorted();
const entries = (config: Readonly<Record<string, string>>): readonly string[] =>
  sorted(Object.entries(config).map(([key, value]) => `${key}=${value}`));

const inWords = (fact: string | readonly string[]): string =>
  typeof fact === 'string' ? fact : fact.join(', ');

/**
 * The member fields to compare. `message` and the probe are handled in `diffMember`. The leader role is
 * excluded because a leader change has its own kind.
 */
const FACTS: readonly Fact[] = [
  ['status', (member) => member.status],
  ['roles', (member) => sorted(rolesWithoutLeading(member.roles))],
  ['groups', (member) => sorted(member.groups)],
  ['failure-domain', (member) => member.failure_domain],
  ['description', (member) => member.description],
  ['config', (member) => entries(member.config)],
  ['architecture', (member) => member.architecture],
  ['url', (member) => member.url],
];

export type Judged = { atMs: number; level: Level; sentence: string };

const verdicts = new WeakMap<ClusterSnapshot, Verdict>();

/** Returns the verdict at the time the snapshot was taken. */
export const verdictOf = (snapshot: ClusterSnapshot): Verdict =>
  verdicts.get(snapshot) ?? assess(snapshot, snapshot.observedAtMs);

/**
 * Returns null while the first response from the cluster is pending. Pass `found` to reuse rule results that
 * are already computed.
 */
export function judge(snapshot: ClusterSnapshot, found?: Found): Judged | null {
  const verdict = assess(snapshot, snapshot.observedAtMs, found);
  verdicts.set(snapshot, verdict);
  const { level, sentence, reasons } = verdict;
  if (reasons.some(({ code }) => code === 'waiting')) return null;
  return { atMs: snapshot.observedAtMs, level, sentence };
}

/**
 * Returns the changes from `before` to `after`, timestamped with `after`. Membership changes come first, then
 * member changes in list order, then cluster changes. A member with the same URL and a new name counts as
 * renamed. The first observation of a part, probe or version is not a change. `previous` is the last known
 * verdict, which may be older than `before`.
 */
export function diff(
  before: ClusterSnapshot,
  after: ClusterSnapshot,
  was: Judged | null = judge(before),
  is: Judged | null = judge(after),
): Change[] {
  const changes: Change[] = [];
  const tell: Tell = (kind, member, old, now, { note = null, sinceMs }) => {
    changes.push({ atMs: after.observedAtMs, kind, member, before: old, after: now, note, sinceMs });
  };
  const predecessors =
    before.parts.members.observedAtMs === null ? new Map<Member, Member>() : diffNames(before, after, tell);
  for (const [member, old] of predecessors) diffMember([before, old], [after, member], tell);
  diffLeader(before, after, predecessors, tell);
  diffCluster(before, after, tell);
  if (was !== null && is !== null && was.level !== is.level) {
    const sinceMs = unlessSeen(
      was.atMs >= after.watchedSinceMs && is.atMs - was.atMs <= staleAfterMs(after),
      was.atMs,
    );
    tell('verdict', null, was.level, is.level, { note: is.sentence, sinceMs });
  }
  return changes;
}

type Evidence = { note?: string | null; sinceMs: number | null };
type Tell = (
  kind: ChangeKind,
  member: string | null,
  was: string | null,
  is: string | null,
  evidence: Evidence,
) => void;

/**
 * Computes a change's `sinceMs`: null if the change was observed live, otherwise the time of the last
 * observation.
 */
const unlessSeen = (seen: boolean, lastSightMs: number | null): number | null => (seen ? null : lastSightMs);

/** Data from before a proxy restart never counts as continuous observation, however recent it is. */
const ofThisRun = ({ observedAtMs }: Pick<PartState, 'observedAtMs'>, after: ClusterSnapshot): boolean =>
  observedAtMs !== null && observedAtMs >= after.watchedSinceMs;

/** The `sinceMs` for changes that come from the member list. */
const listSinceMs = (before: ClusterSnapshot, after: ClusterSnapshot): number | null =>
  unlessSeen(
    ofThisRun(before.parts.members, after) && isFresh(before.parts.members, before, after.observedAtMs),
    before.parts.members.observedAtMs,
  );

/**
 * Emits added, renamed and removed members. Returns a map from each remaining member to its previous state.
 */
function diffNames(before: ClusterSnapshot, after: ClusterSnapshot, tell: Tell): Map<Member, Member> {
  const predecessorOf = predecessorsOf(before.members, after.members);
  const gone = new Set(before.members);
  const predecessors = new Map<Member, Member>();
  const sinceMs = listSinceMs(before, after);
  for (const member of after.members) {
    const name = member.server_name;
    const old = predecessorOf(member);
    if (old === undefined) {
      tell('member-added', name, null, member.url, { sinceMs });
      continue;
    }
    predecessors.set(member, old);
    gone.delete(old);
    if (old.server_name !== name) tell('member-renamed', name, old.server_name, name, { sinceMs });
  }
  for (const old of gone) tell('member-removed', old.server_name, old.url, null, { sinceMs });
  return predecessors;
}

type Seen = [snapshot: ClusterSnapshot, member: Member];

function diffMember([before, old]: Seen, [after, member]: Seen, tell: Tell): void {
  const name = member.server_name;
  const sinceMs = listSinceMs(before, after);
  for (const [kind, of] of isListedAlike(old, member) ? [] : FACTS) {
    const [was, is] = [of(old), of(member)];
    if (same(was, is)) continue;
    tell(kind, name, inWords(was), inWords(is), { note: kind === 'status' ? member.message : null, sinceMs });
  }
  const { maintenance } = member;
  if (
    maintenance !== undefined &&
    (maintenance.id !== old.maintenance?.id || maintenance.state !== old.maintenance.state)
  ) {
    const { kind, state, by, error } = maintenance;
    const note = state === 'running' && by !== null ? `by ${by}` : error;
    tell('maintenance', name, null, MAINTENANCE_PHASES[kind][state], { note, sinceMs });
  }
  // A status change already includes the new message.
  if (
    old.status === member.status &&
    old.message !== member.message &&
    steadyWords(old.message) !== steadyWords(member.message)
  ) {
    tell('message', name, old.message, member.message, { sinceMs });
  }
  const { probe } = old;
  const probeSinceMs = unlessSeen(
    ofThisRun(probe, after) && isProbeFresh(probe, before, after.observedAtMs),
    probe.observedAtMs,
  );
  if (
    old.probe.state !== member.probe.state &&
    old.probe.state !== 'pending' &&
    member.probe.state !== 'pending'
  ) {
    const note = member.probe.failure?.message ?? null;
    tell('answering', name, old.probe.state, member.probe.state, { note, sinceMs: probeSinceMs });
  }
  const [was, is] = [old.probe.version, member.probe.version];
  if (was !== null && is !== null && was !== is) tell('version', name, was, is, { sinceMs: probeSinceMs });
}

/** Renaming the leader is not a leader change. */
function diffLeader(
  before: ClusterSnapshot,
  after: ClusterSnapshot,
  predecessors: ReadonlyMap<Member, Member>,
  tell: Tell,
): void {
  const [was, is] = [before.leadership?.member ?? null, after.leadership?.member ?? null];
  if (was === null || is === null || was === is) return;
  const renamed = [...predecessors].some(
    ([member, old]) => old.server_name === was && member.server_name === is,
  );
  if (!renamed) tell('leader', is, was, is, { sinceMs: listSinceMs(before, after) });
}

function diffCluster(before: ClusterSnapshot, after: ClusterSnapshot, tell: Tell): void {
  const { groups: listed } = before.parts;
  if (listed.observedAtMs !== null) {
    const [was, is] = [before, after].map(({ groups }) => sorted(groups.map((group) => group.name)));
    if (was !== undefined && is !== undefined && !same(was, is)) {
      const sinceMs = unlessSeen(
        ofThisRun(listed, after) && areGroupsFresh(listed, before, after.observedAtMs),
        listed.observedAtMs,
      );
      tell('cluster-groups', null, inWords(was), inWords(is), { sinceMs });
    }
  }
  const asking = isFresh(before, before, after.observedAtMs);
  const sinceMs = unlessSeen(asking, before.observedAtMs);
  diffTrust(before, after, sinceMs, tell);
  for (const part of ['server', 'cluster', 'members', 'groups'] as const) {
    diffPart(part, before.parts[part], after.parts[part], sinceMs, tell);
  }
}

const PIN_NOTES = {
  settings: 'accepted in the configuration',
  cluster: 'announced by the cluster over a connection with the old certificate',
  authority: 'issued by the configured certificate authority',
} as const;

/**
 * The presented and the pinned certificate are tracked separately, because the pin only changes once a new
 * certificate is accepted.
 */
function diffTrust(
  before: ClusterSnapshot,
  after: ClusterSnapshot,
  sinceMs: number | null,
  tell: Tell,
): void {
  const step = (kind: 'certificate' | 'pin', was: string | null, is: string | null, note: string): void => {
    if (was !== null && is !== null && was !== is) tell(kind, null, was, is, { note, sinceMs });
  };
  const [was, is] = [before, after].map(
    (snapshot) => changedCertificate(snapshot)?.fingerprint ?? snapshot.trust.pin,
  );
  const isPinned = is === after.trust.pin;
  step(
    'certificate',
    was ?? null,
    is ?? null,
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
  tell: Tell,
): void {
  if (old.status === now.status || old.status === 'pending') return;
  tell('part', null, PART_NAMES[part], now.status === 'ok' ? 'answered again' : now.status, {
    note: now.failure?.message ?? null,
    sinceMs,
  });
}
