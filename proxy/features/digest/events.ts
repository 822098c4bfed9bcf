/** Decides which rows of a cluster's activity deserve a line in the digest. It counts all others. */

import type { Entry, EntryGroup } from '#core/domain/activity/entries/entry.ts';
import { entryIdOfIncident } from '#core/domain/activity/entries/incidents.ts';
import { createMatcher, groupEntries, timeOfGroup } from '#core/domain/activity/entries/rows.ts';
import { LONG_GAP_MS, describeGroup } from '#core/domain/activity/entries/sentence.ts';
import { SHORT_LIFE_MS } from '#core/domain/activity/limits.ts';
import { isDecisive, netDifferences } from '#core/domain/edits/differences.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { isWatched } from '#core/domain/instances/instance-watch.ts';
import { sentence } from '#core/domain/text/parts.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { DigestEvent } from '#core/wire/digest.ts';
import type { ClusterFacts } from './read.ts';
import { isStillOpen } from './reported.ts';

/** `topic` is null for a row that is only counted. The lower `rank` comes first within its topic. */
export type DigestRow = {
  facts: ClusterFacts;
  group: EntryGroup;
  topic: DigestEvent['kind'] | null;
  rank: number;
};

/** An edit that was taken back within this time has changed nothing. */
const REVERTED_MS = 10 * MINUTE_MS;
/** The instance list is read again within this time after an event. */
const REFRESH_MS = 5 * SECOND_MS;
const SEVERITIES = ['critical', 'unknown', 'degraded'];

const TOPICS: ReadonlyMap<string, DigestEvent['kind']> = new Map([
  ['instance-deleted', 'deleted'],
  ['instance-disappeared', 'deleted'],
  ['member-added', 'membership'],
  ['member-removed', 'membership'],
  ['reboot', 'reboot'],
  ['version', 'upgrade'],
]);

function createTopics({
  activity: { entries, instances },
  watch,
  snapshot,
}: ClusterFacts): (group: EntryGroup) => DigestRow['topic'] {
  const bySubject = Map.groupBy(entries, ({ subject }) => subject?.name);
  const around = (entry: Entry, beforeMs: number, afterMs: number): Entry[] =>
    (bySubject.get(entry.subject?.name) ?? []).filter(
      ({ atMs }) => entry.atMs - beforeMs <= atMs && atMs <= entry.atMs + afterMs,
    );
  const byName = new Map(instances.map((each) => [qualifiedName(each), each]));
  /** The creator of a new instance is still setting it up, and it may be a job. */
  const changesRunning = (entry: Entry): boolean =>
    entry.edit?.differences.some(isDecisive) === true &&
    around(entry, SHORT_LIFE_MS, 0).every(
      ({ action, people }) => action !== 'instance-created' || people.join() !== entry.people.join(),
    ) &&
    netDifferences(
      around(entry, REVERTED_MS, REVERTED_MS).flatMap(({ edit }) => edit?.differences ?? []),
    ).some(isDecisive);
  /** A stop that nobody requested is a problem, or that of a job. */
  const leavesWatched = ({ outcome, action, instances: [name = ''], atMs }: Entry): boolean => {
    const instance = byName.get(name);
    if (outcome === undefined || instance === undefined || instance.ephemeral) return false;
    const isRequested = action === 'instance-paused' || instance.reason?.kind === 'requested';
    return isRequested && isWatched(instance, watch) && atMs - (instance.createdAtMs ?? 0) > SHORT_LIFE_MS;
  };
  return (group) => {
    const [{ kind, action, atMs, untilMs, isPartlyOver }] = group;
    // The band shows only open problems, so an outage that has ended needs a line here.
    if (isPartlyOver) return 'failed';
    if (action === 'incident') return untilMs === undefined ? null : 'incident';
    if (action === 'data-gap') return (untilMs ?? atMs) - atMs >= LONG_GAP_MS ? 'gap' : null;
    if (group.every((entry) => isStillOpen(entry, snapshot))) return null;
    if (kind === 'failed' || kind === 'less-protection' || kind === 'access') return kind;
    if (kind === 'data-removed') return TOPICS.get(action) ?? kind;
    if (kind === 'edit') return group.some(changesRunning) ? 'edit' : null;
    if (kind === 'start-stop') return group.some(leavesWatched) ? 'stopped' : null;
    return kind === 'host' ? (TOPICS.get(action) ?? null) : null;
  };
}

/** A team gets only the incidents of its own instances, under a title that names no others. */
function selectEntries(
  { activity: { entries }, incidents }: ClusterFacts,
  projects: readonly string[] | null,
): readonly Entry[] {
  if (projects === null) return entries;
  const matches = createMatcher({ projects });
  const titles = new Map(incidents.map(({ id, pastTitle }) => [entryIdOfIncident(id), pastTitle]));
  return entries.flatMap(({ note, isPartlyOver: _ofAllProjects, ...entry }): Entry[] => {
    if (entry.action !== 'incident') return matches(entry) ? [{ ...entry, ...(note && { note }) }] : [];
    const predicate = titles.get(entry.id);
    return predicate === undefined ? [] : [{ ...entry, phrase: { ...entry.phrase, predicate } }];
  });
}

export function listRows(facts: ClusterFacts, projects: readonly string[] | null): DigestRow[] {
  const topicOf = createTopics(facts);
  const severities = new Map(facts.incidents.map(({ id, severity }) => [entryIdOfIncident(id), severity]));
  return groupEntries(selectEntries(facts, projects)).map((group) => {
    const [{ id, atMs, untilMs }] = group;
    // The worst and longest comes first, and otherwise the newest.
    const rank =
      untilMs === undefined
        ? -timeOfGroup(group)
        : SEVERITIES.indexOf(severities.get(id) ?? '') + 1 / (2 + untilMs - atMs);
    return { facts, group, topic: topicOf(group), rank };
  });
}

export function describeRow({ facts, group }: DigestRow, kind: DigestEvent['kind']): DigestEvent {
  const { key: cluster, toMs, snapshot } = facts;
  const atMs = timeOfGroup(group);
  const options = {
    cluster,
    linkAtMs: Math.min(toMs, atMs + REFRESH_MS),
    memberCount: snapshot.members.length,
    isProse: true,
  };
  return { cluster, kind, atMs, parts: sentence`${describeGroup(group, options)}.` };
}
