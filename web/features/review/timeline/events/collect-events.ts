/** Merges entries, problems, warnings, incidents and running work into one list of timeline events. */

import { describeChange } from '~domain/activity/change.ts';
import { selectStateChanges } from '~domain/activity/state-changes.ts';
import { clauseOf, predicateOf } from '~domain/problems/describe.ts';
import { isReported } from '~domain/problems/interval.ts';
import { latestProblems, occurrenceId, isMemberOutage } from '~domain/problems/record.ts';
import { lookDuring } from '~domain/summary/unreachable.ts';
import type { ChangeKind, RecordedChange } from '~wire/change.ts';
import type { IncidentSummary } from '~wire/incident.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { levelShape } from '#web/core/components/lanes/member-lanes.ts';
import type { TimelineKind } from '#web/features/review/url/timeline-filter.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { fromEntry, isListed } from './entries.ts';
import type { EventSources } from './event-sources.ts';
import { foldRuns } from './maintenance-runs.ts';
import { type TimelineEvent, createTimelineEvent } from './timeline-event.ts';
import { actionSpans, operationSpans } from './under-way.ts';
import { warningSpans } from './warnings.ts';

/** The timeline draws the other states as intervals. */
const KINDS: Readonly<Partial<Record<ChangeKind, TimelineKind>>> = {
  message: 'status',
  part: 'answers',
  roles: 'roles',
};

function fromChange(change: RecordedChange): TimelineEvent[] {
  const { id, atMs, sinceMs, member } = change;
  const [kind, text] = [KINDS[change.kind], describeChange(change)];
  return kind ? [createTimelineEvent({ key: `change-${id}`, kind, atMs, sinceMs, member, text })] : [];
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
  const { changes, entries, occurrences, incidents = [], live } = rest;
  const ids = new Set(sources.entries.map(({ id }) => id));
  const all = [
    ...selectStateChanges([...(live?.changes ?? []), ...changes], ids).flatMap(fromChange),
    ...entries.filter(isListed).map(fromEntry),
    ...spans,
    ...latestProblems(sources).flatMap(fromProblem),
    ...operationSpans(live?.operations ?? []),
    ...actionSpans(live?.actions ?? []),
    ...warningSpans(occurrences, live?.warnings ?? [], live?.members ?? []),
    ...incidents.map((each) => fromIncident(each, unreachable)),
  ];
  const unique = new Map(all.map((each) => [each.key, each]));
  return [...unique.values()].toSorted((a, b) => a.atMs - b.atMs);
}
