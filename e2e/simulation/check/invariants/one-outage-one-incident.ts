import type { Incident, Problem } from '#core/wire/incident.ts';
import {
  type Assert,
  type Evidence,
  alertDueMs,
  describes,
  incidentsCovering,
  incidentsOf,
  isCoveredAt,
  isToldBy,
} from '../evidence.ts';
import { untilTold } from '../lapse.ts';
import { type Frame, memberIn } from '../observability.ts';
import { type Outage, earliestEndMs, tagOf } from '../outages.ts';
import { spanOf } from '../records.ts';
import { between, overlaps, seconds } from '../spans.ts';
import { FRESH_MS, TICK_MS } from '../tolerances.ts';

/** One outage is one incident, whose start and end match the truth or are marked as bounds. */
export function oneOutageIsOneIncident(evidence: Evidence, assert: Assert): void {
  const messages = evidence.log.messages.map(({ message }) => message);
  for (const outage of evidence.outages) {
    const { unplanned, label } = outage;
    if (unplanned === null) continue;
    const [first, second] = incidentsOf(evidence, outage).filter((each) => overlaps(spanOf(each), unplanned));
    if (first)
      assert(!second, `split/${tagOf(outage)}`, second?.startedAtMs ?? 0, `${label} is in two incidents`);
    const dueMs = alertDueMs(evidence, outage);
    if (dueMs === Infinity) continue;
    const isOpen = incidentsCovering(evidence, outage, dueMs).length > 0;
    // A message proves that an incident had the outage at the time.
    if (isToldBy(messages, outage, dueMs))
      assert(
        isOpen,
        `unrecorded/${tagOf(outage)}`,
        dueMs,
        `the incident no longer has the outage of ${label}`,
      );
    else
      assert(isOpen, `no-incident/${tagOf(outage)}`, dueMs, `${label} is down without an incident`, () =>
        untilTold(
          evidence.frames,
          { fromMs: dueMs, toMs: unplanned.toMs },
          (atMs) => isCoveredAt(evidence, outage, atMs) || isToldBy(messages, outage, atMs),
        ),
      );
  }
  for (const [index, incident] of evidence.incidents.entries()) {
    ignoresClockSteps(incident, evidence.statedIncidents[index] ?? incident, assert);
    spansItsProblems(incident, assert);
    for (const problem of incident.problems) matchesTruth(evidence, problem, assert);
  }
}

/** A stated duration is the elapsed time, or a pair of bounds around it. */
function ignoresClockSteps(
  { startedAtMs, endedAtMs, title }: Incident,
  stated: Incident,
  assert: Assert,
): void {
  if (endedAtMs === null || stated.endedAtMs === null) return;
  const elapsedMs = endedAtMs - startedAtMs;
  const minMs = (stated.endedAfterMs ?? stated.endedAtMs) - stated.startedAtMs;
  const maxMs = stated.endedAtMs - stated.startedAtMs;
  const detail = `"${title}" lasted ${seconds(elapsedMs)}, not ${seconds(minMs)}`;
  assert(minMs <= elapsedMs && elapsedMs <= maxMs, 'clock-step', endedAtMs, detail);
}

function spansItsProblems(
  { problems, startedAtMs, endedAtMs, endedAfterMs, title }: Incident,
  assert: Assert,
): void {
  const firstMs = Math.min(...problems.map((problem) => problem.startedAtMs));
  assert(
    Math.abs(startedAtMs - firstMs) <= FRESH_MS,
    'incident-start',
    startedAtMs,
    `"${title}" does not start with its first problem`,
  );
  if (endedAtMs === null) return;
  const lastMs = Math.max(...problems.map((problem) => spanOf(problem).toMs));
  const matches = lastMs >= (endedAfterMs ?? endedAtMs) - FRESH_MS && lastMs <= endedAtMs + FRESH_MS;
  assert(matches, 'incident-end', endedAtMs, `"${title}" does not end with its last problem`);
}

/** A problem can span several outages, and can leave out their planned parts. */
function matchesTruth(evidence: Evidence, problem: Problem, assert: Assert): void {
  const { outages, frames } = evidence;
  const periods = outages.filter((outage) => describes(problem, outage));
  const parts = periods.filter(({ unplanned }) => unplanned === null || overlaps(spanOf(problem), unplanned));
  // Of a period with several unplanned parts, only those during the problem count.
  const matches = periods.filter(
    (each) => parts.includes(each) || parts.every(({ fromMs }) => fromMs !== each.fromMs),
  );
  const [first, last] = [matches[0], matches.at(-1)];
  if (first === undefined || last === undefined) return;
  const { startedAtMs, witnessed, endedAtMs, endedAfterMs, key } = problem;
  const check = (tag: string, atMs: number, errorMs: number, limitMs: number): void =>
    assert(errorMs <= limitMs, `${tag}/${tagOf(first)}`, atMs, `${key} is off by ${seconds(errorMs)}`);
  // A start that was not observed means "this time or earlier", so it may be late but never early.
  check('start-early', startedAtMs, first.fromMs - startedAtMs, first.lagMs);
  if (witnessed) check('start-late', startedAtMs, startedAtMs - latestStartMs(frames, first), first.lagMs);
  if (endedAtMs === null) return;
  if (last.unplanned !== null)
    check('end-early', endedAtMs, earliestEndMs(frames, last, last.unplanned.toMs) - endedAtMs, TICK_MS);
  check('end-late', endedAtMs, (endedAfterMs ?? endedAtMs) - last.toMs, last.lagMs);
}

/** An unreachable member is no problem while it is evacuated. */
function latestStartMs(frames: readonly Frame[], { unplanned, label, fromMs, toMs }: Outage): number {
  const inService = between(frames, fromMs, toMs).find(
    (frame) => memberIn(frame, label)?.evacuation !== 'done',
  );
  return unplanned?.fromMs ?? inService?.atMs ?? fromMs;
}
