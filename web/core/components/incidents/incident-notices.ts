/** Decides which browser notifications to show, and what they say. */

import { formatSpan } from '~domain/summary/incident-span.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { includesTotalOutage, lookOf } from '~domain/verdict/look.ts';
import type { Incident, IncidentSummary } from '~wire/incident.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { type Zone, formatInstant } from '#web/lib/time/instant.ts';

/** Notifications show only a few lines. */
const MAX_LISTED_PROBLEMS = 3;

/** Open incidents include their problems and history. */
export type FollowedIncident = Incident | IncidentSummary;

export const revisionOf = (incident: FollowedIncident): string =>
  incident.endedAtMs === null && 'history' in incident
    ? `${incident.history.length} ${incident.history.at(-1)?.atMs}`
    : 'resolved';

/** Returns the incidents that opened, changed or were resolved since `before`. */
export function changedIncidents(
  before: readonly FollowedIncident[],
  incidents: readonly FollowedIncident[],
): FollowedIncident[] {
  const known = new Map(before.map((incident) => [incident.id, revisionOf(incident)]));
  const lastEndMs = Math.max(...before.map(({ endedAtMs }) => endedAtMs ?? -Infinity));
  return incidents.filter((incident) => {
    const revision = known.get(incident.id);
    // An old incident can move up into the first page of the list.
    if (revision === undefined) return (incident.endedAtMs ?? Infinity) > lastEndMs;
    return revision !== revisionOf(incident);
  });
}

/** Describes the current state, so that a notification is true without the earlier ones. */
export function describeIncident(
  incident: FollowedIncident,
  clusterName: string,
  zone: Zone,
  nowMs: number,
): { title: string; body: string } {
  const { title, severity, currentSeverity, endedAtMs, acknowledgment } = incident;
  if (endedAtMs !== null) {
    return {
      title: `${clusterName}: Resolved after ${formatSpan(incident, nowMs, formatDuration)}`,
      body: `All problems have ended. The incident was: ${title}.`,
    };
  }
  const open = ('problems' in incident ? incident.problems : [])
    .filter((problem) => problem.endedAtMs === null)
    .toSorted((a, b) => Number(a.severity === 'degraded') - Number(b.severity === 'degraded'));
  const sentences = open
    .slice(0, MAX_LISTED_PROBLEMS)
    .map(
      (problem) =>
        `${problem.text}, starting ${problem.witnessed ? 'at' : 'before'} ${formatInstant(problem.startedAtMs, zone, nowMs)}.`,
    );
  const more = open.length - sentences.length;
  if (more > 0) sentences.push(`${more} more ${more === 1 ? 'problem is' : 'problems are'} open.`);
  if (acknowledgment !== null)
    sentences.push(acknowledgment.by === null ? 'Acknowledged.' : `Acknowledged by ${acknowledgment.by}.`);
  return {
    title: `${clusterName}: ${LEVEL_STYLES[lookOf(currentSeverity ?? severity, includesTotalOutage(open))].label}`,
    body: sentences.join(' '),
  };
}
