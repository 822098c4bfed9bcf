/** Finds the first and the last value that were measured before an incident. */

import { HOUR_MS } from '../../../core/domain/time.ts';
import type { Range } from '../../../core/http/request/range.ts';
import type { Problem } from '../../../core/wire/incident.ts';
import type { LeadUpLine } from '../../../core/wire/lead-up.ts';
import { type Track, stepFor } from './tracks.ts';

/** `lead` ends at the onset. `problems` are those of the subject, and `whole` is the track of its chart. */
export async function readFigures(
  read: (range: Range) => Promise<Track>,
  whole: Track,
  lead: Range,
  problems: readonly Problem[],
): Promise<LeadUpLine['before']> {
  // Unlike the chart, this has the same steps in every range. It includes a whole step of the coarsest samples.
  const lastHour = await read({ fromMs: lead.toMs - HOUR_MS, toMs: lead.toMs });
  const recent = valuesIn(lastHour, lead, problems);
  // One step of a long incident's chart can be longer than all the time before it.
  const older =
    lead.fromMs < lastHour.fromMs
      ? valuesIn(stepFor(lead) < whole.stepMs ? await read(lead) : whole, lead, problems)
      : [];
  const values = [...older, ...recent];
  const [first, last] = [values[0], values.at(-1)];
  return first === undefined || last === undefined ? null : { first, last };
}

/** The last whole step counts even if it ended before the range. */
function valuesIn(track: Track, lead: Range, problems: readonly Problem[]): number[] {
  const indexOf = (atMs: number): number => Math.floor((atMs - track.fromMs) / track.stepMs);
  const onset = indexOf(lead.toMs);
  const rest = { fromMs: lead.toMs, toMs: track.fromMs + (onset + 1) * track.stepMs };
  // A member that the cluster reports as offline can still respond, and is then still measured.
  const hasFailedProbe = (track.answered?.[onset] ?? 1) < 1;
  const isRestUnmeasured = problems.some(
    (each) =>
      lastsThrough(each, rest) &&
      (each.cause === 'instance-stopped' || (each.cause === 'member-down' && hasFailedProbe)),
  );
  const end = isRestUnmeasured ? onset + 1 : onset;
  return track.measured
    .slice(Math.max(0, Math.min(indexOf(lead.fromMs), onset - 1)), end)
    .filter((value) => value !== null);
}

const lastsThrough = (
  { startedAtMs, endedAfterMs, endedAtMs, flaps }: Problem,
  { fromMs, toMs }: Range,
): boolean =>
  flaps === undefined && startedAtMs <= fromMs && (endedAtMs === null || (endedAfterMs ?? endedAtMs) >= toMs);
