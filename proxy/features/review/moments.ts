/** Chooses the moments that show an incident on the dashboard, and the range that its report covers. */

import { countOf } from '#core/domain/instances/instance-lists.ts';
import { LEVEL_RANK, UNREACHABLE_KEY } from '#core/domain/problems/record.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { HistoryReader } from '#core/history/history.ts';
import type { ShownProblem } from '#core/history/read/shown-problems.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { Range } from '#core/http/request/range.ts';
import type { Incident } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { IncidentMoments } from '#core/wire/review.ts';
import { type Visibility, visibilityOf } from './visibility.ts';

type Past = Pick<HistoryReader, 'view' | 'shownProblems' | 'occurrences'>;

export type IncidentScope = Range & { moments: IncidentMoments; visibility: Visibility };

/** The changes of a recovery, such as a restart or a finished restore, can be recorded after its problem has ended. */
const RECORDING_LAG_MS = 3 * SECOND_MS;

/** Call within `catchStoreErrors`. */
export async function readIncidentScope(
  past: Past,
  incident: Incident,
  nowMs: number,
  signal?: AbortSignal,
): Promise<IncidentScope> {
  const { startedAtMs: fromMs, endedAtMs, history, problems } = incident;
  const resolvedAtMs = Math.max(
    endedAtMs ?? nowMs,
    history.findLast(({ kind }) => kind === 'resolved')?.atMs ?? fromMs,
  );
  const keys = new Set(problems.map(({ key }) => key));
  const shown = await unwrap(past.shownProblems({ fromMs, toMs: resolvedAtMs, keys, signal }));
  const visibility = visibilityOf(shown);
  const recoveredAtMs = recoveryOf(incident, visibility);
  const lastMs = recoveredAtMs ?? resolvedAtMs;
  const { beforeAtMs, firstMs } = await readBefore(past, firstSignOf(incident, visibility, lastMs));
  // An incident can outlive its history.
  const isRecorded = firstMs !== null && firstMs <= lastMs;
  const settledAtMs = Math.min(nowMs, (endedAtMs ?? nowMs) + RECORDING_LAG_MS);
  // A range that ends here must include the recovery. Without a stored version, it is unknown when that was shown.
  const afterAtMs = shown.length > 0 ? lastMs + 1 : settledAtMs;
  const moments = {
    beforeAtMs,
    duringAtMs: worstOf(shown, keys, visibility, { fromMs, toMs: lastMs }),
    afterAtMs: isRecorded && recoveredAtMs !== null ? afterAtMs : null,
  };
  const actionEnds = await readActionEnds(past, { fromMs: lastMs, toMs: resolvedAtMs + 1 });
  // The end of a range is exclusive.
  const toMs = Math.min(nowMs, Math.max(lastMs, ...actionEnds) + 1);
  return { fromMs, toMs: Math.max(toMs, settledAtMs), moments, visibility };
}

function recoveryOf({ endedAtMs, problems }: Incident, visibility: Visibility): number | null {
  if (endedAtMs === null) return null;
  const ends = problems.map(({ key, startedAtMs, witnessed, endedAtMs: ownEndMs }) =>
    visibility.ofEnd({
      key,
      since: { atMs: startedAtMs, witnessed },
      end: { atMs: ownEndMs ?? endedAtMs, outcome: 'recovered' },
    }),
  );
  return ends.every((atMs) => atMs !== null) ? visibility.caughtUpAt(Math.max(endedAtMs, ...ends)) : null;
}

/** An outage can begin with a fault that the incident omits. One that is still shown at `lastMs` is unrelated. */
function firstSignOf(
  { startedAtMs, startedAfterMs }: Incident,
  { openAt }: Visibility,
  lastMs: number,
): number {
  const lasting = new Set(openAt(lastMs).map(({ key }) => key));
  const signs = openAt(startedAtMs).filter(({ key, level }) => level !== 'notice' && !lasting.has(key));
  return Math.min(startedAfterMs ?? startedAtMs, ...signs.map(({ since }) => since.afterMs ?? since.atMs));
}

/** Finds the last recorded moment before `startMs`, and the start of the history. */
async function readBefore(
  past: Past,
  startMs: number,
): Promise<{ beforeAtMs: number | null; firstMs: number | null }> {
  const { atMs, state, blind, firstMs } = (await unwrap(past.view(Math.ceil(startMs) - 1))).moment;
  if (blind !== null) return readBefore(past, blind.fromMs);
  return { beforeAtMs: state === 'before' ? null : atMs, firstMs };
}

/** Losing the whole cluster is as bad as losing its quorum. */
const rankOf = ({ key, level }: ProblemRecord): number =>
  LEVEL_RANK[key === UNREACHABLE_KEY ? 'critical' : level];

/** Returns the start of the worst state. Of equal ones it takes the longest, because the first is often incomplete. */
function worstOf(
  shown: readonly ShownProblem[],
  keys: ReadonlySet<string>,
  { openAt }: Visibility,
  { fromMs, toMs }: Range,
): number | null {
  const times = [...new Set(shown.map((each) => Math.max(fromMs, each.fromMs)))].filter(
    (atMs) => atMs < toMs,
  );
  const states = times.flatMap((atMs, index) => {
    // A probe is overdue for a moment after Rollcall starts, which does not make the incident worse.
    const open = openAt(atMs).filter(
      ({ key, level, code }) => keys.has(key) || (level !== 'notice' && code !== 'probe-stale'),
    );
    if (open.length === 0) return [];
    const present = open.filter(({ state, awaitsEvidence }) => state !== 'recovering' && !awaitsEvidence);
    return {
      atMs,
      rank: Math.max(
        -1,
        ...present.filter(({ key }) => keys.has(key) || key === UNREACHABLE_KEY).map(rankOf),
      ),
      subjects: present.reduce((sum, each) => sum + Math.max(1, countOf(each, 'pending')), 0),
      ms: (times[index + 1] ?? toMs) - atMs,
    };
  });
  const [worst] = states.toSorted((a, b) => b.rank - a.rank || b.subjects - a.subjects || b.ms - a.ms);
  return worst?.atMs ?? null;
}

/** An action is recorded when it ends, which can be after the recovery that it brought about. */
async function readActionEnds(past: Past, range: Range): Promise<number[]> {
  const { items } = await unwrap(past.occurrences({ ...range, kinds: ['action'], limit: 1000 }));
  return items.flatMap((each) =>
    each.kind === 'action' && each.action.startedAtMs <= range.fromMs ? each.atMs : [],
  );
}
