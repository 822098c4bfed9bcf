/** Reads the problem intervals of a time range. */
import { PROBLEM_CHANGES } from '../../domain/activity/problem-changes.ts';
import type { Detected } from '../../domain/problems/finding.ts';
import { byStart, endOf, occurrenceId, overlaps } from '../../domain/problems/interval.ts';
import { isWithdrawn } from '../../domain/problems/record.ts';
import { situationOf } from '../../domain/problems/situation.ts';
import { detectUnrecorded } from '../../domain/problems/unrecorded.ts';
import { DAY_MS } from '../../domain/time.ts';
import type { Change } from '../../wire/change.ts';
import type { ProblemRecord } from '../../wire/problem.ts';
import type { StatusHistory } from '../../wire/series.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import { KnownProblem, decodeFacts } from './decode.ts';
import { unwrap } from './store-reads.ts';
import type { Fact, HistoryStore } from '../store.ts';
import { type UnreadableRow, readRow } from '../stored/read.ts';
import { unrecordedProblems } from '../compat/unrecorded-problems.ts';
import { flatMapInTurns } from '../../util/take-turns.ts';

/** Ends a problem whose record stops at `atMs` without an end. */
const cutOff = (problem: ProblemRecord, afterMs: number, atMs: number): ProblemRecord => ({
  end: { atMs, afterMs: problem.lastPresentAtMs ?? afterMs, outcome: 'unmonitored' },
  ...problem,
});

/** Returns the last version of each occurrence. `facts` are sorted by name and time. */
async function lastVersions(facts: readonly Fact[], unreadable: UnreadableRow[]): Promise<ProblemRecord[]> {
  const versions = await flatMapInTurns(facts, (fact, index) => {
    const problem = fact.value === null ? undefined : readRow(KnownProblem, fact, unreadable);
    if (problem === undefined) return [];
    const next = facts[index + 1];
    return [next?.name === fact.name ? cutOff(problem, fact.fromMs, next.fromMs) : problem];
  });
  return [...new Map(versions.map((each) => [occurrenceId(each), each])).values()];
}

type ProblemReaderDeps = {
  store: HistoryStore;
  cluster: string;
  lanes(fromMs: number, toMs: number, nowMs: number): Promise<StatusHistory>;
  snapshotAt(atMs: number): Promise<ClusterSnapshot>;
};

type ProblemRange = Pick<StatusHistory, 'fromMs' | 'toMs' | 'nowMs' | 'firstMs'> & {
  /** Starts and ends are backdated, so the last version can have been written long after the range. */
  recordedByMs: number;
};

/** Returns the problems that overlap the range, oldest first. Call within `catchStoreErrors`. */
type ProblemReader = (range: ProblemRange, unreadable: UnreadableRow[]) => Promise<ProblemRecord[]>;

export function createProblemReader({ store, cluster, lanes, snapshotAt }: ProblemReaderDeps): ProblemReader {
  // Old history does not change, so both results are kept.
  let recordedFromMs = Infinity;
  const detected = new Map<number, Detected[]>();

  /** Bisects the frames for the first one with recorded problems. Returns Infinity if there is none. */
  async function findFirstRecord(firstMs: number, nowMs: number): Promise<number> {
    let [lowMs, foundMs] = [firstMs - 1, Infinity];
    for (let atMs = nowMs; atMs > lowMs && atMs < foundMs; atMs = Math.floor((lowMs + foundMs) / 2)) {
      const facts = await unwrap(store.at(cluster, ['frame'], atMs));
      if (decodeFacts(facts).frame?.recordsProblems) foundMs = facts[0]?.fromMs ?? atMs;
      else lowMs = atMs;
    }
    return foundMs;
  }

  async function readUnrecorded(fromMs: number, toMs: number, nowMs: number): Promise<ProblemRecord[]> {
    const changes: Change[] = [];
    let cursor: string | undefined;
    do {
      const page = await unwrap(
        store.changes({ cluster, fromMs, toMs, kinds: PROBLEM_CHANGES, limit: 1000, cursor }),
      );
      changes.push(...page.items);
      cursor = page.next ?? undefined;
    } while (cursor !== undefined);
    const problems = await unrecordedProblems(
      await lanes(fromMs, toMs, nowMs),
      changes.toReversed(),
      async (atMs) => {
        const found = detected.get(atMs) ?? [
          ...detectUnrecorded(situationOf(await snapshotAt(atMs), atMs)).values(),
        ];
        // The start of the range differs with every request.
        if (atMs !== fromMs) detected.set(atMs, found);
        return found;
      },
    );
    if (toMs === recordedFromMs) return problems.map((each) => cutOff(each, toMs, toMs));
    return problems.map((each) => (each.end || toMs >= nowMs ? each : { lastPresentAtMs: toMs, ...each }));
  }

  return async ({ fromMs, toMs, nowMs, firstMs, recordedByMs }, unreadable) => {
    if (firstMs === null) return [];
    if (recordedFromMs === Infinity) recordedFromMs = await findFirstRecord(firstMs, nowMs);
    const recorded = await lastVersions(
      await unwrap(store.over(cluster, ['problem'], fromMs, recordedByMs + 1)),
      unreadable,
    );
    const older =
      Math.max(fromMs, firstMs) < recordedFromMs
        ? await readUnrecorded(
            Math.max(fromMs - DAY_MS, firstMs),
            Math.min(toMs + DAY_MS, recordedFromMs),
            nowMs,
          )
        : [];
    const carriedOver = recorded.filter(({ since }) => since.atMs < recordedFromMs);
    const isCarriedOver = (old: ProblemRecord): boolean =>
      carriedOver.some(({ key, since }) => key === old.key && since.atMs < endOf(old));
    return [...older.filter((each) => !isCarriedOver(each)), ...recorded]
      .filter((each) => overlaps(each, fromMs, toMs) && !isWithdrawn(each))
      .toSorted(byStart);
  };
}
