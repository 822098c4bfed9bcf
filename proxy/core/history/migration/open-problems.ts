/** Converts what identifies the problems and alerts that were open at the end of the history. */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { causeOf } from '#core/domain/problems/describe.ts';
import { isFault } from '#core/domain/problems/interval.ts';
import { DATABASE_KEY, isOpenProblem } from '#core/domain/problems/record.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { decodeFacts } from '../read/decode.ts';
import { unwrap } from '../read/store-reads.ts';
import { writeFacts } from '../sql/facts.ts';
import type { Fact } from '../store.ts';
import { STATE_KIND, StoredAlert } from '../stored/alert-records.ts';
import { parseJson } from '../stored/read.ts';
import { recordedRanges } from './replay.ts';
import { rewriteRows } from './rewrite-rows.ts';
import type { ConversionStep } from './step.ts';

/** Up to release 1.3, these had the key that now belongs to another problem. They are detected again. */
const hasOldKey = ({ code, level, params }: ProblemRecord): boolean =>
  (code === 'instance-disk-full' && params.path !== undefined && params.id === undefined) ||
  (code === 'ceph-health' && params.id === 'fault' && level === 'critical');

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
    for (const { cluster, toMs } of await recordedRanges(context)) {
      const open = decodeFacts(await unwrap(store.at(cluster, ['problem'], toMs))).problems.filter(
        isOpenProblem,
      );
      faults.set(cluster, open.filter(isFault));
      const ends = open.filter(hasOldKey).map((each): Fact => ({
        kind: 'problem',
        name: each.key,
        fromMs: toMs,
        value: { ...each, end: { atMs: toMs, outcome: 'superseded' } },
      }));
      await db.transaction().execute((trx) => writeFacts(trx, cluster, ends));
    }

    const states = await db.selectFrom('records').select('body').where('kind', '=', STATE_KIND).execute();
    const tracked = states.flatMap(
      ({ body }) => StateRow.safeParse(parseJson(body)).data?.state.alerts ?? [],
    );
    const keysOf = ({ id, cluster, members, keys }: z.infer<typeof OldAlert>): string[] => {
      const open = faults.get(cluster) ?? [];
      // Without its state, an alert of a later release is assumed to be about whatever its members have.
      const isCovered = (record: ProblemRecord): boolean =>
        keys?.includes(alertKeyOf(record)) ?? members.includes(record.subject.member ?? '');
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
