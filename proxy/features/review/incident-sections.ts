/** The sections of a report that list an incident's problems, history, notifications and instances. */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { instanceLabel } from '#core/domain/instances/instance.ts';
import type { Terms } from '#core/domain/members/terms.ts';
import { formatLength, pastClause, problemLengthWithin } from '#core/domain/problems/interval.ts';
import { endOf } from '#core/domain/problems/record.ts';
import { describeOutages } from '#core/domain/summary/downtime.ts';
import type { EpisodeProblem } from '#core/domain/summary/episodes.ts';
import { formatBounds } from '#core/domain/summary/incident-span.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import type { Change } from '#core/wire/change.ts';
import type { IncidentResponse } from '#core/wire/incident.ts';
import type { ProblemEnd } from '#core/wire/problem.ts';
import type { AffectedInstance, ReviewLane } from '#core/wire/review.ts';
import type { Findings } from './findings.ts';
import { type Clock, section, table } from './layout.ts';
import { markdownText } from './markdown-text.ts';
import type { Report } from './report-data.ts';

const effectLabels = ({ member }: Terms): Readonly<Record<AffectedInstance['effect'], string>> => ({
  unknown: `Last seen running; state unknown while the ${member} was down`,
  'probably-running': 'Last seen running; probably kept running without the daemon',
  stopped: `Stopped shortly before the ${member} went down`,
  dependent: 'Depended on an unavailable pool or network',
  problem: 'Stopped or failed',
  degraded: 'Had a problem other than downtime',
});

const outcomeLabels = ({
  member,
}: Terms): Readonly<Record<NonNullable<AffectedInstance['outcome']>, string>> => ({
  keptRunning: 'Kept running',
  restarted: `Went down with its ${member} and restarted`,
  healed: 'Restarted on another member',
  failed: `Went down with its ${member} and did not restart by itself`,
  removed: 'Deleted',
});

/** A problem that another one replaces needs no note, because that one has a row too. */
const END_NOTES: Readonly<Record<ProblemEnd['outcome'], string>> = {
  recovered: '',
  superseded: '',
  removed: ', when it was removed',
  maintenance: ', when maintenance began',
  unmonitored: ', when it was no longer monitored',
  dismissed: ', when it was dismissed',
  stopped: ', when it was stopped on request',
};

export const incidentSections = (incident: IncidentResponse, clock: Clock): string[] => [
  section('Acknowledgment', acknowledgment(incident, clock)),
  section('Updates', updates(incident, clock)),
  section('Notifications', notifications(incident, clock)),
];

export function problemTable(
  problems: readonly EpisodeProblem[],
  clock: Clock,
  { fromMs, toMs, madeAtMs: nowMs, incident }: Pick<Report, 'fromMs' | 'toMs' | 'madeAtMs' | 'incident'>,
  omittedProblems = 0,
): string {
  if (problems.length === 0) return '';
  const rows = problems.map((problem) => {
    const { level, since, end, isRepeated } = problem;
    const isCut = incident === null && (since.atMs < fromMs || Math.min(endOf(problem), nowMs) > toMs);
    const part = formatBounds(problemLengthWithin(problem, fromMs, Math.min(toMs, nowMs)));
    return [
      markdownText(`${pastClause(problem)}${isRepeated === true ? ' (more than once)' : ''}`),
      level,
      `${clock.both(since.atMs)}${since.witnessed ? '' : ' or earlier'}`,
      end === undefined
        ? 'ongoing'
        : `${clock.both(end.atMs)}${end.afterMs === undefined ? '' : ' or earlier'}${END_NOTES[end.outcome]}`,
      isCut ? `${part} in this range` : formatLength(problem, nowMs),
    ];
  });
  const omitted = omittedProblems === 0 ? '' : `\n\nNot listed: ${counted(omittedProblems, 'more problem')}.`;
  return table(['Description', 'Severity', 'Start', 'End', 'Duration'], rows) + omitted;
}

function acknowledgment({ history, acknowledgment: given }: IncidentResponse, clock: Clock): string {
  // The updates list an acknowledgment that a later problem cleared.
  if (given === null)
    return history.some(({ kind }) => kind === 'acknowledged') ? '' : 'The incident was not acknowledged.';
  const comment = given.comment === '' ? '.' : `: ${markdownText(given.comment)}`;
  return `${clock.both(given.atMs)}, by ${markdownText(given.by ?? 'an operator')}${comment}`;
}

/** Other sections have the start, the end and the current acknowledgment. */
function updates({ history, acknowledgment: given }: IncidentResponse, clock: Clock): string {
  const rows = history
    .filter(({ kind }) => kind !== 'opened' && kind !== 'resolved')
    .filter(({ kind, atMs }) => kind !== 'acknowledged' || atMs !== given?.atMs)
    .map(({ atMs, text }) => [...clock.cells(atMs), markdownText(text)]);
  return rows.length === 0 ? '' : table([...clock.titles, 'Update'], rows);
}

function notifications({ deliveries }: IncidentResponse, clock: Clock): string {
  if (deliveries.length === 0) return 'None.';
  const rows = deliveries.map(({ atMs, channel, title, state, error }) => [
    ...clock.cells(atMs),
    markdownText(channel ?? 'hidden'),
    markdownText(title),
    markdownText(error === null ? state : `${state}${state === 'delivered' ? ', except' : ':'} ${error}`),
  ]);
  return table([...clock.titles, 'Channel', 'Title', 'Delivery'], rows);
}

/** An incident can outlive the history of its instances. Its `lanes` then still have their downtimes. */
export function instanceTable(
  { instances, outages }: Pick<Findings, 'instances' | 'outages'>,
  lanes: readonly ReviewLane[],
  changes: readonly Pick<Change, 'kind' | 'member'>[],
  terms: Terms,
): string {
  const removed = new Set(changes.flatMap(({ kind, member }) => (kind === 'member-removed' ? [member] : [])));
  const ofLanes = new Map(
    lanes.flatMap(({ subject: { kind, name, project = 'default' }, outage }) =>
      kind === 'instance' && name !== null ? [[qualifiedName({ project, name }), outage]] : [],
    ),
  );
  const rows = instances.map((each) => {
    const [own, outage] = [outages.get(qualifiedName(each)), ofLanes.get(qualifiedName(each))];
    const downtime = own && `${describeOutages(own)}${own.at(-1)?.toMs === null ? ', still down' : ''}`;
    const notDown = each.outcome === 'keptRunning' || each.effect === 'degraded' ? 'none' : 'unknown';
    return [
      markdownText(instanceLabel(each)),
      markdownText(each.member ?? ''),
      each.outcome === 'removed' && removed.has(each.member)
        ? 'Lost when its member was removed'
        : effectLabel(each, terms),
      downtime ?? (outage === undefined ? notDown : (outage ?? 'still down')),
    ];
  });
  return rows.length === 0 ? '' : table(['Instance', terms.Member, 'Impact', 'Downtime'], rows);
}

/** Describes how an instance was affected, for the report. */
const effectLabel = ({ effect, outcome }: AffectedInstance, terms: Terms): string =>
  outcome === undefined ? effectLabels(terms)[effect] : outcomeLabels(terms)[outcome];
