/** Merges changes, lifecycle events, operations, warnings and incidents into one list of timeline events. */

import { describeChange } from '~domain/activity/change.ts';
import { distinctActivity } from '~domain/activity/distinct.ts';
import { type NearbyInstances, describeEvents, nameOf } from '~domain/activity/format-event.ts';
import { actorOf } from '~domain/activity/operator.ts';
import { PROBLEM_CHANGES } from '~domain/activity/problem-changes.ts';
import { describeEdit } from '~domain/edits/differences.ts';
import { groupInherited, sinceOf } from '~domain/edits/echoes.ts';
import { isInherited } from '~domain/edits/edit-events.ts';
import { type AuthoredChange, mergeMemberEdits } from '~domain/edits/member-edits.ts';
import { withoutCopyFreezes } from '~domain/instances/copy-events.ts';
import { foldMoves, instancesIn } from '~domain/instances/instance-events.ts';
import { clauseOf, predicateOf } from '~domain/problems/describe.ts';
import { isReported } from '~domain/problems/interval.ts';
import { nameList } from '~domain/problems/phrases.ts';
import { latestProblems, occurrenceId, isMemberOutage } from '~domain/problems/record.ts';
import { lookDuring } from '~domain/summary/unreachable.ts';
import type { ChangeKind, RecordedChange } from '~wire/change.ts';
import type { LifecycleEvent } from '~wire/event.ts';
import type { IncidentSummary } from '~wire/incident.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { levelShape } from '#web/core/components/lanes/member-lanes.ts';
import type { TimelineKind } from '#web/features/review/url/timeline-filter.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import type { EventSources } from './event-sources.ts';
import { foldRuns } from './maintenance-runs.ts';
import { actionSpans, operationSpans } from './operations.ts';
import { type TimelineEvent, createTimelineEvent } from './timeline-event.ts';
import { warningSpans } from './warnings.ts';

const KINDS: Readonly<Record<ChangeKind, TimelineKind>> = {
  'member-added': 'members',
  'member-removed': 'members',
  'member-renamed': 'members',
  status: 'status',
  message: 'status',
  answering: 'answers',
  roles: 'roles',
  leader: 'leader',
  groups: 'config',
  'failure-domain': 'config',
  description: 'config',
  config: 'config',
  architecture: 'config',
  url: 'config',
  version: 'config',
  'cluster-groups': 'config',
  part: 'answers',
  certificate: 'answers',
  pin: 'config',
  verdict: 'verdict',
  maintenance: 'operations',
  reboot: 'status',
  'daemon-restart': 'status',
  kernel: 'config',
  pool: 'status',
  network: 'status',
  'instance-problem': 'events',
  healing: 'status',
};

/** The timeline draws these kinds of change as intervals, so they are not also listed as events. */
const INTERVAL_KINDS: ReadonlySet<ChangeKind> = new Set([
  'status',
  'answering',
  'leader',
  'verdict',
  ...PROBLEM_CHANGES,
]);

/**
 * An event about a member is drawn in that member's row. Other events are drawn in the row of the member that
 * handled them.
 */
const MEMBERS_PATH = '/1.0/cluster/members/';

const fromChange = (change: AuthoredChange<RecordedChange>): TimelineEvent =>
  createTimelineEvent({
    key: `change-${change.id}`,
    kind: KINDS[change.kind],
    atMs: change.atMs,
    sinceMs: change.sinceMs,
    member: change.member,
    text: describeChange(change),
    by: change.by ?? null,
  });

/**
 * The same event has different IDs in the history and the live view, so the key is built from its content. One
 * reading can show both an instance's own differences and inherited ones.
 */
const eventKey = ({ atMs, action, source, project, sinceMs, edit }: LifecycleEvent): string =>
  `event-${atMs} ${action} ${project} ${source}${sinceMs !== undefined && edit?.inherited ? ' inherited' : ''}`;

/** The live list has the later state of an edit, whose evidence can arrive after the history was read. */
function withLiveEvents(
  stored: readonly LifecycleEvent[],
  live: readonly LifecycleEvent[],
): LifecycleEvent[] {
  const liveFromMs = Math.min(...live.map(({ atMs }) => atMs));
  const events = new Map(live.map((event) => [eventKey(event), event]));
  for (const event of stored) {
    const isSuperseded = event.sinceMs !== undefined && event.atMs > liveFromMs;
    if (!isSuperseded && events.get(eventKey(event))?.edit === undefined) events.set(eventKey(event), event);
  }
  return [...events.values()];
}

function fromEvents(group: [LifecycleEvent, ...LifecycleEvent[]], nearby: NearbyInstances): TimelineEvent {
  const [event] = group;
  const { before, name, after } = describeEvents(group, nearby);
  const subject =
    group.length === 1 ? [before, name] : [nameList(group.map((each) => nameOf(each, nearby)).toSorted())];
  const member = event.source.startsWith(MEMBERS_PATH)
    ? event.subject
    : (event.location ?? event.movedTo ?? null);
  const edit = describeEdit(event.edit);
  return createTimelineEvent({
    key: eventKey(event),
    kind: 'events',
    atMs: event.atMs,
    sinceMs: sinceOf(group) ?? null,
    member: group.every(({ location }) => location === event.location) ? member : null,
    text: [...subject, after, edit && `(${edit})`].filter(Boolean).join(' '),
    by: actorOf(event),
  });
}

const fromIncident = (
  { id, severity, title, pastTitle, startedAtMs, endedAtMs, endedAfterMs }: IncidentSummary,
  unreachable: readonly Bounds[],
): TimelineEvent =>
  createTimelineEvent({
    key: `incident-${id}`,
    kind: 'alerts',
    atMs: startedAtMs,
    endMs: endedAtMs,
    ...(endedAfterMs !== undefined && { endAfterMs: endedAfterMs }),
    text: `Incident: ${pastTitle ?? title}`,
    label: pastTitle ?? title,
    shape: levelShape(lookDuring(severity, { fromMs: startedAtMs, toMs: endedAtMs }, unreachable)),
    incident: id,
  });

/** A member's outage gets no entry, because the table lists its status and probe. */
function fromProblem(problem: ProblemRecord): TimelineEvent[] {
  if (!isReported(problem) || isMemberOutage(problem)) return [];
  const { subject, since, end, level } = problem;
  const clause = clauseOf([problem], predicateOf(problem, end === undefined ? 'present' : 'past'));
  return [
    createTimelineEvent({
      key: `problem-${occurrenceId(problem)}`,
      kind: subject.kind === 'instance' ? 'events' : 'status',
      atMs: since.atMs,
      endMs: end?.afterMs ?? end?.atMs ?? null,
      member: subject.member,
      text: end?.afterMs === undefined ? clause : `${clause} (end not observed)`,
      shape: level === 'critical' ? 'offline' : 'attention',
      problem,
    }),
  ];
}

/** Returns the deduplicated events, sorted by start time, oldest first. */
export function collectEvents(
  sources: EventSources,
  expandsRuns = false,
  unreachable: readonly Bounds[] = [],
): TimelineEvent[] {
  const { spans, rest } = foldRuns(sources, expandsRuns);
  const { changes, occurrences, incidents = [], live } = rest;
  const received = withLiveEvents(
    occurrences.flatMap((occurrence) => (occurrence.kind === 'lifecycle' ? occurrence.event : [])),
    live?.events ?? [],
  );
  const { changes: authored, events } = mergeMemberEdits(
    [...(live?.changes ?? []), ...changes],
    distinctActivity([], foldMoves(withoutCopyFreezes(received.toSorted((a, b) => a.atMs - b.atMs)))).events,
  );
  const nearby = instancesIn(events);
  const all = [
    ...authored.filter(({ kind }) => !INTERVAL_KINDS.has(kind)).map(fromChange),
    ...events.filter((event) => !isInherited(event)).map((event) => fromEvents([event], nearby)),
    ...groupInherited(events).map((group) => fromEvents(group, nearby)),
    ...spans,
    ...latestProblems(sources).flatMap(fromProblem),
    ...operationSpans(occurrences, live?.operations ?? [], events),
    ...actionSpans(occurrences, live?.actions ?? []),
    ...warningSpans(occurrences, live?.warnings ?? [], live?.members ?? []),
    ...incidents.map((each) => fromIncident(each, unreachable)),
  ];
  const unique = new Map(all.map((each) => [each.key, each]));
  return [...unique.values()].toSorted((a, b) => a.atMs - b.atMs);
}
