/** Format 10 stored the checks of edits as lifecycle events, with an empty edit that made 1.7 hide them. */

import { type SqlBool, sql } from 'kysely';
import type { ConversionStep } from './step.ts';

const PAGE_SIZE = 500;
/** Text from a cluster cannot imitate a key, because its quotes are escaped. No event from a server has `sinceMs`. */
const IS_CHECK = sql<SqlBool>`kind = 'lifecycle' and body like '%-checked"%' and body like '%"sinceMs":%'
  and body like '%"merged":true%'`;

export const editChecks: ConversionStep = {
  subject: 'checks of edits',
  async run({ db }) {
    for (let lastId = -1; ;) {
      const checks = db.selectFrom('occurrences').select('id').where('id', '>', lastId).where(IS_CHECK);
      const ids = (await checks.orderBy('id').limit(PAGE_SIZE).execute()).map(({ id }) => id);
      if (ids.length === 0) return;
      const body = sql<string>`replace(body, ',"edit":{"differences":[],"merged":true}', '')`;
      await db
        .updateTable('occurrences')
        .set({ kind: 'check', shown: '', body })
        .where('id', 'in', ids)
        .execute();
      lastId = Math.max(...ids);
    }
  },
};
