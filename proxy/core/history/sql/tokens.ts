import type { StoredToken } from '../store.ts';
import { type UnreadableRow, readRow } from '../stored/read.ts';
import { StoredGrant } from '../stored/token.ts';
import { reportDamagedRow } from '../upkeep/damaged-rows.ts';
import type { Sql } from './tables.ts';

/** A damaged token is left out, so it grants no access. */
export async function listTokens(db: Sql): Promise<StoredToken[]> {
  const rows = await db.selectFrom('displays').selectAll().orderBy('made_ms').orderBy('id').execute();
  const unreadable: UnreadableRow[] = [];
  const tokens = rows.flatMap((row): StoredToken[] => {
    const grant = readRow(StoredGrant, { kind: 'token', name: row.id, value: row }, unreadable);
    if (grant === undefined) return [];
    return [
      {
        id: row.id,
        name: row.name,
        clusters: grant.clusters ?? 'all',
        tokenSha256: row.token_sha256,
        madeAtMs: row.made_ms,
        madeBy: row.made_by,
        firstUsedAtMs: row.first_used_ms,
        lastSeenAtMs: row.last_seen_ms,
        revokedAtMs: row.revoked_ms,
        role: grant.role,
        expiresAtMs: row.expires_ms,
      },
    ];
  });
  for (const row of unreadable) reportDamagedRow(row);
  return tokens;
}

export async function putToken(db: Sql, token: StoredToken, forgetBeforeMs: number): Promise<void> {
  const { id, name, clusters, tokenSha256, madeAtMs, madeBy, role, expiresAtMs, revokedAtMs } = token;
  const fields = { name, clusters: clusters === 'all' ? null : JSON.stringify(clusters), role };
  const used = { first_used_ms: token.firstUsedAtMs, last_seen_ms: token.lastSeenAtMs };
  await db.transaction().execute(async (trx) => {
    await trx
      .deleteFrom('displays')
      .where((eb) => eb(eb.fn.coalesce('revoked_ms', 'expires_ms'), '<', forgetBeforeMs))
      .execute();
    await trx
      .insertInto('displays')
      .values({
        id,
        ...fields,
        token_sha256: tokenSha256,
        made_ms: madeAtMs,
        made_by: madeBy,
        expires_ms: expiresAtMs,
        revoked_ms: revokedAtMs,
        ...used,
      })
      .onConflict((on) =>
        // Keep an existing revocation, which another process may have written.
        on.column('id').doUpdateSet((eb) => ({
          ...used,
          revoked_ms: eb.fn.coalesce('displays.revoked_ms', 'excluded.revoked_ms'),
        })),
      )
      .execute();
  });
}
