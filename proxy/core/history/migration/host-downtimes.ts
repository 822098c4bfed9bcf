/** Before format 6, only an instance's next reading shows that it did not survive an outage of its host. */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { instanceKind } from '../facts.ts';
import { unwrap } from '../read/store-reads.ts';
import { writeFacts } from '../sql/facts.ts';
import type { Fact } from '../store.ts';
import { recordedRanges } from './replay.ts';
import type { ConversionStep } from './step.ts';

const Reading = z.looseObject({
  status: z.string(),
  lastUsedAtMs: z.nullable(z.number()),
  lastKnown: z.optional(z.json()),
  stoppedWithMember: z.optional(z.literal(true)),
  downWithHost: z.optional(z.literal(true)),
});
const Fields = z.record(z.string(), z.json());

/** `facts` are the records of one instance. Its downtime from `recordedFromMs` on is in its states. */
function markDowntimes(facts: readonly Fact[], recordedFromMs: number): Fact[] {
  const marked: Fact[] = [];
  let lost: { versions: Fact[]; lastUsedAtMs: number | null; isMarked?: boolean } | undefined;
  for (const fact of facts.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const reading = Reading.safeParse(fact.value).data;
    if (reading === undefined) continue;
    const { status, lastKnown, lastUsedAtMs, stoppedWithMember, downWithHost } = reading;
    if (lastKnown !== undefined || (status === 'Error' && lastUsedAtMs !== null))
      lost ??= { versions: [], lastUsedAtMs };
    if (lost === undefined) continue;
    if (status === 'Unknown' || status === 'Error') {
      lost.versions.push(fact);
      if (downWithHost) lost.isMarked = true;
      continue;
    }
    const startedAtMs = lastUsedAtMs === lost.lastUsedAtMs ? 0 : (lastUsedAtMs ?? 0);
    const toMs = stoppedWithMember ? fact.fromMs : Math.min(fact.fromMs, startedAtMs);
    const down =
      lost.isMarked || toMs > recordedFromMs ? [] : lost.versions.filter(({ fromMs }) => fromMs < toMs);
    marked.push(
      ...down.map((each) => ({ ...each, value: { ...Fields.parse(each.value), downWithHost: true } })),
    );
    // It started before it was read again.
    const last = down.at(-1);
    const latest = facts.findLast(({ kind, fromMs }) => kind === last?.kind && fromMs <= toMs);
    if (last !== undefined && latest === last) marked.push({ ...last, fromMs: toMs });
    lost = undefined;
  }
  return marked;
}

export const hostDowntimes: ConversionStep = {
  subject: 'downtime of instances',
  async run(context) {
    const { db, store } = context;
    for (const { cluster, fromMs, toMs } of await recordedRanges(context)) {
      const entities = db.selectFrom('entities').where('cluster', '=', cluster);
      const { recordedFromMs } = await entities
        .select((eb) => eb.fn.min<number | null>('first_ms').as('recordedFromMs'))
        .where('kind', '=', 'instance-state')
        .executeTakeFirstOrThrow();
      const instances = entities.where('kind', 'like', instanceKind('%'));
      const kinds = (await instances.select('kind').distinct().execute()).map(({ kind }) => kind);
      const affected = await instances
        .innerJoin('facts', 'facts.entity', 'entities.id')
        .select('name')
        .distinct()
        .where('from_ms', '<', recordedFromMs ?? toMs)
        .where(sql<boolean>`(value like '%"lastKnown":%' or value like '%"status":"Error"%')`)
        .execute();
      for (const { name } of affected) {
        const facts = await unwrap(store.over(cluster, kinds, fromMs, toMs + 1, name));
        const marked = markDowntimes(facts, recordedFromMs ?? toMs);
        await db.transaction().execute((trx) => writeFacts(trx, cluster, marked));
      }
    }
  },
};
