import type { AuditEntry } from '#core/wire/audit.ts';
import type { AuditQuery, SessionRevocation, Page } from '../store.ts';
import { StoredAuditKind, StoredAuthMethod } from '../stored/audit.ts';
import { reportDamagedRow } from '../upkeep/damaged-rows.ts';
import { formatCursor, parseCursor } from './cursor.ts';
import type { Sql } from './tables.ts';

/** Anonymous clients can cause failed logins, so the number of these entries is capped. */
export const MAX_FAILED_LOGINS = 10_000;
const DELETE_BATCH_SIZE = 1000;

export async function addAudit(db: Sql, { atMs, ...entry }: Omit<AuditEntry, 'id'>): Promise<void> {
  // Every write uses a transaction, because starting one checks whether a newer Rollcall has migrated the
  // schema.
  await db.transaction().execute(async (trx) => {
    await trx
      .insertInto('audit')
      .values({ at_ms: atMs, ...entry })
      .execute();
  });
}

export async function listAudit(
  db: Sql,
  { fromMs, toMs, limit, cursor }: AuditQuery,
): Promise<Page<AuditEntry>> {
  let query = db
    .selectFrom('audit')
    .select(['id', 'at_ms as atMs', 'kind', 'name', 'by', 'address', 'detail'])
    .where('at_ms', '>=', fromMs)
    .where('at_ms', '<', toMs);
  if (cursor !== undefined) {
    const { atMs, id } = parseCursor(cursor);
    query = query.where((eb) =>
      eb.or([eb('at_ms', '<', atMs), eb.and([eb('at_ms', '=', atMs), eb('id', '<', id)])]),
    );
  }
  const rows = await query
    .orderBy('at_ms', 'desc')
    .orderBy('id', 'desc')
    .limit(limit + 1)
    .execute();
  const items = rows.slice(0, limit);
  const last = items.at(-1);
  const next = rows.length > limit && last !== undefined ? formatCursor(last) : null;
  return { items: items.filter(isReadable), next };
}

function isReadable({ id, kind, by }: AuditEntry): boolean {
  if (StoredAuditKind.safeParse(kind).success && StoredAuthMethod.safeParse(by).success) return true;
  reportDamagedRow({ kind: 'audit', name: String(id), problem: 'unknown kind or login method' });
  return false;
}

/** Deletes expired entries and failed logins above the cap. Returns true if more remain. */
export async function expireAudit(db: Sql, fromMs: number): Promise<boolean> {
  const old = db.selectFrom('audit').select('id').where('at_ms', '<', fromMs).limit(DELETE_BATCH_SIZE);
  const failedLogins = db
    .selectFrom('audit')
    .select('id')
    .where('kind', '=', 'log-in-refused')
    .orderBy('id', 'desc')
    .offset(MAX_FAILED_LOGINS)
    .limit(DELETE_BATCH_SIZE);
  let more = false;
  for (const ids of [old, failedLogins]) {
    const { numDeletedRows } = await db.deleteFrom('audit').where('id', 'in', ids).executeTakeFirst();
    if (Number(numDeletedRows) >= DELETE_BATCH_SIZE) more = true;
  }
  return more;
}

/** Stores a session revocation, and deletes the revocations of sessions that have since expired. */
export async function addEnding(db: Sql, { kind, subject, atMs, untilMs }: SessionRevocation): Promise<void> {
  await db.transaction().execute(async (trx) => {
    await trx.deleteFrom('access_endings').where('until_ms', '<', atMs).execute();
    const times = { at_ms: atMs, until_ms: untilMs };
    await trx
      .insertInto('access_endings')
      .values({ kind, subject, ...times })
      .onConflict((on) => on.columns(['kind', 'subject']).doUpdateSet(times))
      .execute();
  });
}

export const listEndings = (db: Sql): Promise<SessionRevocation[]> =>
  db
    .selectFrom('access_endings')
    .select(['kind', 'subject', 'at_ms as atMs', 'until_ms as untilMs'])
    .orderBy('at_ms')
    .execute();
