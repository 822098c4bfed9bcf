import { type Assert, type Evidence, alertDueMs, describes, incidentsOf } from '../evidence.ts';
import { type Frame, canReadMember, instanceIn, memberIn, receivesEvents } from '../observability.ts';
import { type Outage, tagOf } from '../outages.ts';
import { type RecordedIncident, type RecordedProblem, spanOf } from '../records.ts';
import { between, endOfWait, overlaps, seconds } from '../spans.ts';
import { FRESH_MS, INSTANCE_POLL_MS, SERVER_STATUS_MS } from '../tolerances.ts';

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
function matchesTruth(evidence: Evidence, problem: RecordedProblem, assert: Assert): void {
  const { outages, frames } = evidence;
  const matches = outages.filter((outage) => describes(problem, outage));
  const [first, last] = [matches[0], matches.at(-1)];
  if (first === undefined || last === undefined) return;
  const { startedAtMs, witnessed, endedAtMs, endedAfterMs, key } = problem;
  const check = (tag: string, atMs: number, errorMs: number, limitMs: number): void =>
    assert(errorMs <= limitMs, `${tag}/${tagOf(first)}`, atMs, `${key} is off by ${seconds(errorMs)}`);
  if (!countsFromMemberOutage(evidence, first, startedAtMs)) {
    check('start-early', startedAtMs, first.fromMs - startedAtMs, first.lagMs);
    if (witnessed && !first.looksPlanned)
      check('start-late', startedAtMs, startedAtMs - latestStartMs(frames, first), first.lagMs);
  }
  if (endedAtMs === null) return;
  if (last.unplanned !== null)
    check('end-early', endedAtMs, earliestEndMs(frames, last, last.unplanned.toMs) - endedAtMs, FRESH_MS);
  check('end-late', endedAtMs, (endedAfterMs ?? endedAtMs) - last.toMs, last.lagMs);
}

/** instances.md, Limits: an instance whose stop Rollcall could not see counts from the outage of its member. */
function countsFromMemberOutage(
  { outages, frames }: Evidence,
  { kind, label, fromMs }: Outage,
  startedAtMs: number,
): boolean {
  if (kind !== 'instance' || receivesEvents(frames, fromMs)) return false;
  // Healing can stop and move an instance between two frames.
  const before = frames.findLast(({ atMs }) => atMs < fromMs);
  const member = before && instanceIn(before, label)?.member;
  const unseen = between(frames, Math.min(startedAtMs, fromMs), Math.max(startedAtMs, fromMs));
  const readAfterMs = startedAtMs < fromMs ? SERVER_STATUS_MS : INSTANCE_POLL_MS;
  return (
    endOfWait(unseen, (frame) => (canReadMember(frame, member) ? readAfterMs : null)) === Infinity &&
    outages.some(
      (each) =>
        each.kind === 'member' && each.member === member && Math.abs(each.fromMs - startedAtMs) <= each.lagMs,
    )
  );
}

/** An unreachable member is no problem while it is evacuated. */
function latestStartMs(frames: readonly Frame[], { unplanned, label, fromMs, toMs }: Outage): number {
  const inService = between(frames, fromMs, toMs).find(
    (frame) => memberIn(frame, label)?.evacuation !== 'done',
  );
  return unplanned?.fromMs ?? inService?.atMs ?? fromMs;
}

/** A member's problem ends with its first response. A short partition after that looks like a late heartbeat. */
function earliestEndMs(
  frames: readonly Frame[],
  { kind, label, cause, fromMs }: Outage,
  toMs: number,
): number {
  if (kind !== 'member') return toMs;
  // Healing hides the heartbeats, so the partition then looks like a recovery for as long as it lasts.
  const recent = between(frames, cause === 'healed' ? fromMs : toMs - SERVER_STATUS_MS, toMs);
  return recent.findLast((frame) => memberIn(frame, label)?.isDaemonUp === false)?.atMs ?? toMs;
}
