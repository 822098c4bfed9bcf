/** Reads the problem intervals of a time range. */

import { PROBLEM_CHANGES } from '#core/domain/activity/problem-changes.ts';
import type { Detected } from '#core/domain/problems/finding.ts';
import { byStart, overlaps } from '#core/domain/problems/interval.ts';
import { endOf, isWithdrawn } from '#core/domain/problems/record.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import { detectUnrecorded } from '#core/domain/problems/unrecorded.ts';
import { DAY_MS } from '#core/domain/time.ts';
import type { Change } from '#core/wire/change.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { StatusHistory } from '#core/wire/series.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { unrecordedProblems } from '../compat/unrecorded-problems.ts';
import type { HistoryStore } from '../store.ts';
import type { UnreadableRow } from '../stored/read.ts';
import { decodeFacts } from './decode.ts';
import { cutOff, lastVersions } from './problem-versions.ts';
import { stopIfAborted, unwrap } from './store-reads.ts';
import { weeklyFacts } from './weekly-facts.ts';

type ProblemReaderDeps = {
  store: HistoryStore;
  cluster: string;
  lanes(fromMs: number, toMs: number, nowMs: number): Promise<StatusHistory>;
  snapshotAt(atMs: number): Promise<ClusterSnapshot>;
};

type ProblemRange = Pick<StatusHistory, 'fromMs' | 'toMs' | 'nowMs' | 'firstMs'> & {
  /** Starts and ends are backdated, so the last version can have been written long after the range. */
  recordedByMs: number;
  signal?: AbortSignal | undefined;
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

  async function readUnrecorded(
    fromMs: number,
    toMs: number,
    nowMs: number,
    signal: AbortSignal | undefined,
  ): Promise<ProblemRecord[]> {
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
        stopIfAborted(signal);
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

  return async ({ fromMs, toMs, nowMs, firstMs, recordedByMs, signal }, unreadable) => {
    if (firstMs === null) return [];
    if (recordedFromMs === Infinity) recordedFromMs = await findFirstRecord(firstMs, nowMs);
    const recorded = await lastVersions(
      weeklyFacts(store, cluster, ['problem'], { fromMs, toMs: recordedByMs + 1, signal }),
      toMs,
      unreadable,
    );
    const older =
      Math.max(fromMs, firstMs) < recordedFromMs
        ? await readUnrecorded(
            Math.max(fromMs - DAY_MS, firstMs),
            Math.min(toMs + DAY_MS, recordedFromMs),
            nowMs,
            signal,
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
