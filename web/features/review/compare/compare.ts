/** Compares two cluster snapshots field by field, for example from before and after an incident. */

import { describeGrant } from '~domain/access/grant.ts';
import { changedCertificate } from '~domain/access/trust.ts';
import { memberOfWarning } from '~domain/activity/warning.ts';
import { isFresh } from '~domain/freshness.ts';
import { isUnreachable, readingsOf } from '~domain/members/readings.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { termsOf } from '~domain/members/terms.ts';
import { nameList } from '~domain/problems/phrases.ts';
import { share } from '~domain/resources/usage.ts';
import { assess, assessAtTime } from '~domain/verdict/assess.ts';
import type { ClusterResponse } from '~wire/api.ts';
import type { ClusterGroup, ClusterSnapshot, Member, PartState, PoolTotal } from '~wire/snapshot.ts';
import type { Warning } from '~wire/warning.ts';
import { textInZone } from '#web/lib/status/in-zone.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { type Zone, formatFull } from '#web/lib/time/instant.ts';
import { type Difference, type Fact, differences, measuredShare, yesNo } from './difference.ts';
import { memberFacts } from './member-facts.ts';

export type SnapshotAtTime = Pick<ClusterResponse, 'snapshot'> &
  Partial<Pick<ClusterResponse, 'moment' | 'briefing' | 'events'>>;

/** Members are listed in the order of the later snapshot, followed by those that left. */
export function compare(before: SnapshotAtTime, after: SnapshotAtTime, zone: Zone): Difference[] {
  const [a, b] = [before.snapshot, after.snapshot];
  const members = [...b.members, ...a.members];
  const ofWarning = (warning: Warning): Fact => warningFact(warning, members);
  /** A list that was not read is not empty. */
  const ifRead = (
    isRead: (snapshot: ClusterSnapshot) => boolean,
    factsOf: (snapshot: ClusterSnapshot) => Fact[],
  ): Difference[] => (isRead(a) && isRead(b) ? differences(factsOf(a), factsOf(b)) : []);
  return [
    // A notice can come or go without changing the sentence.
    ...differences(verdictFacts(before, zone), verdictFacts(after, zone)).filter(
      (each) => each.before !== each.after,
    ),
    ...differences(clusterFacts(a, zone), clusterFacts(b, zone)),
    ...ifRead(
      ({ parts }) => parts.groups.status === 'ok',
      ({ groups }) => groups.flatMap(groupFacts),
    ),
    // Pools are listed only once their usage has been sampled.
    ...ifRead(
      ({ rings, pools }) => rings.pools.status === 'ok' && pools.length > 0,
      ({ pools }) => pools.flatMap(poolFacts),
    ),
    ...compareMembers(a, b, zone),
    ...ifRead(
      ({ rings }) => rings.warnings.status === 'ok',
      ({ warnings }) => warnings.map(ofWarning),
    ),
  ];
}

/** A member that is down has no figures, which does not mean that they stayed the same. */
export function describeUnchangedMetrics(...snapshots: ClusterSnapshot[]): string {
  const names = snapshots.flatMap(({ members }) => members.map(({ server_name }) => server_name));
  const down = snapshots.flatMap((snapshot) =>
    snapshot.members.filter((each) => isUnreachable(each, snapshot, snapshot.observedAtMs)),
  );
  const unread = new Set(down.map(({ server_name }) => server_name));
  const unchanged = 'No significant changes in load, memory, storage or latency.';
  if (unread.size === 0) return unchanged;
  const doubt = `The figures of ${nameList([...unread])} are missing at one of the two times.`;
  return names.every((name) => unread.has(name)) ? doubt : `${unchanged} ${doubt}`;
}

/**
 * Returns the verdict's values to compare. Its sentences contain durations, which always differ, so the
 * underlying data is compared instead.
 */
function verdictFacts({ snapshot, moment = null }: SnapshotAtTime, zone: Zone): Fact[] {
  const { level, sentence, reasons, quorum } =
    moment === null ? assess(snapshot, snapshot.observedAtMs) : assessAtTime(snapshot, moment);
  const { state, voters, present, headroom } = quorum;
  const standalone = isStandalone(snapshot);
  const verdict: Fact = {
    path: ['verdict'],
    label: `${termsOf(standalone).cluster} status`,
    text: `${LEVEL_STYLES[level].label}: ${textInZone(sentence, moment?.atMs ?? snapshot.observedAtMs, zone)}`,
    data: [level, reasons.map(({ code, members }) => [code, members])],
  };
  if (standalone) return [verdict];
  return [
    verdict,
    {
      path: ['verdict', 'quorum'],
      label: 'cluster database',
      text: quorum.sentence,
      data: [state, voters, present, headroom],
    },
  ];
}

const PARTS = [
  ['server', 'server details'],
  ['cluster', 'cluster details'],
  ['groups', 'cluster group list'],
] as const;
const SLOW_POLLS = [
  ['state', 'host state'],
  ['resources', 'hardware'],
  ['pools', 'storage pools'],
  ['instances', 'instance list'],
  ['operations', 'operation list'],
  ['warnings', 'warning list'],
  ['events', 'events'],
] as const;

/** A pending or failed request says nothing about what Rollcall may read, and is no change to the cluster. */
const ACCESS_LABELS: Readonly<Record<PartState['status'], string | null>> = {
  ok: 'yes',
  refused: 'no, permission denied',
  unsupported: 'no, not supported by the server',
  pending: null,
  failed: null,
};

function leaderOf(snapshot: ClusterSnapshot): string | null {
  const { leadership, members, observedAtMs } = snapshot;
  if (leadership === null) return null;
  const member = members.find(({ server_name }) => server_name === leadership.member);
  const role = member && readingsOf(member, snapshot, observedAtMs).role;
  return role?.value === 'leader' && role.isCurrent ? leadership.member : 'Unknown';
}

function clusterFacts(snapshot: ClusterSnapshot, zone: Zone): Fact[] {
  const { cluster, parts, rings: slowPolls, trust, certificates } = snapshot;
  const { clientNotAfterMs, serverNotAfterMs } = certificates;
  const fact = (path: string, label: string, text: string | null): Fact => ({
    path: path.split('.'),
    label,
    text,
  });
  const measured = (path: string, label: string, text: string | null): Fact => ({
    ...fact(path, label, text),
    measured: true,
  });
  const access = (path: string, subject: string, text: string | null): Fact =>
    measured(path, `Rollcall could read the ${subject}`, text);
  const formatExpiry = (atMs: number | null): string | null =>
    atMs === null ? null : formatFull(atMs, zone);
  const terms = termsOf(isStandalone(snapshot));
  const presented = changedCertificate(snapshot)?.fingerprint ?? trust.pin;
  return [
    fact('cluster.name', 'name', cluster.name),
    fact('cluster.product', 'product', cluster.product),
    fact('cluster.serverVersion', 'server version', cluster.serverVersion),
    fact('cluster.clustered', 'clustered', yesNo(cluster.clustered)),
    fact('leadership', 'leader', leaderOf(snapshot)),
    access(
      'parts.members',
      isStandalone(snapshot) ? 'server status' : 'member list',
      memberListLabel(snapshot),
    ),
    ...PARTS.filter(([part]) => part === 'server' || !isStandalone(snapshot)).map(([part, label]) =>
      access(`parts.${part}`, label, ACCESS_LABELS[parts[part].status]),
    ),
    ...SLOW_POLLS.map(([poll, label]) =>
      access(`rings.${poll}`, label, ACCESS_LABELS[slowPolls[poll].status]),
    ),
    measured('trust.pin', 'pinned certificate', trust.pin),
    measured('trust.presented', 'presented certificate', presented),
    measured(
      'trust.grant',
      "permissions of Rollcall's certificate",
      trust.grant && describeGrant(trust.grant),
    ),
    fact('certificates.clientNotAfterMs', "Rollcall's certificate expires", formatExpiry(clientNotAfterMs)),
    fact(
      'certificates.serverNotAfterMs',
      `${terms.cluster} certificate expires`,
      formatExpiry(serverNotAfterMs),
    ),
  ];
}

/** A missing or stale member list is reported whatever its cause, because every member's rows depend on it. */
function memberListLabel(snapshot: ClusterSnapshot): string | null {
  const { status, observedAtMs } = snapshot.parts.members;
  if (status === 'refused' || status === 'unsupported') return ACCESS_LABELS[status];
  if (observedAtMs === null) return 'no';
  return isFresh({ observedAtMs }, snapshot, snapshot.observedAtMs) ? 'yes' : 'no, the list is outdated';
}

const groupFacts = ({ name, members, description }: ClusterGroup): Fact[] => [
  { path: ['groups', name], label: `members of group ${name}`, text: members.toSorted().join(', ') },
  {
    path: ['groups', name, 'description'],
    label: `description of group ${name}`,
    text: description,
    measured: true,
  },
];

const poolFacts = ({ name, driver, usedBytes, totalBytes }: PoolTotal): Fact[] => [
  { path: ['pools', name, 'driver'], label: `pool ${name}`, text: driver ?? 'unknown driver' },
  {
    path: ['pools', name, 'usedBytes'],
    label: `pool ${name}, used`,
    ...measuredShare(share(usedBytes, totalBytes)),
  },
];

/**
 * A member with a new name and the same URL was renamed. If either snapshot has no member list, members are
 * not compared.
 */
function compareMembers(a: ClusterSnapshot, b: ClusterSnapshot, zone: Zone): Difference[] {
  if ([a, b].some(({ parts }) => parts.members.observedAtMs === null)) return [];
  const remainingNames = new Set(b.members.map((member) => member.server_name));
  const byName = new Map(a.members.map((member) => [member.server_name, member]));
  const removed = new Set(a.members.filter((member) => !remainingNames.has(member.server_name)));
  const changes = b.members.flatMap((member): Difference[] => {
    const old = byName.get(member.server_name) ?? [...removed].find(({ url }) => url === member.url);
    if (old === undefined) return differences([], [presence(member)]);
    removed.delete(old);
    const name = member.server_name;
    return differences(memberFacts(old, a, member, name, zone), memberFacts(member, b, old, name, zone));
  });
  return [...changes, ...differences([...removed].map(presence), [])];
}

const presence = ({ server_name: name }: Member): Fact => ({
  path: ['members', name],
  member: name,
  label: 'membership',
  text: 'member',
});

function warningFact(warning: Warning, members: readonly Member[]): Fact {
  const { uuid, type, severity, status, last_message } = warning;
  const member = memberOfWarning(warning, members);
  return {
    path: ['warnings', uuid],
    ...(member !== null && { member }),
    label: `warning ${type}`,
    text: `${severity}, ${status}: ${last_message}`,
  };
}
