/** Earlier formats have the values of all `user.*` keys of members. */

import { randomUUID } from 'node:crypto';
import { sql } from 'kysely';
import * as z from 'zod/mini';
import { listsOfEdit, parseList } from '#core/domain/edits/member-config.ts';
import { isHiddenValue } from '#core/domain/members/hidden-value.ts';
import { type UserKeys, createUserKeys } from '#core/lxd/user-keys.ts';
import { changeSearchText } from '../sql/search-text.ts';
import type { TableRow } from '../sql/table-pages.ts';
import { parseJson } from '../stored/read.ts';
import { rewriteJson, rewriteRows } from './rewrite-rows.ts';
import type { ConversionStep } from './step.ts';

const Config = z.record(z.string(), z.nullable(z.string()));
const ActionRecord = z.object({ cluster: z.string() });
const textOrNull = z.nullable(z.string());
const ConfigChange = z.object({
  member: textOrNull,
  before: textOrNull,
  after: textOrNull,
  note: textOrNull,
});
const WITHHELD = /^\((?:old|new) value\)$/;

const hideConfig = (column: unknown, userKeys: UserKeys): unknown =>
  rewriteJson(column, (key, value) => {
    const config = key === 'config' ? Config.safeParse(value).data : undefined;
    return config === undefined ? value : userKeys.hide(config);
  });

/** Releases before 1.7 stored every key with its value, also those that did not change. */
function hideChange(row: TableRow, userKeys: UserKeys): TableRow {
  const change = ConfigChange.parse(row);
  const [earlier, later] = [parseList(change.before), parseList(change.after)];
  const hasSecret = [earlier, later].some((config) =>
    Object.entries(userKeys.hide(config)).some(
      ([key, value]) => isHiddenValue(value) && !WITHHELD.test(config[key] ?? ''),
    ),
  );
  if (!hasSecret) return {};
  const isVisible = (key: string): boolean => userKeys.hide({ [key]: '' })[key] === '';
  const [before, after] = listsOfEdit(earlier, later, isVisible);
  return { before, after, shown: changeSearchText({ ...change, kind: 'config', before, after }) };
}

export const userValues: ConversionStep = {
  subject: 'the user.* values of members',
  async run(context) {
    const byCluster = new Map<unknown, UserKeys>(
      context.clusters.map((each) => [each.key, createUserKeys(each.clientKeyPem, each.visibleUserKeys)]),
    );
    const unconfigured = createUserKeys(randomUUID());
    const keysOf = (cluster: unknown): UserKeys => byCluster.get(cluster) ?? unconfigured;
    const members = await context.db
      .selectFrom('entities')
      .select(['id', 'cluster'])
      .where('kind', '=', 'member')
      .execute();
    const clusterOf = new Map<unknown, string>(members.map(({ id, cluster }) => [id, cluster]));
    await rewriteRows(context, [
      {
        table: 'facts',
        where: sql`value like '%"user.%'`,
        rewrite: ({ entity, value }) =>
          clusterOf.has(entity) ? { value: hideConfig(value, keysOf(clusterOf.get(entity))) } : {},
      },
      {
        table: 'changes',
        where: sql`kind = 'config'`,
        rewrite: (row) => hideChange(row, keysOf(row['cluster'])),
      },
      {
        table: 'records',
        where: sql`body like '%"edit-member"%'`,
        rewrite: ({ body }) => ({
          body: hideConfig(body, keysOf(ActionRecord.safeParse(parseJson(String(body))).data?.cluster)),
        }),
      },
    ]);
  },
};
