import { type Assert, type Evidence, alertDueMs, describes, incidentsOf } from '../evidence.ts';
import { type Frame, memberIn } from '../observability.ts';
import { type Outage, tagOf } from '../outages.ts';
import { type RecordedIncident, type RecordedProblem, spanOf } from '../records.ts';
import { between, overlaps, seconds } from '../spans.ts';
import { FRESH_MS, SERVER_STATUS_MS } from '../tolerances.ts';

/** One outage is one incident, whose start and end match the truth or are marked as bounds. */
export function oneOutageIsOneIncident(evidence: Evidence, assert: Assert): void {
  for (const outage of evidence.outages) {
    const { unplanned, label } = outage;
    if (unplanned === null) continue;
    const [first, second] = incidentsOf(evidence, outage).filter((each) => overlaps(spanOf(each), unplanned));
    if (first)
      assert(!second, `split/${tagOf(outage)}`, second?.startedAtMs ?? 0, `${label} is in two incidents`);
    const dueMs = alertDueMs(evidence, outage);
    if (dueMs === Infinity) continue;
    const isOpen = evidence.incidents.some((each) => overlaps(spanOf(each), { ...unplanned, toMs: dueMs }));
    assert(isOpen, `no-incident/${tagOf(outage)}`, dueMs, `${label} is down without an incident`);
  }
  for (const incident of evidence.incidents) {
    spansItsProblems(incident, assert);
    for (const problem of incident.problems) matchesTruth(evidence, problem, assert);
  }
}

function spansItsProblems(
  { problems, startedAtMs, endedAtMs, endedAfterMs, title }: RecordedIncident,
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
function matchesTruth({ outages, frames }: Evidence, problem: RecordedProblem, assert: Assert): void {
  const matches = outages.filter((outage) => describes(problem, outage));
  const [first, last] = [matches[0], matches.at(-1)];
  if (first === undefined || last === undefined) return;
  const { startedAtMs, witnessed, endedAtMs, endedAfterMs, key } = problem;
  const check = (tag: string, atMs: number, errorMs: number, limitMs: number): void =>
    assert(errorMs <= limitMs, `${tag}/${tagOf(first)}`, atMs, `${key} is off by ${seconds(errorMs)}`);
  check('start-early', startedAtMs, first.fromMs - startedAtMs, first.lagMs);
  if (witnessed)
    check('start-late', startedAtMs, startedAtMs - (first.unplanned ?? first).fromMs, first.lagMs);
  if (endedAtMs === null) return;
  if (last.unplanned !== null)
    check('end-early', endedAtMs, earliestEndMs(frames, last, last.unplanned.toMs) - endedAtMs, FRESH_MS);
  check('end-late', endedAtMs, (endedAfterMs ?? endedAtMs) - last.toMs, last.lagMs);
}

/** A member's problem ends with its first response. A short partition after that looks like a late heartbeat. */
function earliestEndMs(frames: readonly Frame[], { kind, label }: Outage, toMs: number): number {
  if (kind !== 'member') return toMs;
  const recent = between(frames, toMs - SERVER_STATUS_MS, toMs);
  return recent.findLast((frame) => memberIn(frame, label)?.isDaemonUp === false)?.atMs ?? toMs;
}
