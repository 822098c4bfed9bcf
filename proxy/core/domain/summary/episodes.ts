/** Selects the recorded problems that a report describes together. */

import type { Incident, IncidentSummary, Problem } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { causeOf } from '../problems/describe.ts';
import { byStart, isConsequence, isFault, knownDuration, overlaps } from '../problems/interval.ts';
import {
  type Timed,
  endOf,
  knownUntil,
  LEVEL_RANK,
  UNREACHABLE_KEY,
  isMemberOutage,
  keepsRecurring,
} from '../problems/record.ts';
import { CODES } from '../problems/registry.ts';
import { indexByTime } from '../time-index.ts';
import { MINUTE_MS } from '../time.ts';
import { lossesIn, lostCountOf } from './lost-count.ts';

/** If `isRepeated` is set, the subject was healthy for parts of the interval. */
export type EpisodeProblem = ProblemRecord & { isRepeated?: boolean; isFlapping?: boolean };

/** Problems that overlap, oldest first: an incident, or an outage that was too short to open one. */
export type Episode = Timed & { problems: EpisodeProblem[]; worst: EpisodeProblem };

/** Losing the whole cluster ranks with a quorum loss, so that the longer of the two names a power failure. */
const rankOf = (problem: ProblemRecord): number =>
  problem.level === 'critical' || problem.key === UNREACHABLE_KEY
    ? LEVEL_RANK.critical + 1
    : LEVEL_RANK[isMemberOutage(problem) || problem.code === 'rebooted' ? 'critical' : problem.level];

export const worstFirst =
  (nowMs: number) =>
  (a: ProblemRecord, b: ProblemRecord): number =>
    rankOf(b) - rankOf(a) || knownDuration(b, nowMs) - knownDuration(a, nowMs);

function episodeOf(problems: EpisodeProblem[], all: readonly Timed[], nowMs: number): Episode[] {
  const [worst] = problems.toSorted(worstFirst(nowMs));
  const [first] = all;
  if (worst === undefined || first === undefined) return [];
  const atMs = all.reduce((last, each) => Math.max(last, endOf(each)), 0);
  const afterMs = all.reduce((last, each) => Math.max(last, knownUntil(each, Infinity)), 0);
  const end = { atMs, ...(afterMs < atMs && { afterMs }), outcome: 'recovered' } as const;
  return [
    { problems, worst, since: first.since, ...(atMs === Infinity ? { lastPresentAtMs: afterMs } : { end }) },
  ];
}

/** A problem that began this long before the range is the background of what happened in it. */
const BACKGROUND_MS = 10 * MINUTE_MS;

/**
 * Returns the episodes of a range, worst first. The incidents decide which problems belong together. A problem
 * outside them was too short to open one, or predates incidents, and joins only those that it overlaps.
 */
export function episodesOf(
  problems: readonly ProblemRecord[],
  incidents: readonly IncidentSummary[],
  fromMs: number,
  nowMs: number,
): Episode[] {
  const isOld = ({ since }: Timed): boolean => since.atMs < fromMs - BACKGROUND_MS;
  const groups: { isOld: boolean; toMs: number; all: ProblemRecord[] }[] = [];
  const incidentsIn = indexByTime(incidents, (each) => ({ fromMs: each.startedAtMs, toMs: each.endedAtMs }));
  for (const problem of problems) {
    if (!isFault(problem) && !isConsequence(problem)) continue;
    // The cluster can report an outage after it has ended, which leaves a record without a duration.
    if (problem.state === 'recovering' && endOf(problem) === problem.since.atMs) continue;
    const [incident] = incidentsIn(problem.since.atMs, endOf(problem));
    const isBackground = incident !== undefined && incident.startedAtMs < fromMs - BACKGROUND_MS;
    const toMs = Math.max(endOf(problem), incident && !isBackground ? (incident.endedAtMs ?? Infinity) : 0);
    const last = groups.at(-1);
    if (last?.isOld === isOld(problem) && problem.since.atMs <= last.toMs) {
      last.all.push(problem);
      last.toMs = Math.max(last.toMs, toMs);
    } else groups.push({ isOld: isOld(problem), toMs, all: [problem] });
  }
  const losses = lossesIn(problems);
  const lostIn = (episode: Episode): number =>
    lostCountOf(losses.filter(({ atMs }) => episode.since.atMs < atMs && atMs <= endOf(episode)));
  return groups
    .flatMap(({ all }) => episodeOf(all.filter(isFault), all, nowMs))
    .toSorted(
      (a, b) =>
        lostIn(b) - lostIn(a) ||
        rankOf(b.worst) - rankOf(a.worst) ||
        Number(isOld(a)) - Number(isOld(b)) ||
        knownDuration(b, nowMs) - knownDuration(a, nowMs),
    );
}

const timesOf = (
  { startedAtMs, startedAfterMs, endedAtMs, endedAfterMs: afterMs }: Incident | Problem,
  witnessed: boolean,
  record?: ProblemRecord,
): Timed => ({
  since: { atMs: startedAtMs, witnessed, ...(startedAfterMs !== undefined && { afterMs: startedAfterMs }) },
  ...(endedAtMs !== null && {
    end: {
      atMs: endedAtMs,
      ...(afterMs !== undefined && { afterMs }),
      outcome: record?.end?.outcome ?? 'recovered',
    },
  }),
});

/** A large incident stores only some of its problems. The history has the other subjects, which totals must include. */
function omittedFrom(
  { problems, omittedProblems, startedAtMs, endedAtMs }: Incident,
  records: readonly ProblemRecord[],
): ProblemRecord[] {
  if (omittedProblems === undefined) return [];
  const stored = new Set(problems.map(({ key }) => key));
  return records.filter(
    (each) => !stored.has(each.key) && isFault(each) && overlaps(each, startedAtMs, endedAtMs ?? Infinity),
  );
}

/** Keeps the incident's own times, because it joins the occurrences of a problem and can outlive the history. */
export function episodeOfIncident(
  incident: Incident,
  records: readonly ProblemRecord[],
  nowMs: number,
): Episode[] {
  const byKey = Map.groupBy(records, ({ key }) => key);
  const problems = incident.problems
    .flatMap((problem): EpisodeProblem[] => {
      const { key, subject, cause, severity: level, startedAtMs, endedAtMs, witnessed, flaps } = problem;
      const own = byKey.get(key)?.filter((each) => overlaps(each, startedAtMs, endedAtMs ?? Infinity)) ?? [];
      // If the subject was watched again later, that record overlaps too, but belongs to another incident.
      const record = own.findLast(({ end }) => end?.atMs === endedAtMs) ?? own.at(-1);
      const params = record?.params ?? {};
      const code =
        [...(record ? [record.code] : []), ...CODES].find(
          (each) => causeOf({ code: each, subject, params }) === cause,
        ) ?? record?.code;
      if (code === undefined) return [];
      const times = {
        ...timesOf(problem, witnessed, record),
        seenAtMs: startedAtMs,
        isRepeated: flaps !== undefined,
        isFlapping: keepsRecurring({ code, params }, flaps ?? 0),
        ...(problem.causedBy !== undefined && { causedBy: problem.causedBy }),
      };
      return [{ key, subject, code, level, params, members: [], state: 'present', ...times }];
    })
    .concat(omittedFrom(incident, records))
    .toSorted(byStart);
  return episodeOf(problems, [timesOf(incident, problems[0]?.since.witnessed ?? true)], nowMs);
}
