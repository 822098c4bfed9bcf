/** Finds the first and the last value that were measured before an incident. */

import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { Range } from '#core/http/request/range.ts';
import type { Problem } from '#core/wire/incident.ts';
import type { FigureBasis, LeadUpLine } from '#core/wire/lead-up.ts';
import { type Track, hasAllPeaks, stepFor } from './tracks.ts';

/** Memory that stays below this multiple of the last figure has not risen notably. */
const NOTABLE_RISE = 1.1;

/** `lead` ends at the onset. `problems` are those of the subject, and `whole` is the track of its chart. */
export async function readFigures(
  read: (range: Range) => Promise<Track>,
  whole: Track,
  lead: Range,
  problems: readonly Problem[],
): Promise<Pick<LeadUpLine, 'before' | 'beforeBasis'>> {
  // Unlike the chart, this has the same steps in every range. It includes a whole step of the coarsest samples.
  const lastHour = await read({ fromMs: lead.toMs - HOUR_MS, toMs: lead.toMs + 1 });
  const tracks = [lastHour];
  // One step of a long incident's chart can be longer than all the time before it.
  if (lead.fromMs < lastHour.fromMs) tracks.unshift(stepFor(lead) < whole.stepMs ? await read(lead) : whole);
  const basis: FigureBasis = tracks.every(hasAllPeaks) ? 'peak' : 'mean';
  const values = tracks.flatMap((track) => valuesIn(track, basis, lead, problems));
  const [first, last] = [values[0], values.at(-1)];
  if (first === undefined || last === undefined) return { before: null };
  if (mayHideRise(lastHour, basis, lead, problems, last)) return { before: null };
  const isSummarized = tracks.some((track) => track.isSummarized);
  return { before: { first, last }, ...(isSummarized && { beforeBasis: basis }) };
}

const indexOf = ({ fromMs, stepMs }: Track, atMs: number): number => Math.floor((atMs - fromMs) / stepMs);

/** The last whole step counts even if it ended before the range. */
function valuesIn(track: Track, basis: FigureBasis, lead: Range, problems: readonly Problem[]): number[] {
  const onset = indexOf(track, lead.toMs);
  const end = precedesOnset(track, basis, lead.toMs, problems) ? onset + 1 : onset;
  const column = basis === 'peak' && track.isSummarized ? (track.peaks ?? track).measured : track.measured;
  return column
    .slice(Math.max(0, Math.min(indexOf(track, lead.fromMs), onset - 1)), end)
    .filter((value) => value !== null);
}

/** Whether the figure of the step that contains the onset is from before it. */
function precedesOnset(
  track: Track,
  basis: FigureBasis,
  onsetMs: number,
  problems: readonly Problem[],
): boolean {
  const onset = indexOf(track, onsetMs);
  // See `createUsageSampler`. Only members are probed.
  const isInstanceSample = track.answered === undefined && !track.isSummarized;
  const peakAtMs = basis === 'peak' ? (track.peakTimesMs?.[onset] ?? null) : null;
  if (isInstanceSample || (peakAtMs !== null && peakAtMs <= onsetMs)) return true;
  const rest = { fromMs: onsetMs, toMs: track.fromMs + (onset + 1) * track.stepMs };
  // A member that the cluster reports as offline can still respond, and is then still measured.
  const hasFailedProbe = (track.answered?.[onset] ?? 1) < 1;
  return problems.some(
    (each) =>
      lastsThrough(each, rest) &&
      (each.cause === 'instance-stopped' || (each.cause === 'member-down' && hasFailedProbe)),
  );
}

/** Memory can fill up within the long step that contains the onset. Figures that omit that step would then deny it. */
function mayHideRise(
  track: Track,
  basis: FigureBasis,
  lead: Range,
  problems: readonly Problem[],
  last: number,
): boolean {
  const onset = indexOf(track, lead.toMs);
  if (track.peaks === undefined || track.stepMs <= MINUTE_MS || (track.measured[onset] ?? null) === null)
    return false;
  if (precedesOnset(track, basis, lead.toMs, problems)) return false;
  const peak = track.peaks.measured[onset] ?? null;
  return peak === null || peak > NOTABLE_RISE * last;
}

export const lastsThrough = (
  { startedAtMs, endedAfterMs, endedAtMs, flaps }: Problem,
  { fromMs, toMs }: Range,
): boolean =>
  flaps === undefined && startedAtMs <= fromMs && (endedAtMs === null || (endedAfterMs ?? endedAtMs) >= toMs);
