/** Converts what identifies the problems and alerts that were open at the end of the history. */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { causeOf } from '#core/domain/problems/describe.ts';
import { identify } from '#core/domain/problems/detect.ts';
import { isFault } from '#core/domain/problems/interval.ts';
import { DATABASE_KEY, isOpenProblem } from '#core/domain/problems/record.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { decodeFacts } from '../read/decode.ts';
import { unwrap } from '../read/store-reads.ts';
import { writeFacts } from '../sql/facts.ts';
import type { Fact } from '../store.ts';
import { STATE_KIND, StoredAlert } from '../stored/alert-records.ts';
import { parseJson } from '../stored/read.ts';
import { type ClusterRange, recordedRanges } from './replay.ts';
import { rewriteRows } from './rewrite-rows.ts';
import type { ConversionContext, ConversionStep } from './step.ts';

/** Up to release 1.3, these had the key that now belongs to another problem. Returns the ID for one of their own. */
function newIdOf({ key, code, level, params }: ProblemRecord): string | undefined {
  if (code === 'instance-disk-full' && params.path && !params.id)
    return `${key.slice(code.length + 1)}:${params.path}`;
  if (code === 'ceph-health' && params.id === 'fault' && level === 'critical')
    return params.condition ?? undefined;
  return undefined;
}

/** Moves the versions of an open problem to its new key, which its incident gets too. */
async function moveKey(
  { db, store }: ConversionContext,
  { cluster, toMs }: ClusterRange,
  problem: ProblemRecord,
  id: string,
): Promise<void> {
  const { key } = identify(problem.code, { ...problem, params: { ...problem.params, id } });
  const versions = await unwrap(store.over(cluster, ['problem'], problem.seenAtMs, toMs + 1, problem.key));
  const facts = versions.flatMap((fact): Fact[] => {
    const [version] = decodeFacts([fact]).problems;
    if (version?.seenAtMs !== problem.seenAtMs) return [];
    const value = { ...version, key, params: { ...version.params, id } };
    return [
      { ...fact, value: null },
      { ...fact, name: key, value },
    ];
  });
  await db.transaction().execute(async (trx) => {
    await writeFacts(trx, cluster, facts);
    await trx
      .updateTable('records')
      .set({ body: sql`replace(body, ${JSON.stringify(problem.key)}, ${JSON.stringify(key)})` })
      .where('kind', '=', STATE_KIND)
      .where('id', '=', cluster)
      .execute();
  });
}

const SEPARATE_CAUSES = /^(?:pool-full|memory-full|certificate-expiring|slow|evacuat.*)$/;

/** The coarser key by which release 0.1 alerted this problem. */
function alertKeyOf(record: ProblemRecord): string {
  const { key, subject, level } = record;
  const cause = causeOf(record);
  if (cause === 'recording') return key;
  if (subject.kind === 'instance') return `hosted/instance/${subject.project}/${subject.name}`;
  if (cause.endsWith('-unavailable')) return `hosted/${key.replace('-unavailable', '')}`;
  const group = SEPARATE_CAUSES.test(cause) ? cause : 'outage';
  if (subject.member !== null) return `${group}/member/${subject.member}`;
  const isUnreadable = key === DATABASE_KEY || level === 'unknown' || record.code === 'all-offline';
  return `${group}/cluster/${isUnreadable ? `blind ${level === 'critical'}` : record.code}`;
}

const StateRow = z.object({
  state: z.object({ alerts: z.array(z.object({ id: z.string(), keys: z.array(z.string()) })) }),
});
const OldAlert = z.extend(StoredAlert, { keys: z.optional(z.array(z.string())) });

export const openProblems: ConversionStep = {
  subject: 'open problems and alerts',
  async run(context) {
    const { db, store } = context;
    const faults = new Map<string, ProblemRecord[]>();
    for (const range of await recordedRanges(context)) {
      const readOpen = async (): Promise<ProblemRecord[]> =>
        decodeFacts(await unwrap(store.at(range.cluster, ['problem'], range.toMs))).problems.filter(
          isOpenProblem,
        );
      for (const problem of await readOpen()) {
        const id = newIdOf(problem);
        if (id !== undefined) await moveKey(context, range, problem, id);
      }
      faults.set(range.cluster, (await readOpen()).filter(isFault));
    }

    const states = await db.selectFrom('records').select('body').where('kind', '=', STATE_KIND).execute();
    const tracked = states.flatMap(
      ({ body }) => StateRow.safeParse(parseJson(body)).data?.state.alerts ?? [],
    );
    const keysOf = ({ id, cluster, members, keys }: z.infer<typeof OldAlert>): string[] => {
      const open = faults.get(cluster) ?? [];
      // Without its state, an alert of a later release is assumed to be about whatever its members, or the cluster, have.
      const isCovered = (record: ProblemRecord): boolean =>
        keys?.includes(alertKeyOf(record)) ??
        (record.subject.member === null ? members.length === 0 : members.includes(record.subject.member));
      return tracked.find((each) => each.id === id)?.keys ?? open.filter(isCovered).map(({ key }) => key);
    };
    await rewriteRows(context, [
      {
        table: 'records',
        where: sql`kind = 'alert' and until_ms is null`,
        rewrite({ body }) {
          const alert = OldAlert.safeParse(parseJson(String(body))).data;
          if (alert === undefined || alert.problems !== undefined) return {};
          return { body: JSON.stringify({ ...StoredAlert.parse(alert), problems: keysOf(alert) }) };
        },
      },
    ]);
  },
};
