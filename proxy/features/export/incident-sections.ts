/** The sections of a report that list an incident's problems, history, notifications and instances. */
import { formatPreciseDuration } from '../../domain/duration.ts';
import { instanceLabel } from '../../domain/instance.ts';
import { EFFECT_LABELS } from '../../domain/summary/effects.ts';
import { inPastTense } from '../../domain/summary/past-tense.ts';
import { counted } from '../../domain/summary/phrases.ts';
import type { IncidentResponse } from '../../wire/incident.ts';
import type { AffectedInstance } from '../../wire/review.ts';
import { type Clock, section, table } from './layout.ts';
import { markdownText } from './markdown-text.ts';

export const incidentSections = (incident: IncidentResponse, clock: Clock): string[] => [
  section('Problems', problems(incident, clock)),
  section('Acknowledgment', acknowledgment(incident, clock)),
  section('Incident history', history(incident, clock)),
  section('Notifications', notifications(incident, clock)),
];

function problems({ problems: all, omittedProblems = 0 }: IncidentResponse, clock: Clock): string {
  const rows = all.map(({ text, severity, startedAtMs, witnessed, endedAtMs, flaps }) => [
    markdownText(`${inPastTense(text)}${flaps === undefined ? '' : ' (flapping)'}`),
    severity,
    `${clock.both(startedAtMs)}${witnessed ? '' : ' or earlier'}`,
    endedAtMs === null ? 'ongoing' : clock.both(endedAtMs),
    endedAtMs === null ? '' : formatPreciseDuration(endedAtMs - startedAtMs),
  ]);
  const omitted = omittedProblems === 0 ? '' : `\n\nNot listed: ${counted(omittedProblems, 'more problem')}.`;
  return table(['Problem', 'Severity', 'Start', 'End', 'Duration'], rows) + omitted;
}

function acknowledgment({ acknowledgment: given }: IncidentResponse, clock: Clock): string {
  if (given === null) return 'The incident was not acknowledged.';
  const comment = given.comment === '' ? '.' : `: ${markdownText(given.comment)}`;
  return `${clock.both(given.atMs)}, by ${markdownText(given.by ?? 'an operator')}${comment}`;
}

const history = (incident: IncidentResponse, clock: Clock): string =>
  table(
    [...clock.titles, 'Change', 'Details'],
    incident.history.map(({ atMs, kind, text }) => [...clock.cells(atMs), kind, markdownText(text)]),
  );

function notifications({ deliveries }: IncidentResponse, clock: Clock): string {
  if (deliveries.length === 0) return 'None.';
  const rows = deliveries.map(({ atMs, channel, title, state, error }) => [
    ...clock.cells(atMs),
    markdownText(channel ?? 'hidden'),
    markdownText(title),
    markdownText(error === null ? state : `${state}: ${error}`),
  ]);
  return table([...clock.titles, 'Channel', 'Title', 'Delivery'], rows);
}

export function instanceTable(instances: readonly AffectedInstance[]): string {
  const rows = instances.map((each) => [
    markdownText(instanceLabel(each)),
    markdownText(each.member ?? ''),
    EFFECT_LABELS[each.effect],
  ]);
  return rows.length === 0 ? '' : table(['Instance', 'Member', 'Impact'], rows);
}
