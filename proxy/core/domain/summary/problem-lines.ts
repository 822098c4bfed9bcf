/** Presents recorded problems as the summary lines and periods of the API. */

import type { Change } from '#core/wire/change.ts';
import type { ProblemPeriod } from '#core/wire/problem-period.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { SummaryEntry, SummaryLineKind } from '#core/wire/review.ts';
import { problemOfChange } from '../activity/problem-changes.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { indexProblems, isReported, pastClause, problemLengthWithin } from '../problems/interval.ts';
import { endOf, knownUntil, isMemberOutage } from '../problems/record.ts';
import { KINDS } from '../problems/registry.ts';
import { formatBounds, totalLength } from './incident-span.ts';
import { formatNameList, times, uniqueOf } from './phrases.ts';

/** Returns the periods of the instance problems and the unavailable pools and networks. */
export function periodsOf(
  problems: readonly ProblemRecord[],
  changes: readonly Change[],
  toMs: number,
): Map<ProblemRecord, ProblemPeriod> {
  const evidence = Map.groupBy(changes, problemOfChange(problems));
  const periods = new Map<ProblemRecord, ProblemPeriod>();
  for (const problem of problems.filter(isReported)) {
    const { code, subject, since, end, level } = problem;
    const { kind, name, member } = subject;
    if (name === null || kind === 'cluster' || kind === 'member') continue;
    if (kind !== 'instance' && code !== `${kind}-unavailable`) continue;
    periods.set(problem, {
      kind,
      name: qualifiedName({ ...subject, name }),
      member,
      text: pastClause(problem),
      detail: evidence.get(problem)?.[0]?.note ?? (level === 'notice' ? 'not watched' : null),
      fromMs: since.atMs,
      witnessed: since.witnessed,
      toMs: endOf(problem) > toMs ? null : endOf(problem),
      ...(end?.afterMs !== undefined && { endedAfterMs: end.afterMs }),
    });
  }
  return periods;
}

/** Returns a phrase such as `from 03:12:04 to 03:19:00`, with the times formatted by `time`. */
export function formatPeriod(
  {
    fromMs,
    toMs,
    witnessed,
    endedAfterMs,
  }: Pick<ProblemPeriod, 'fromMs' | 'toMs' | 'witnessed'> & { endedAfterMs?: number | undefined },
  time: (atMs: number) => string,
): string {
  if (fromMs === null) return toMs === null ? 'throughout this time range' : `until ${time(toMs)}`;
  const start = `${time(fromMs)}${witnessed ? '' : ' (or earlier)'}`;
  if (toMs === null) return `since ${start}`;
  return `from ${start} to ${time(toMs)}${endedAfterMs === undefined ? '' : ' (or earlier)'}`;
}

function lineKind(problem: ProblemRecord): SummaryLineKind {
  const { code, level, subject, planned } = problem;
  if (planned) return 'evacuated';
  if (level === 'critical' || (subject.kind === 'cluster' && level !== 'notice')) return level;
  if (subject.kind === 'instance') return 'instance-problem';
  if (!isMemberOutage(problem)) return code === `${subject.kind}-unavailable` ? 'unavailable' : 'status';
  if (code === 'offline' || code === 'offline-yet-answering') return 'offline';
  return code === 'wrong-answer' ? 'wrong' : 'silent';
}

type Section = 'critical' | 'outages' | 'instances' | 'planned' | 'minor';

/** Returns null for a notice that is never notified, such as a pool that is merely filling up. */
function sectionOf(problem: ProblemRecord): Section | null {
  const { code, level, subject, planned } = problem;
  if (planned) return level === 'notice' ? 'planned' : 'minor';
  if (!isReported(problem)) return level === 'notice' && KINDS[code].notifies !== 'all' ? null : 'minor';
  if (subject.kind === 'instance') return 'instances';
  return level === 'critical' ? 'critical' : 'outages';
}

/** Returns one line for each subject and kind of problem, longest first. `toMs` must not be in the future. */
export function problemLines(
  problems: readonly ProblemRecord[],
  changes: readonly Change[],
  fromMs: number,
  toMs: number,
): (...wanted: Section[]) => SummaryEntry[] {
  const periods = periodsOf(problems, changes, toMs);
  const sections = Map.groupBy(problems, sectionOf);
  const outagesIn = indexProblems(problems.filter(isMemberOutage));
  const toLine = ([clause, group]: [string, ProblemRecord[]]): SummaryEntry[] => {
    const [first, last] = [group[0], group.at(-1)];
    if (first === undefined || last === undefined) return [];
    const length = totalLength(group.map((each) => problemLengthWithin(each, fromMs, toMs)));
    const period = periods.get(last);
    const down = uniqueOf(
      (first.level === 'critical' && first.subject.kind === 'cluster' ? group : [])
        .flatMap((each) => outagesIn(each.since.atMs, endOf(each)))
        .map(({ subject }) => subject.member),
    ).toSorted();
    const text = [
      `${clause} ${group.length === 1 ? '' : `${times(group.length)}, `}for `,
      formatBounds(length),
      first.since.atMs < fromMs ? ' of this range' : '',
      knownUntil(last, Infinity) > toMs ? ', ongoing at the end' : '',
      period?.detail ? ` (${period.detail})` : '',
      down.length === 0 ? '' : `; ${formatNameList(down)} unreachable`,
    ].join('');
    return [
      {
        kind: lineKind(first),
        text,
        members: uniqueOf([...group.flatMap(({ members }) => members), ...down]),
        count: group.length,
        ms: length.minMs,
        ...(last.end && last.subject.kind !== 'cluster' && { visibleAtMs: last.seenAtMs }),
        ...(period && { period: { ...period, fromMs: first.since.atMs, witnessed: first.since.witnessed } }),
      },
    ];
  };
  return (...wanted) =>
    wanted.flatMap((section) =>
      [...Map.groupBy(sections.get(section) ?? [], pastClause)]
        .flatMap(toLine)
        .toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0)),
    );
}
