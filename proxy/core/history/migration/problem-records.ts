/** Stores the problems of the time in which formats 3 and 4 recorded none. */

import { PROBLEM_CHANGES } from '#core/domain/activity/problem-changes.ts';
import { openProblems } from '#core/domain/problems/reasons.ts';
import { endOf } from '#core/domain/problems/record.ts';
import { type Situation, situationOf } from '#core/domain/problems/situation.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { VIEW_KINDS } from '../facts.ts';
import { decodeFacts } from '../read/decode.ts';
import { readRenames } from '../read/member-names.ts';
import { cutOff } from '../read/problem-versions.ts';
import { MAX_SAMPLE_AGE_MS, readingsOf } from '../read/readings.ts';
import { snapshotAt } from '../read/rehydrate.ts';
import { buildStatusHistory, dataGapsOf } from '../read/status-history.ts';
import { unwrap } from '../read/store-reads.ts';
import { writeFacts } from '../sql/facts.ts';
import type { Fact, HistoryStore } from '../store.ts';
import { deriveProblems } from './derive-problems.ts';
import type { ConversionContext, ConversionStep } from './step.ts';

type ClusterRange = { cluster: string; fromMs: number; toMs: number };

const RECORDING = { state: 'recording', sinceMs: null, reason: null, firstMs: null } as const;

async function situationAt(store: HistoryStore, cluster: string, atMs: number): Promise<Situation | null> {
  const facts = decodeFacts(await unwrap(store.at(cluster, VIEW_KINDS, atMs)));
  if (facts.frame === undefined) return null;
  const readings = readingsOf(await unwrap(store.samplesAt(cluster, atMs, MAX_SAMPLE_AGE_MS)));
  return situationOf(snapshotAt(facts.frame, facts, readings, [], RECORDING, { atMs, seenMs: atMs }), atMs);
}

async function readProblems(store: HistoryStore, range: ClusterRange): Promise<ProblemRecord[]> {
  const { cluster, fromMs, toMs } = range;
  const facts = await unwrap(store.over(cluster, ['lane', 'watch'], fromMs, toMs));
  const lanes = buildStatusHistory({
    facts,
    renamings: await readRenames(store, range, []),
    dataGaps: dataGapsOf(facts, []),
    firstMs: fromMs,
    range: { fromMs, toMs },
    nowMs: toMs,
    unreadable: [],
  });
  const changes = await unwrap(store.changes({ ...range, kinds: PROBLEM_CHANGES, limit: 2 ** 30 }));
  return deriveProblems(lanes, changes.items.toReversed(), async (atMs) => {
    const situation = await situationAt(store, cluster, atMs);
    return situation === null ? [] : openProblems(situation);
  });
}

/** Returns the open version, the ended one and the deletion, all before `untilMs`. */
function versionsOf(problem: ProblemRecord, untilMs: number): Fact[] {
  const { end, lastPresentAtMs: _lastPresentAtMs, ...open } = problem;
  const version = (fromMs: number, value: Fact['value']): Fact => ({
    kind: 'problem',
    name: open.key,
    fromMs,
    value,
  });
  if (end === undefined) return [version(open.since.atMs, problem)];
  const endMs = Math.max(open.since.atMs, Math.min(end.atMs, untilMs - 2));
  return [version(open.since.atMs, open), version(endMs, problem), version(endMs + 1, null)];
}

/** `problems` are sorted by their start. */
const factsOf = (problems: readonly ProblemRecord[], untilMs: number): Fact[] =>
  [...Map.groupBy(problems, ({ key }) => key).values()].flatMap((own) =>
    own.flatMap((each, index) => versionsOf(each, own[index + 1]?.since.atMs ?? untilMs)),
  );

/** A later format has continued the history. Its records replace those of the problems that it carried over. */
async function beforeUpgrade(store: HistoryStore, range: ClusterRange): Promise<Fact[]> {
  const { cluster, toMs } = range;
  const recorded = decodeFacts(await unwrap(store.at(cluster, ['problem'], toMs))).problems;
  const isCarriedOver = (old: ProblemRecord): boolean =>
    recorded.some(({ key, since }) => key === old.key && since.atMs < endOf(old));
  const problems = (await readProblems(store, range)).map((each) => cutOff(each, toMs, toMs));
  return factsOf(
    problems.filter((each) => !isCarriedOver(each)),
    toMs,
  );
}

/** Recording resumes from the last moment of the history, so that moment gets complete records. */
async function untilEnd(store: HistoryStore, range: ClusterRange): Promise<Fact[]> {
  const { cluster, toMs } = range;
  const problems = await readProblems(store, range);
  const situation = await situationAt(store, cluster, toMs);
  const { frame } = decodeFacts(await unwrap(store.at(cluster, ['frame'], toMs)));
  if (situation === null || frame === undefined) return factsOf(problems, toMs);
  const open = new Map(problems.filter(({ end }) => !end).map((each) => [each.key, each]));
  const current = openProblems(situation).map((found): Fact => {
    const known = open.get(found.key);
    const since = found.since ?? known?.since ?? { atMs: toMs, witnessed: false };
    const value = { ...found, since, seenAtMs: known?.seenAtMs ?? toMs };
    return { kind: 'problem', name: found.key, fromMs: toMs, value };
  });
  const complete: Fact = {
    kind: 'frame',
    name: '',
    fromMs: toMs,
    value: { ...frame, recordsProblems: true },
  };
  return [...factsOf(problems, toMs), ...current, complete];
}

async function convertCluster({ db, store }: ConversionContext, range: ClusterRange): Promise<void> {
  const firstOf = async (kind: string, pattern: string): Promise<number> => {
    const { atMs } = await db
      .selectFrom('entities')
      .innerJoin('facts', 'facts.entity', 'entities.id')
      .select((eb) => eb.fn.min<number | null>('from_ms').as('atMs'))
      .where('cluster', '=', range.cluster)
      .where('kind', '=', kind)
      .where('value', 'like', pattern)
      .executeTakeFirstOrThrow();
    return atMs ?? Infinity;
  };
  const recordedFromMs = await firstOf('frame', '%"recordsProblems":true%');
  const hasOldFrames = (await firstOf('frame', '%')) < recordedFromMs;
  if (!hasOldFrames) return;
  const isConverted = (await firstOf('problem', '%')) < recordedFromMs;
  if (isConverted) return;
  const facts = await (recordedFromMs === Infinity
    ? untilEnd(store, range)
    : beforeUpgrade(store, { ...range, toMs: recordedFromMs }));
  await db.transaction().execute((trx) => writeFacts(trx, range.cluster, facts));
}

export const problemRecords: ConversionStep = {
  subject: 'problems',
  async run(context) {
    const ranges = await context.db
      .selectFrom('recorded')
      .select(['cluster', 'first_ms as fromMs', 'at_ms as toMs'])
      .execute();
    for (const [index, range] of ranges.entries()) {
      await convertCluster(context, range);
      context.onProgress((index + 1) / ranges.length);
    }
  },
};
