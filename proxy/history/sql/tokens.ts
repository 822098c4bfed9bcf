import * as z from 'zod/mini';
import type { StoredToken } from '../store.ts';
import type { Sql } from './tables.ts';

const Keys = z.array(z.string());

export async function listTokens(db: Sql): Promise<StoredToken[]> {
  const rows = await db.selectFrom('displays').selectAll().orderBy('made_ms').orderBy('id').execute();
  return rows.map((row) => ({
    id: row.id,
    name: row.name,
    clusters: row.clusters === null ? 'all' : Keys.parse(JSON.parse(row.clusters)),
    tokenSha256: row.token_sha256,
    madeAtMs: row.made_ms,
    madeBy: row.made_by,
    firstUsedAtMs: row.first_used_ms,
    lastSeenAtMs: row.last_seen_ms,
    revokedAtMs: row.revoked_ms,
    role: row.role,
    expiresAtMs: row.expires_ms,
  }));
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
