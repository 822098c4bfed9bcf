/** Formats the duration of an incident or of one of its problems, without counting unobserved time as certain. */
import type { Problem } from '../../wire/incident.ts';
import { formatPreciseDuration } from '../text/duration.ts';

export type IncidentSpan = Pick<Problem, 'startedAtMs' | 'endedAtMs' | 'endedAfterMs'> & {
  witnessed?: boolean;
  /** An incident starts with its first problem. */
  problems?: readonly Problem[];
};

/** `nowMs` is needed only while the span is open. */
export function formatSpan(
  span: IncidentSpan,
  nowMs = span.startedAtMs,
  format: (ms: number) => string = formatPreciseDuration,
): string {
  const {
    startedAtMs,
    endedAtMs,
    endedAfterMs,
    problems,
    witnessed = problems?.[0]?.witnessed ?? true,
  } = span;
  const duration = format((endedAtMs ?? nowMs) - startedAtMs);
  if (witnessed)
    return endedAfterMs === undefined || duration.startsWith('less') ? duration : `at most ${duration}`;
  const knownMs = (endedAfterMs ?? endedAtMs ?? nowMs) - startedAtMs;
  return knownMs < 1000 ? 'an unknown time' : `at least ${format(knownMs)}`;
}
