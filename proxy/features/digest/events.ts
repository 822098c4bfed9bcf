/** The lines of "The last 7 days" for one cluster. */

import { describeChange } from '#core/domain/activity/change.ts';
import { actorClause, actorOf } from '#core/domain/activity/operator.ts';
import { describeEdit, netDifferences } from '#core/domain/edits/differences.ts';
import { instanceKey, instanceOf } from '#core/domain/instances/instance-events.ts';
import { productName } from '#core/domain/members/member-status.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { counted, uniqueOf } from '#core/domain/summary/phrases.ts';
import { leading } from '#core/domain/text/clause.ts';
import { DATA_GAP_LABELS } from '#core/domain/text/data-gap.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Retirement } from '#core/history/read/retirements.ts';
import type { Change } from '#core/wire/change.ts';
import type { DigestEvent, DigestPart } from '#core/wire/digest.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { IncidentSummary } from '#core/wire/incident.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { instanceLink, listOf, pathOf, sentence, strong } from './parts.ts';
import type { ClusterFacts } from './read.ts';

/** `count` is the number of things that the line stands for. The lower `rank` comes first within its kind. */
export type EventCandidate = DigestEvent & { count: number; rank: number };

type Group<T> = [T, ...T[]];

/** What one user does with shorter pauses is one piece of work, such as a playbook. Hosts take longer. */
const PAUSE_MS = { instances: 10 * MINUTE_MS, members: 2 * HOUR_MS };
const LONG_GAP_MS = 30 * MINUTE_MS;
/** The instance list is read again within this time after an event. */
const REFRESH_MS = 5 * SECOND_MS;
const MAX_NAMED = 3;
const SEVERITIES = ['critical', 'unknown', 'degraded'];

/** Groups the items with the same key, until a pause. Each group is sorted oldest first. */
function runsOf<T extends { atMs: number }>(
  items: readonly T[],
  pauseMs: number,
  keyOf: (item: T) => unknown,
): Group<T>[] {
  const runs: Group<T>[] = [];
  const open = new Map<string, Group<T>>();
  for (const item of items.toSorted((a, b) => a.atMs - b.atMs)) {
    const key = JSON.stringify(keyOf(item));
    const run = open.get(key);
    if (run !== undefined && item.atMs - (run.at(-1) ?? item).atMs <= pauseMs) run.push(item);
    else {
      const started: Group<T> = [item];
      open.set(key, started);
      runs.push(started);
    }
  }
  return runs;
}

function timelineOf(
  { key, toMs }: ClusterFacts,
  group: Group<{ atMs: number; sinceMs?: number | null }>,
): string {
  const [{ atMs, sinceMs }] = group;
  const endMs = Math.min(toMs, (group.at(-1)?.atMs ?? atMs) + PAUSE_MS.instances);
  return pathOf(['clusters', key, 'timeline'], { from: (sinceMs ?? atMs) - PAUSE_MS.instances, to: endMs });
}

/** Names a few instances, each with a link to its page just after `group`, and counts the others. */
function instanceList(
  facts: ClusterFacts,
  refs: readonly InstanceRef[],
  group: Group<{ atMs: number }>,
): DigestPart[] {
  const at = Math.min(facts.toMs, (group.at(-1)?.atMs ?? 0) + REFRESH_MS);
  const named = refs.slice(0, refs.length > MAX_NAMED ? MAX_NAMED - 1 : MAX_NAMED);
  const others = {
    text: counted(refs.length - named.length, 'other instance'),
    path: timelineOf(facts, group),
  };
  const links = named.map((ref) => instanceLink(facts.key, ref, { at }));
  return listOf(named.length < refs.length ? [...links, others] : links);
}

/** Without an author, the sentence is passive. */
const deed = (by: string | null, verb: string, objects: DigestPart[]): DigestPart[] =>
  by === null
    ? sentence`${objects} ${objects.length === 1 ? 'was' : 'were'} ${strong(verb)}`
    : sentence`${leading(actorClause(by, ''))}${strong(verb)} ${objects}`;

/** Says so if Rollcall found the change only after a long data gap. */
const unseen = ({ atMs, sinceMs }: { atMs: number; sinceMs?: number | null }): string =>
  atMs - (sinceMs ?? atMs) >= LONG_GAP_MS
    ? ` at some time in the ${formatDuration(atMs - (sinceMs ?? 0))} before`
    : '';

function retirementLine(facts: ClusterFacts, group: Group<Retirement>): EventCandidate {
  const [{ verb, by, atMs, isRecreated }] = group;
  // The oldest instance is the least likely to be a job.
  const refs = group
    .map(({ instance }) => instance)
    .toSorted((a, b) => (a.createdAtMs ?? 0) - (b.createdAtMs ?? 0));
  const names = instanceList(facts, refs, group);
  const subject = by === null ? ', and' : ', which';
  const [is, was] = group.length === 1 ? ['is', 'was'] : ['are', 'were'];
  const state = refs.every(({ status }) => status === 'Stopped')
    ? `${is} still stopped`
    : `${was} still stopped when last seen`;
  const parts = {
    deleted: sentence`${deed(by, verb, names)}${isRecreated ? `${subject} ${was} created again later` : ''}.`,
    stopped: sentence`${deed(by, verb, names)}${subject} ${state}.`,
    disappeared: sentence`${names} ${strong(verb)} from the instance list.`,
  }[verb];
  const kind = verb === 'stopped' ? verb : 'deleted';
  return { cluster: facts.key, kind, atMs, parts, count: group.length, rank: refs[0]?.createdAtMs ?? 0 };
}

/** Gives the values if every instance got the same ones, and otherwise the keys. */
function describeDifferences(byInstance: readonly LifecycleEvent[][]): string {
  const edits = byInstance.map((own) => netDifferences(own.flatMap(({ edit }) => edit?.differences ?? [])));
  const [only, ...others] = new Set(edits.map((differences) => describeEdit({ differences })));
  return others.length === 0 ? (only ?? '') : nameList(uniqueOf(edits.flat().map(({ key }) => key)));
}

function editLine(facts: ClusterFacts, group: Group<LifecycleEvent>): EventCandidate[] {
  const [first] = group;
  const { atMs, subject, edit } = first;
  const bySubject = [
    ...Map.groupBy(group, (each) => instanceKey(instanceOf(each) ?? { project: '', name: subject })).values(),
  ]
    // An edit that was taken back at once has changed nothing.
    .filter((own) => netDifferences(own.flatMap((each) => each.edit?.differences ?? [])).length > 0);
  if (bySubject.length === 0) return [];
  const refs = bySubject.flatMap((own) => (own[0] && instanceOf(own[0])) ?? []);
  const names =
    refs.length === 0
      ? [{ text: `profile ${subject}`, path: timelineOf(facts, group) }]
      : instanceList(facts, refs, group);
  const reach = edit?.instances === undefined ? '' : `, in ${counted(edit.instances, 'instance')}`;
  const way = edit?.inherited ? ' through a profile' : '';
  const parts = sentence`${deed(actorOf(first), 'changed', names)}${way}${unseen(first)}: ${describeDifferences(bySubject)}${reach}.`;
  return [{ cluster: facts.key, kind: 'edit', atMs, parts, count: bySubject.length, rank: -atMs }];
}

function memberLine(facts: ClusterFacts, group: Group<Change>): EventCandidate {
  const [first] = group;
  const { kind, atMs, before, after } = first;
  const { snapshot, key: cluster } = facts;
  const members = uniqueOf(group.map(({ member }) => member));
  const isAll =
    members.length > MAX_NAMED - 1 && members.length === snapshot.members.length && kind !== 'member-removed';
  const names = {
    text: isAll ? `All ${members.length} members` : nameList(members),
    path: timelineOf(facts, group),
  };
  const line = { cluster, atMs, count: group.length, rank: -atMs };
  if (kind === 'version') {
    const step = `from ${productName(snapshot.cluster)} ${before} to ${after}`;
    const isNewer = (after ?? '').localeCompare(before ?? '', 'en', { numeric: true }) > 0;
    const verb = `${members.length === 1 ? 'was' : 'were'} ${isNewer ? 'upgraded' : 'downgraded'}`;
    return { ...line, kind: 'upgrade', parts: sentence`${names} ${verb} ${step}${unseen(first)}.` };
  }
  const repeats = members.length === 1 && group.length > 1 ? ` ${group.length} times` : '';
  const parts = sentence`${names} ${strong(describeChange(first))}${repeats}${unseen(first)}.`;
  return { ...line, kind: kind === 'reboot' ? kind : 'membership', parts };
}

export const incidentLink = ({ id, title, pastTitle }: IncidentSummary): DigestPart => ({
  text: pastTitle ?? title,
  path: pathOf(['incidents', id]),
});

/** The worst and longest incident comes first. */
function incidentLines({ key: cluster, incidents, toMs }: ClusterFacts): EventCandidate[] {
  return incidents.flatMap((incident): EventCandidate[] => {
    const { startedAtMs: atMs, endedAtMs, severity } = incident;
    if (endedAtMs === null || endedAtMs > toMs) return [];
    const rank = SEVERITIES.indexOf(severity) + 1 / (2 + endedAtMs - atMs);
    return [{ cluster, kind: 'incident', atMs, parts: sentence`${incidentLink(incident)}.`, count: 1, rank }];
  });
}

export function eventsOf(facts: ClusterFacts, projects: readonly string[] | null): EventCandidate[] {
  const { key: cluster, incidents, retirements, edits, changes, gaps, fromMs, toMs } = facts;
  const isShown = (project: string | null): boolean => projects?.includes(project ?? 'default') ?? true;
  // An outage of all servers is a data gap too.
  const isInIncident = (startMs: number, endMs: number): boolean =>
    incidents.some(
      ({ startedAtMs, startedAfterMs = startedAtMs, endedAtMs }) =>
        startedAfterMs - MINUTE_MS <= startMs && endMs <= (endedAtMs ?? Infinity) + MINUTE_MS,
    );
  return [
    ...incidentLines(facts),
    ...runsOf(
      retirements.filter(({ instance }) => isShown(instance.project)),
      PAUSE_MS.instances,
      ({ verb, by, isRecreated }) => [verb, by, isRecreated],
    ).map((group) => retirementLine(facts, group)),
    ...runsOf(
      edits.filter(({ project }) => isShown(project)),
      PAUSE_MS.instances,
      (each) => [actorOf(each), instanceOf(each) ? each.edit?.inherited : each.source],
    ).flatMap((group) => editLine(facts, group)),
    ...runsOf(changes, PAUSE_MS.members, ({ kind, before, after }) =>
      kind === 'version' ? [before, after] : kind,
    ).map((group) => memberLine(facts, group)),
    ...gaps.flatMap(({ cause, ...gap }): EventCandidate[] => {
      const [atMs, endMs] = [Math.max(gap.fromMs, fromMs), Math.min(gap.toMs ?? toMs, toMs)];
      if (endMs - atMs < LONG_GAP_MS || (cause === 'unanswered' && isInIncident(atMs, endMs))) return [];
      const link = {
        text: `no data for ${formatDuration(endMs - atMs)}`,
        path: timelineOf(facts, [{ atMs }, { atMs: endMs }]),
      };
      const parts = sentence`There is ${link}, because ${DATA_GAP_LABELS[cause]}.`;
      return [{ cluster, kind: 'gap', atMs, parts, count: 1, rank: atMs - endMs }];
    }),
  ];
}
