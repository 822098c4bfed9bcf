/** The lines about an incident that the browser completes with local times and ticking durations. */

import type { Incident, IncidentSummary } from '../../wire/incident.ts';
import type { IncidentFact, IncidentFacts } from '../../wire/review.ts';
import type { FormatTime } from '../problems/situation.ts';
import { capitalize } from '../text/clause.ts';
import { formatDuration } from '../text/duration.ts';
import { formatSpan, lengthOf } from './incident-span.ts';

function describeAcknowledgment({ acknowledgment, history, startedAtMs }: Incident): string {
  if (acknowledgment === null)
    return history.some(({ kind }) => kind === 'acknowledged')
      ? 'Not acknowledged since it got worse'
      : 'Not acknowledged';
  const { by, atMs } = acknowledgment;
  return `Acknowledged${by === null ? '' : ` by ${by}`} after ${formatDuration(atMs - startedAtMs)}`;
}

/** `missing` stands for a fact that the review does not have. */
type FactsContext = { time: FormatTime; nowMs: number; missing: string };

/** Returns the facts above the summary, by their heading. */
export function factsShown(
  incident: Incident,
  facts: IncidentFacts | undefined,
  { time, nowMs, missing }: FactsContext,
): Record<string, IncidentFact> {
  const { startedAtMs, endedAtMs, endedAfterMs, problems } = incident;
  const bound = (atMs: number, isBound: boolean): string => `${time(atMs)}${isBound ? ' or earlier' : ''}`;
  const start = bound(startedAtMs, problems[0]?.witnessed === false);
  const { startedAfterMs } = incident;
  const period =
    endedAtMs === null
      ? `Since ${start}`
      : startedAfterMs === undefined
        ? `${start} to ${bound(endedAtMs, endedAfterMs !== undefined)}`
        : `Between ${time(startedAfterMs)} and ${time(endedAtMs)}`;
  const unknown = { value: missing, detail: '' };
  const detail = describeAcknowledgment(incident);
  // Without an actor, the resolution only repeats the title.
  const repeatsTitle = endedAtMs !== null && facts?.resolutionHasActor === false;
  return {
    Duration: {
      value: capitalize(formatSpan(incident, nowMs)),
      detail: period,
    },
    Trigger: facts?.trigger ?? unknown,
    'Longest outage': facts?.longestOutage ?? unknown,
    ...(repeatsTitle
      ? incident.acknowledgment && { Response: { value: detail, detail: '' } }
      : {
          Resolution: { value: endedAtMs === null ? 'Still open' : (facts?.resolution ?? missing), detail },
        }),
  };
}

/** Returns a length such as `4 min 2 s` or `20 min so far`. `isStale` means that an open incident may have ended. */
export function describeIncidentLength(incident: IncidentSummary, nowMs: number, isStale: boolean): string {
  if (incident.endedAtMs !== null) return formatSpan(incident);
  const { minMs, maxMs } = lengthOf(incident, nowMs);
  return isStale
    ? `at least ${formatDuration(minMs)}`
    : `${maxMs === minMs ? '' : 'at least '}${formatDuration(minMs)} so far`;
}
