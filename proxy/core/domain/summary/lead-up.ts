/** What the review of an incident looks back on: its subjects, and the time before it. */

import type { Incident, IncidentSummary, Problem, ProblemSubject } from '#core/wire/incident.ts';
import type { LeadUpRange } from '#core/wire/lead-up.ts';
import type { ReviewLogEntry } from '#core/wire/review.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { formatDuration, formatPreciseDuration } from '../text/duration.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../time.ts';
import { formatBounds } from './incident-span.ts';

const MIN_LEAD_MS = 10 * MINUTE_MS;

/** An instance stays the same subject when it moves. A local pool or a network is one subject on each member. */
export const subjectKey = ({ kind, name, project = 'default', member }: ProblemSubject): string =>
  JSON.stringify([kind, project, name, kind === 'pool' || kind === 'network' ? member : null]);

export function subjectLabel(subject: ProblemSubject): string {
  const { kind, name, member } = subject;
  if (name === null) return 'the cluster';
  const qualified = qualifiedName({ ...subject, name });
  if (kind === 'member' || kind === 'instance') return qualified;
  return `${kind} ${qualified}${member === null ? '' : ` on ${member}`}`;
}

/**
 * If Rollcall did not see a host fail, the problems of its instances have no cause, or one that is not in the incident.
 */
function wentDownWith(outage: Problem, { subject, causedBy, startedAtMs }: Problem): boolean {
  if (subject.kind !== 'instance' || subject.member !== outage.subject.member) return false;
  const hadEnded = outage.endedAtMs !== null && outage.endedAtMs < startedAtMs;
  return causedBy !== undefined || (outage.startedAtMs <= startedAtMs && !hadEnded);
}

/**
 * Returns what the incident is about, in the order of its problems. What another problem took down is only impact, and
 * the cluster is the subject only if nothing more specific is known.
 */
export function subjectsOf({ problems }: Pick<Incident, 'problems'>): ProblemSubject[] {
  const specific = problems.filter(({ subject }) => subject.kind !== 'cluster');
  const keys = new Set(specific.map(({ key }) => key));
  const outages = specific.filter(({ cause }) => cause === 'member-down' || cause === 'rebooted');
  const causes = specific
    .filter(({ causedBy }) => causedBy === undefined || !keys.has(causedBy))
    .filter((problem) => !outages.some((outage) => wentDownWith(outage, problem)));
  const leading = causes.length > 0 ? causes : problems;
  return [...new Map(leading.map(({ subject }) => [subjectKey(subject), subject])).values()];
}

const formatLead = (ms: number): string => (ms < SECOND_MS ? formatPreciseDuration(ms) : formatDuration(ms));

/**
 * Says how long before an incident a change was made, such as `28 min before`. If their bounds overlap, the order is
 * unknown, so it refers to the detection. Returns null if the change can have followed that too.
 */
export function describeLead(
  { atMs, afterMs = atMs }: Pick<ReviewLogEntry, 'atMs' | 'afterMs'>,
  { startedAtMs, startedAfterMs = startedAtMs }: Pick<IncidentSummary, 'startedAtMs' | 'startedAfterMs'>,
): string | null {
  if (atMs >= startedAtMs) return null;
  const isBeforeOnset = atMs < startedAfterMs;
  const minMs = (isBeforeOnset ? startedAfterMs : startedAtMs) - atMs;
  const lead = formatBounds({ minMs, maxMs: startedAtMs - afterMs }, formatLead);
  return `${lead} before${isBeforeOnset ? '' : ' the fault was detected'}`;
}

/** Returns the time axis that an incident's lanes and charts share. It never extends into the future. */
export function leadUpBounds(
  { startedAtMs, startedAfterMs, endedAtMs }: IncidentSummary,
  range: LeadUpRange,
  nowMs: number,
): { fromMs: number; toMs: number } {
  const [startMs, endMs] = [startedAfterMs ?? startedAtMs, Math.max(endedAtMs ?? nowMs, startedAtMs + 1)];
  // Whole steps keep the start of an open incident's axis in place.
  const fitMs = Math.min(HOUR_MS, Math.ceil((2 * (endMs - startMs)) / MIN_LEAD_MS) * MIN_LEAD_MS);
  const fromMs = startMs - { fit: fitMs, hour: HOUR_MS, day: DAY_MS }[range];
  const tailMs = Math.round((endMs - fromMs) / 10);
  return { fromMs, toMs: Math.max(endMs, Math.min(endMs + tailMs, nowMs)) };
}
