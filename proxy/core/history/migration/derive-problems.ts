/** Derives problem records from the lanes and changes of store formats 3 and 4, which recorded none. */

import { INSTANCE_PROBLEM_PHASES, RESOURCE_PHASES } from '#core/domain/activity/problem-changes.ts';
import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { identify } from '#core/domain/problems/detect.ts';
import type { Detected } from '#core/domain/problems/finding.ts';
import { byStart, overlaps } from '#core/domain/problems/interval.ts';
import { type Timed, endOf } from '#core/domain/problems/record.ts';
import { CODES } from '#core/domain/problems/registry.ts';
import { intervalsOf } from '#core/domain/summary/intervals.ts';
import type { Change } from '#core/wire/change.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { StatusHistory, StatusSpan } from '#core/wire/series.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';

type Run<T> = Timed & { spans: T[]; next?: T };

/** Finds the periods in which `test` holds. They continue while the state is unknown (null). */
function runsOf<T extends { fromMs: number }>(
  spans: readonly T[],
  lanes: StatusHistory,
  test: (span: T, previous: T | undefined) => boolean | null,
): Run<T>[] {
  const runs: Run<T>[] = [];
  let open: Run<T> | undefined;
  let previous: T | undefined;
  for (const { fromMs: atMs, value } of intervalsOf(spans, lanes, lanes.fromMs, lanes.toMs)) {
    const holds = value && test(value, previous);
    if (value === null || holds === null) {
      if (open !== undefined) open.lastPresentAtMs ??= atMs;
    } else if (holds) {
      if (open === undefined)
        runs.push((open = { since: { atMs, witnessed: previous !== undefined }, spans: [] }));
      open.spans.push(value);
      delete open.lastPresentAtMs;
    } else if (open !== undefined) {
      const { lastPresentAtMs: afterMs } = open;
      open.end = { atMs, ...(afterMs !== undefined && { afterMs }), outcome: 'recovered' };
      open.next = value;
      open = undefined;
    }
    previous = value === null || holds === null ? undefined : value;
  }
  return runs;
}

const recordOf = (found: Detected, { since, end, lastPresentAtMs }: Timed): ProblemRecord => ({
  ...found,
  since,
  seenAtMs: since.atMs,
  ...(end ? { end } : lastPresentAtMs !== undefined && { lastPresentAtMs }),
});

const failsProbe = (span?: StatusSpan): boolean => span?.ours === 'silent' || span?.ours === 'wrong';

/** The Offline status lags behind a recovery, so the first response ends an outage. */
function isDown(span: StatusSpan, previous: StatusSpan | undefined): boolean | null {
  if (span.status === null && (span.ours === 'pending' || span.ours === 'unknown')) return null;
  return (
    failsProbe(span) || (span.status === 'Offline' && !(span.ours === 'answering' && failsProbe(previous)))
  );
}

function outageCode(spans: readonly StatusSpan[]): ReasonCode {
  if (spans[0]?.status === 'Evacuated') return 'down-for-maintenance';
  if (spans.some(({ status }) => status === 'Offline')) return 'offline';
  return spans.some(({ ours: probe }) => probe === 'silent') ? 'silent' : 'wrong-answer';
}

const memberProblems = (lanes: StatusHistory): ProblemRecord[] =>
  Object.entries(lanes.members).flatMap(([name, spans]) => {
    const record = (code: ReasonCode, run: Run<StatusSpan>): ProblemRecord => {
      const isPlanned = code === 'evacuated' || code === 'down-for-maintenance';
      const level = isPlanned || code === 'healed' ? 'notice' : 'degraded';
      if (run.end && run.next?.ours === 'absent') run.end.outcome = 'removed';
      return recordOf(
        identify(code, { subject: { kind: 'member', name, member: name }, level, isPlanned }),
        run,
      );
    };
    const evacuations = runsOf(spans, lanes, ({ status, ours: probe }) =>
      status === null && probe !== 'absent' ? null : status === 'Evacuated',
    );
    return [
      ...runsOf(spans, lanes, isDown).map((run) => record(outageCode(run.spans), run)),
      ...evacuations.map((run) =>
        record(run.since.witnessed && failsProbe(run.spans[0]) ? 'healed' : 'evacuated', run),
      ),
    ];
  });

const INSTANCE_CODES = new Map<string | null, ReasonCode | undefined>(
  Object.entries(INSTANCE_PROBLEM_PHASES).map(([kind, phase]) => [
    phase,
    CODES.find((code) => code === `instance-${kind}`),
  ]),
);

/** `initial` are the problems before the first change. */
function changedProblems(initial: readonly Detected[], changes: readonly Change[]): ProblemRecord[] {
  const problems = initial.flatMap(({ since, ...found }) =>
    since && (found.subject.kind === 'instance' || found.code === `${found.subject.kind}-unavailable`)
      ? [recordOf({ ...found, since }, { since })]
      : [],
  );
  const open = new Map(problems.map((each) => [each.key, each]));
  for (const { kind, member, before, after, note, atMs, sinceMs } of changes) {
    const isResource = kind === 'pool' || kind === 'network';
    const code = isResource
      ? (`${kind}-unavailable` as const)
      : (INSTANCE_CODES.get(after) ?? 'instance-stopped');
    const subject = {
      kind: isResource ? kind : 'instance',
      ...parseQualifiedName(before ?? ''),
      member,
    } as const;
    const [fault, notice] = [
      identify(code, { subject, level: 'degraded' }),
      identify(code, { subject, level: 'notice' }),
    ];
    const previous = open.get(fault.key) ?? open.get(notice.key);
    if (after === INSTANCE_PROBLEM_PHASES.ended || after === RESOURCE_PHASES.ended) {
      if (previous === undefined) continue;
      previous.end = { atMs, ...(sinceMs !== null && { afterMs: sinceMs }), outcome: 'recovered' };
      open.delete(previous.key);
    } else if (previous === undefined) {
      // These formats stored the flag only in the note.
      const found = note?.endsWith('not watched') === true ? notice : fault;
      const problem = recordOf(found, { since: { atMs, witnessed: sinceMs === null } });
      problems.push(problem);
      open.set(problem.key, problem);
    }
  }
  return problems;
}

/** `changes` are those of pools, networks and instance problems, oldest first. */
export async function deriveProblems(
  lanes: StatusHistory,
  changes: readonly Change[],
  detectAt: (atMs: number) => Promise<Detected[]>,
): Promise<ProblemRecord[]> {
  const problems = [...memberProblems(lanes), ...changedProblems(await detectAt(lanes.fromMs), changes)];
  for (const level of ['critical', 'unknown', 'degraded'] as const) {
    const during = (run: Timed): ProblemRecord[] =>
      problems.filter((each) => overlaps(each, run.since.atMs, endOf(run)) && each.level !== 'notice');
    const runs = runsOf(lanes.levels, lanes, (span) => span.level === level).filter(
      (run) => level !== 'degraded' || during(run).length === 0,
    );
    for (const run of runs) {
      for (const found of await detectAt(run.since.atMs)) {
        if (found.level !== level || found.code === 'waiting') continue;
        const known = during(run).find(({ key }) => key === found.key);
        if (known === undefined) problems.push(recordOf(found, run));
        else if (level === 'critical') known.level = level;
      }
    }
  }
  return problems.toSorted(byStart);
}
