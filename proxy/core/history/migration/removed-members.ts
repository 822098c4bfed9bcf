/**
 * Release 0.1.0 recorded a cluster as not clustered while a removed member responded in its place. That reads as a
 * standalone server, whose only member has no failure domain.
 */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { unwrap } from '../read/store-reads.ts';
import { rewriteJson, rewriteRows } from './rewrite-rows.ts';
import type { ConversionContext, ConversionStep } from './step.ts';

const ClusterMember = z.object({ failure_domain: z.string().check(z.minLength(1)) });

/** Returns the IDs of the frames that are not clustered, although they have a member of a cluster. */
async function findFrames({ db, store }: ConversionContext): Promise<Set<unknown>> {
  const frames = await db
    .selectFrom('facts')
    .innerJoin('entities', 'entities.id', 'facts.entity')
    .select(['facts.id', 'cluster', 'from_ms'])
    .where('kind', '=', 'frame')
    .where('value', 'like', '%"clustered":false%')
    .execute();
  const ids = new Set<unknown>();
  for (const { id, cluster, from_ms } of frames) {
    const members = await unwrap(store.at(cluster, ['member'], from_ms));
    if (members.some(({ value }) => ClusterMember.safeParse(value).success)) ids.add(id);
  }
  return ids;
}

export const removedMembers: ConversionStep = {
  subject: 'clusters that seemed standalone',
  lastFormat: 11,
  async run(context) {
    const ids = await findFrames(context);
    if (ids.size === 0) return;
    await rewriteRows(context, [
      {
        table: 'facts',
        where: sql`entity in (select id from entities where kind = 'frame')`,
        rewrite: ({ id, value }) =>
          ids.has(id)
            ? { value: rewriteJson(value, (key, each) => (key === 'clustered' ? true : each)) }
            : {},
      },
    ]);
  },
};
