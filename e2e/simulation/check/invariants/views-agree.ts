import type { Problem } from '#core/wire/incident.ts';
import { hasNoEvent } from '#e2e/simulation/truth.ts';
import { type Assert, type Evidence, isFlapping } from '../evidence.ts';
import { receivesEvents } from '../observability.ts';
import { spanOf } from '../records.ts';
import { type Span, during, overlaps, seconds, spansWhere } from '../spans.ts';
import { ALERT_MS, FRESH_MS, INSTANCE_EVENT_MS, POLL_MS, TICK_MS } from '../tolerances.ts';
import { type View, digestOf, isSameState, valuesOf } from '../views.ts';
import { instanceViewsAgree } from './instance-views-agree.ts';

/** All views give the same subjects and times, and `?at=` returns what was shown live. */
export function viewsAgree(evidence: Evidence, assert: Assert): void {
  pastMatchesLive(evidence, assert);
  incidentsMatchVerdict(evidence, assert);
  maintenanceStaysPlanned(evidence, assert);
  reportMatchesIncidents(evidence, assert);
  historiesFollowEvents(evidence, assert);
  instanceViewsAgree(evidence, assert);
  for (const [index, view] of evidence.views.entries())
    if (view.metrics !== undefined && isSameState(view, evidence.views[index + 1]))
      metricsMatchVerdict(view, view.metrics, assert);
}

function pastMatchesLive({ replays, report }: Evidence, assert: Assert): void {
  for (const { live, past } of replays) {
    // Rollcall says that it has no record of this time, which a crash can cause.
    if (past.moment?.blind?.cause === 'not-running') continue;
    const isKept = past.moment?.state !== 'before';
    assert(isKept, 'history-lost', live.atMs, 'the history says that recording had not started');
    if (!isKept) continue;
    const digest = digestOf(past.verdict);
    const [shown, replayed] = [live.digest.split(' ').slice(1), digest.split(' ').slice(1)];
    const odd =
      shown.find((each) => !replayed.includes(each)) ?? replayed.find((each) => !shown.includes(each));
    const tag = `past/${odd?.split('(')[0] ?? 'level'}`;
    assert(digest === live.digest, tag, live.atMs, `live "${live.digest}", later "${digest}"`);
    const level = report.trails.levels.findLast(({ fromMs }) => fromMs <= live.atMs)?.level;
    assert(
      level === live.verdict.level,
      'timeline-level',
      live.atMs,
      `live "${live.digest}", timeline ${level}`,
    );
  }
}

/** A problem can span recoveries that are shorter than `alerts.after`, or any recovery while it flaps. */
function incidentsMatchVerdict({ incidents, frames, log }: Evidence, assert: Assert): void {
  for (const problem of incidents.filter((each) => !isFlapping(each)).flatMap(({ problems }) => problems)) {
    const { fromMs, toMs } = spanOf(problem);
    const green = spansWhere(frames, ({ view }) => view?.verdict.level === 'ok');
    // A quiet failure is dated from its first symptom, minutes before it is confirmed. `quiet-failures-are-reported`
    // limits that delay.
    const confirmed = log.steps.some(({ step }) => step.kind === 'quiet' && step.code === problem.cause)
      ? spansWhere(
          frames,
          ({ view }) => view?.verdict.reasons.some(({ code }) => code === problem.cause) === true,
        ).find((span) => span.toMs > fromMs && span.fromMs < toMs)
      : undefined;
    const shownAtMs = Math.max(fromMs, confirmed?.fromMs ?? fromMs);
    const clash = green.find(
      (span) => span.fromMs > shownAtMs && Math.min(span.toMs, toMs) - span.fromMs > ALERT_MS,
    );
    assert(!clash, `ok-during/${problem.cause}`, clash?.fromMs ?? 0, `OK while ${problem.key} is open`);
  }
}

/** Time that was shown as maintenance does not become part of an outage later. */
function maintenanceStaysPlanned({ incidents, views }: Evidence, assert: Assert): void {
  for (const problem of incidents.flatMap(({ problems }) => problems)) {
    if (problem.cause !== 'member-down') continue;
    const planned = during(views, spanOf(problem)).filter(({ verdict }) =>
      verdict.reasons.some(
        ({ code, members }) =>
          code === 'down-for-maintenance' && members.includes(problem.subject.name ?? ''),
      ),
    );
    const plannedMs = planned.length * POLL_MS;
    const detail = `${problem.key} includes ${seconds(plannedMs)} that were shown as maintenance`;
    assert(plannedMs <= FRESH_MS, 'planned-as-outage', problem.startedAtMs, detail);
  }
}

/** The causes that a report lists as periods. It has records of all the others. */
const LISTED_CAUSES = ['pool-unavailable', 'instance-stopped', 'instance-not-restarted', 'instance-error'];
const OUTAGE_CAUSES = ['member-down', 'rebooted', 'quorum-lost', 'database-down', 'cluster-down'];

function reportedSpans({ report }: Evidence, { key, cause, subject }: Problem): Span[] {
  if (OUTAGE_CAUSES.includes(cause))
    return (report.trails.problems ?? [])
      .filter((record) => record.key === key)
      .map(({ since, end }) => ({ fromMs: since.atMs, toMs: end?.atMs ?? report.toMs }));
  return report.problems
    .filter(
      ({ name, member, kind }) =>
        name.split('/').at(-1) === subject.name && (kind === 'instance' || member === subject.member),
    )
    .map(({ fromMs, toMs }) => ({ fromMs: fromMs ?? report.fromMs, toMs: toMs ?? report.toMs }));
}

/** Both show whole seconds of the same record, so nothing explains a larger difference. */
function reportMatchesIncidents(evidence: Evidence, assert: Assert): void {
  for (const problem of evidence.incidents.flatMap(({ problems }) => problems)) {
    const { cause, key, startedAtMs, endedAtMs } = problem;
    if (![...LISTED_CAUSES, ...OUTAGE_CAUSES].includes(cause) || endedAtMs === null) continue;
    const periods = reportedSpans(evidence, problem).filter((period) => overlaps(period, spanOf(problem)));
    assert(periods.length > 0, `report-omits/${cause}`, startedAtMs, `the report lacks ${key}`);
    if (periods.length === 0) continue;
    const startMs = Math.min(...periods.map(({ fromMs }) => fromMs)) - startedAtMs;
    const endMs = Math.max(...periods.map(({ toMs }) => toMs)) - endedAtMs;
    const detail = `the report moves the start of ${key} by ${seconds(startMs)} and its end by ${seconds(endMs)}`;
    assert(
      Math.max(Math.abs(startMs), Math.abs(endMs)) <= TICK_MS,
      `report-times/${cause}`,
      startedAtMs,
      detail,
    );
    if (OUTAGE_CAUSES.includes(cause)) hasOneDuration(evidence, problem, periods, assert);
  }
}

/** An incident may join several outages only if it marks them as flapping. */
function hasOneDuration(
  evidence: Evidence,
  problem: Problem,
  periods: readonly Span[],
  assert: Assert,
): void {
  const { key, cause, subject, startedAtMs, endedAfterMs, flaps } = problem;
  const tag = `report-duration/${cause}`;
  const pauses = periods.slice(1).map(({ fromMs }, index) => fromMs - (periods[index]?.toMs ?? fromMs));
  const pauseMs = Math.max(0, ...pauses);
  assert(
    flaps !== undefined || pauseMs <= TICK_MS,
    tag,
    startedAtMs,
    `${key} includes ${seconds(pauseMs)} that the report does not count`,
  );
  // The summary has one line for all outages of a subject.
  if (reportedSpans(evidence, problem).length > 1) return;
  const durationMs = (endedAfterMs ?? spanOf(problem).toMs) - startedAtMs;
  const isListed = evidence.review.summary.some(
    ({ kind, members, ms }) =>
      (subject.name === null ? kind === 'critical' : members.includes(subject.name)) &&
      Math.abs((ms ?? Infinity) - durationMs) <= TICK_MS,
  );
  const detail = `${key} lasts ${seconds(durationMs)} in its incident, but not in the report's summary`;
  assert(isListed, tag, startedAtMs, detail);
}

/** Each stop and start whose event Rollcall could receive is in the instance's history without a poll. */
function historiesFollowEvents({ outages, histories, frames }: Evidence, assert: Assert): void {
  for (const { instance, cause, fromMs, toMs } of outages) {
    const history = instance && histories.get(instance.id);
    if (!history || hasNoEvent(cause)) continue;
    const changes = outages.flatMap((each) => (each.instance === instance ? [each.fromMs, each.toMs] : []));
    for (const [changedAtMs, before] of [
      [fromMs, 'Running'],
      [toMs, 'Stopped'],
    ] as const) {
      const atMs = changedAtMs + INSTANCE_EVENT_MS;
      if (changes.some((ms) => ms > changedAtMs && ms <= atMs + TICK_MS)) continue;
      const span = history.spans.find((each) => each.fromMs <= atMs && atMs < each.toMs);
      if (span?.state !== 'observed' || !receivesEvents(frames, changedAtMs)) continue;
      const detail = `${history.project}/${history.name} is shown as ${before} for ${seconds(span.toMs - changedAtMs)} too long`;
      assert(span.status !== before, 'missed-event', atMs, detail);
    }
  }
}

function metricsMatchVerdict(
  { atMs, verdict, snapshot, digest }: View,
  metrics: string,
  assert: Assert,
): void {
  const has = (name: string, labels?: Record<string, string>): boolean =>
    valuesOf(metrics, name, labels).includes(1);
  const problems = verdict.reasons.filter(({ level }) => level !== 'notice');
  // metrics.md, Limits: unknown and stale values are omitted.
  const isKnown = (member: string | null): boolean =>
    valuesOf(metrics, 'rollcall_member_instances', { member: member ?? '', status: 'unknown' }).includes(0);
  const instances = problems
    .flatMap(({ subjects = [] }) => subjects)
    .filter(({ kind, member }) => kind === 'instance' && isKnown(member));
  const matches =
    has('rollcall_cluster_level', { level: verdict.level }) &&
    problems.every(({ code, level }) => has('rollcall_cluster_reason', { code, level })) &&
    instances.every(({ name }) => has('rollcall_instance_problem', { name }));
  assert(matches, 'metrics-verdict', atMs, `/metrics differs from "${digest}"`);
  const starts = valuesOf(metrics, 'rollcall_incident_start_time_seconds');
  assert(
    starts.length === (snapshot.incident ? 1 : 0),
    'metrics-incident',
    atMs,
    '/metrics differs from the incident',
  );
  const survives = valuesOf(metrics, 'rollcall_resilience_quorum_survives', { kind: 'member' });
  if (verdict.quorum.state !== 'holds' || survives.length === 0) return;
  const { headroom } = verdict.quorum;
  const detail = `the verdict can lose ${headroom} voters, and the prediction disagrees`;
  assert(survives.includes(0) === (headroom === 0), 'prediction-quorum', atMs, detail);
}
