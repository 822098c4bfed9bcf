import { type Assert, type Evidence, isFlapping } from '../evidence.ts';
import { type Frame, isHostDown, receivesEvents } from '../observability.ts';
import { downtimeMs, spanOf } from '../records.ts';
import { type Span, between, overlaps, seconds, spansWhere } from '../spans.ts';
import { ALERT_MS, FRESH_MS, INSTANCE_EVENT_MS, LAST_RECORD_MS, TICK_MS } from '../tolerances.ts';
import { type View, digestOf, isSameState, valuesOf } from '../views.ts';

/** All views give the same subjects and times, and `?at=` returns what was shown live. */
export function viewsAgree(evidence: Evidence, assert: Assert): void {
  pastMatchesLive(evidence, assert);
  incidentsMatchVerdict(evidence, assert);
  reportMatchesIncidents(evidence, assert);
  availabilityMatchesProbes(evidence, assert);
  historiesMatchIncidents(evidence, assert);
  historiesFollowEvents(evidence, assert);
  for (const [index, view] of evidence.views.entries())
    if (view.metrics !== undefined && isSameState(view, evidence.views[index + 1]))
      metricsMatchVerdict(view, view.metrics, assert);
}

function pastMatchesLive({ replays, report }: Evidence, assert: Assert): void {
  for (const { live, past } of replays) {
    // This gap starts up to 10 s before the process exits.
    if (past.moment?.blind?.cause === 'not-running') continue;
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
    // Planned downtime that becomes an outage counts from the time that the member went down.
    const isPlanned = ({ verdict }: View): boolean =>
      problem.cause === 'member-down' &&
      verdict.reasons.some(
        ({ code, members }) =>
          code === 'down-for-maintenance' && members.includes(problem.subject.name ?? ''),
      );
    const green = spansWhere(frames, ({ view }) => view?.verdict.level === 'ok' && !isPlanned(view));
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

const REPORTED_CAUSES = ['pool-unavailable', 'instance-stopped', 'instance-not-restarted', 'instance-error'];

function reportMatchesIncidents({ incidents, report }: Evidence, assert: Assert): void {
  for (const problem of incidents.flatMap(({ problems }) => problems)) {
    const { subject, cause, key, startedAtMs, endedAtMs } = problem;
    if (!REPORTED_CAUSES.includes(cause) || endedAtMs === null) continue;
    const periods = report.problems
      .filter(
        ({ name, member, kind }) =>
          name.split('/').at(-1) === subject.name && (kind === 'instance' || member === subject.member),
      )
      .map(({ fromMs, toMs }) => ({ fromMs: fromMs ?? report.fromMs, toMs: toMs ?? report.toMs }))
      .filter((period) => overlaps(period, spanOf(problem)));
    assert(periods.length > 0, `report-omits/${cause}`, startedAtMs, `the report lacks ${key}`);
    if (periods.length === 0) continue;
    const startMs = Math.min(...periods.map(({ fromMs }) => fromMs)) - startedAtMs;
    const endMs = Math.max(...periods.map(({ toMs }) => toMs)) - endedAtMs;
    const detail = `the report moves the start of ${key} by ${seconds(startMs)} and its end by ${seconds(endMs)}`;
    assert(
      Math.max(Math.abs(startMs), Math.abs(endMs)) <= FRESH_MS,
      `report-times/${cause}`,
      startedAtMs,
      detail,
    );
  }
}

/** problems.md, `cut-off`: these failed probes count only if an outage is confirmed later. */
const unprovenMs = (frames: readonly Frame[], unreachable: readonly Span[]): number =>
  unreachable
    .map(({ fromMs, toMs }) => between(frames, fromMs, toMs))
    .filter((part) => part.some(({ view }) => view?.verdict.reasons.some(({ code }) => code === 'cut-off')))
    .flat().length * TICK_MS;

/** problems.md, Reboots: a host that was down in a data gap can count from the last record to its boot. */
const inferredMs = (frames: readonly Frame[], name: string): number =>
  spansWhere(frames, ({ view }) => view === null).reduce((sum, { fromMs, toMs }) => {
    const last = between(frames, fromMs, toMs).findLast((frame) => isHostDown(frame, name));
    return last === undefined ? sum : sum + last.atMs - fromMs + LAST_RECORD_MS;
  }, 0);

function availabilityMatchesProbes({ frames, uptime, report }: Evidence, assert: Assert): void {
  const stops = report.trails.blind.filter(({ cause }) => cause !== 'unanswered');
  const recorded = frames.filter(
    ({ atMs }) => !stops.some((gap) => gap.fromMs <= atMs && atMs < (gap.toMs ?? Infinity)),
  );
  for (const { name } of frames.at(-1)?.truth.members ?? []) {
    const down = new Set(
      recorded.filter(({ view }) =>
        view?.snapshot.members.some(
          (m) => m.server_name === name && ['silent', 'wrong'].includes(m.probe.state),
        ),
      ),
    );
    const spans = spansWhere(frames, (frame) => down.has(frame));
    const liveMs = spans.reduce((sum, { fromMs, toMs }) => sum + Math.min(toMs, uptime.nowMs) - fromMs, 0);
    const downMs = downtimeMs(uptime, name);
    const errorMs = Math.max(
      liveMs - unprovenMs(frames, spans) - downMs,
      downMs - liveMs - inferredMs(frames, name),
    );
    const detail = `${name} was unreachable for ${seconds(liveMs)} live, and ${seconds(downMs)} in its availability`;
    assert(errorMs <= FRESH_MS * Math.max(1, spans.length), 'availability', uptime.nowMs, detail);
  }
}

/** An instance's history does not show it as running while it was down and an incident says so. */
function historiesMatchIncidents({ outages, histories, incidents, frames }: Evidence, assert: Assert): void {
  const problems = incidents.flatMap((incident) => incident.problems);
  for (const { instance, names, member, cause, fromMs, toMs } of outages) {
    const history = instance && histories.get(instance.id);
    const related = problems.filter(
      (each) =>
        names.includes(each.subject.name ?? '') ||
        (each.cause === 'member-down' && each.subject.name === member),
    );
    const reported = between(frames, fromMs, toMs - INSTANCE_EVENT_MS).filter(({ atMs }) =>
      related
        .map(spanOf)
        .some((span) => atMs > Math.max(span.fromMs, fromMs) + INSTANCE_EVENT_MS && atMs < span.toMs),
    );
    if (history === undefined || reported.length === 0) continue;
    const running = history.spans.filter(({ state, status }) => state === 'observed' && status === 'Running');
    const clash = reported.find(({ atMs }) =>
      running.some((span) => span.fromMs <= atMs && atMs < span.toMs),
    );
    assert(
      !clash,
      `history-running/${cause}`,
      clash?.atMs ?? 0,
      `the history shows ${history.name} as running`,
    );
  }
}

/** Each stop and start whose event Rollcall could receive is in the instance's history without a poll. */
function historiesFollowEvents({ outages, histories, frames }: Evidence, assert: Assert): void {
  for (const { instance, fromMs, toMs } of outages) {
    const history = instance && histories.get(instance.id);
    if (history === undefined) continue;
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
