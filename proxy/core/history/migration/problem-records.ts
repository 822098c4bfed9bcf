/** Formats 3 and 4 recorded no problems. This step runs the tracker over their snapshots. */

import { isOpenProblem } from '#core/domain/problems/record.ts';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { decodeFacts } from '../read/decode.ts';
import { unwrap } from '../read/store-reads.ts';
import { writeFacts } from '../sql/facts.ts';
import type { Fact, HistoryStore } from '../store.ts';
import { type ClusterRange, changeTimes, momentAt, recordedRanges, withInferredUpgrade } from './replay.ts';
import type { ConversionContext, ConversionStep } from './step.ts';

type Version = Omit<Fact, 'value'> & { value: ProblemRecord | null };

const NOT_READ = { status: 'pending', failure: null, observedAtMs: null, failingSinceMs: null } as const;

function versionsBetween(
  before: readonly ProblemRecord[],
  after: readonly ProblemRecord[],
  fromMs: number,
): Version[] {
  const earlier = new Map(before.map((each) => [each.key, JSON.stringify(each)]));
  const changed = after.filter((each) => earlier.get(each.key) !== JSON.stringify(each));
  const gone = before.filter(({ key }) => !after.some((each) => each.key === key));
  return [
    ...changed.map((value) => ({ kind: 'problem', name: value.key, fromMs, value })),
    ...gone.map(({ key }) => ({ kind: 'problem', name: key, fromMs, value: null })),
  ];
}

/** A lane also changes when a verdict follows from the time or from a figure. */
const KINDS = ['frame', 'rings', 'member', 'warning', 'instance-problem', 'watch', 'lane'];

async function replay({ store, onProgress }: ConversionContext, range: ClusterRange): Promise<Version[]> {
  const versions: Version[] = [];
  let before: ClusterSnapshot | undefined;
  let wasInDataGap = false;
  const times = await changeTimes(store, range, KINDS);
  for (const [index, atMs] of times.entries()) {
    onProgress(index / times.length);
    // Polls that changed nothing left no record, but the last of them bounds the end of a fault.
    const hasFault = before?.problems?.some((each) => isOpenProblem(each) && each.level !== 'notice');
    for (const polledAtMs of hasFault && !wasInDataGap ? [atMs - 1, atMs] : [atMs]) {
      const moment = await momentAt(store, range.cluster, polledAtMs);
      wasInDataGap = moment?.isInDataGap === true;
      if (moment === null || wasInDataGap) continue;
      const observed = withInferredUpgrade(moment.snapshot);
      before ??= { ...observed, parts: { ...observed.parts, members: NOT_READ } };
      const after = trackProblems(before, observed);
      versions.push(...versionsBetween(before.problems ?? [], after.problems ?? [], polledAtMs));
      before = after;
    }
  }
  return versions;
}

/** A later format has continued the history at `atMs`. A problem that it carried over stays one occurrence. */
async function handOver(
  store: HistoryStore,
  cluster: string,
  versions: readonly Version[],
  atMs: number,
): Promise<Version[]> {
  const recorded = decodeFacts(await unwrap(store.at(cluster, ['problem'], atMs))).problems;
  return [...Map.groupBy(versions, ({ name }) => name)].flatMap(([name, own]) => {
    const successor = recorded.find(({ key }) => key === name);
    if (successor === undefined) return [...own, { kind: 'problem', name, fromMs: atMs, value: null }];
    const last = own.at(-1)?.value;
    if (!last || last.end) return own;
    return own.map(({ value, ...version }) => ({
      ...version,
      value: value?.seenAtMs === last.seenAtMs ? { ...value, seenAtMs: successor.seenAtMs } : value,
    }));
  });
}

async function convertCluster(context: ConversionContext, range: ClusterRange): Promise<void> {
  const { db, store } = context;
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
  // Formats 5 to 10 marked their frames.
  const recordedFromMs = await firstOf('frame', '%"recordsProblems":true%');
  const hasOldFrames = range.fromMs < recordedFromMs && (await firstOf('frame', '%')) < recordedFromMs;
  const isConverted = (await firstOf('problem', '%')) < recordedFromMs;
  if (!hasOldFrames || isConverted) return;
  const versions = await replay(context, { ...range, toMs: Math.min(range.toMs, recordedFromMs - 1) });
  const facts =
    recordedFromMs === Infinity ? versions : await handOver(store, range.cluster, versions, recordedFromMs);
  await db.transaction().execute((trx) => writeFacts(trx, range.cluster, facts));
}

export const problemRecords: ConversionStep = {
  subject: 'problems',
  async run(context) {
    const ranges = await recordedRanges(context);
    for (const [index, range] of ranges.entries()) {
      const onProgress = (share: number): void => context.onProgress((index + share) / ranges.length);
      await convertCluster({ ...context, onProgress }, range);
      onProgress(1);
    }
  },
};
