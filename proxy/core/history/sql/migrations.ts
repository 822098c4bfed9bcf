/**
 * SQLite migrations for the tables in `tables.ts`. Never edit a released migration: append a new one.
 * `postgres/format.ts` translates them for PostgreSQL.
 */

import type { DatabaseSync } from 'node:sqlite';
import { StoreError } from './store-error.ts';

/** A value of `unconverted.format` that is larger than any format. See `unconverted.ts`. */
export const UNCOMPACTED = 1000;

export const MIGRATIONS: readonly string[] = [
  // `facts` and `samples` use rowid tables with a narrow index. In a WITHOUT ROWID table, any value larger
  // than a quarter of a page would need its own overflow page.
  `
  CREATE TABLE recorded (
    cluster TEXT PRIMARY KEY, first_ms INTEGER NOT NULL, at_ms INTEGER NOT NULL
  ) STRICT, WITHOUT ROWID;
  CREATE TABLE writers (
    cluster TEXT NOT NULL, run TEXT NOT NULL, seq INTEGER NOT NULL, at_ms INTEGER NOT NULL,
    PRIMARY KEY (cluster, run)
  ) STRICT, WITHOUT ROWID;
  CREATE TABLE entities (
    id INTEGER PRIMARY KEY, cluster TEXT NOT NULL, kind TEXT NOT NULL, name TEXT NOT NULL,
    first_ms INTEGER NOT NULL, last_ms INTEGER NOT NULL, gone_ms INTEGER,
    UNIQUE (cluster, kind, name)
  ) STRICT;
  CREATE TABLE facts (
    id INTEGER PRIMARY KEY, entity INTEGER NOT NULL, from_ms INTEGER NOT NULL, value TEXT,
    UNIQUE (entity, from_ms)
  ) STRICT;
  CREATE TABLE changes (
    id INTEGER PRIMARY KEY, cluster TEXT NOT NULL, at_ms INTEGER NOT NULL, kind TEXT NOT NULL, member TEXT,
    before TEXT, after TEXT, note TEXT, since_ms INTEGER, shown TEXT NOT NULL
  ) STRICT;
  CREATE INDEX changes_by_time ON changes (cluster, at_ms, id);
  CREATE INDEX changes_by_member ON changes (cluster, member, at_ms, id);
  CREATE TABLE occurrences (
    id INTEGER PRIMARY KEY AUTOINCREMENT, cluster TEXT NOT NULL, at_ms INTEGER NOT NULL, since_ms INTEGER,
    kind TEXT NOT NULL, member TEXT, shown TEXT NOT NULL, body TEXT NOT NULL
  ) STRICT;
  CREATE INDEX occurrences_by_time ON occurrences (cluster, at_ms, id, since_ms);
  CREATE INDEX occurrences_by_member ON occurrences (cluster, member, at_ms, id);
  CREATE TABLE series (
    id INTEGER PRIMARY KEY, cluster TEXT NOT NULL, member TEXT NOT NULL, metric TEXT NOT NULL,
    UNIQUE (cluster, member, metric)
  ) STRICT;
  CREATE TABLE samples (
    id INTEGER PRIMARY KEY, series INTEGER NOT NULL, step_ms INTEGER NOT NULL, from_ms INTEGER NOT NULL,
    data BLOB NOT NULL,
    UNIQUE (series, step_ms, from_ms)
  ) STRICT;
  CREATE INDEX samples_by_time ON samples (step_ms, from_ms);
  CREATE TABLE due (
    step_ms INTEGER NOT NULL, from_ms INTEGER NOT NULL, series INTEGER NOT NULL,
    PRIMARY KEY (step_ms, from_ms, series)
  ) STRICT, WITHOUT ROWID;
  CREATE TABLE kept (step_ms INTEGER PRIMARY KEY, from_ms INTEGER NOT NULL) STRICT;
  CREATE TABLE notes (
    id INTEGER PRIMARY KEY AUTOINCREMENT, cluster TEXT NOT NULL, created_ms INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX notes_by_cluster ON notes (cluster);
  CREATE TABLE note_revisions (
    note INTEGER NOT NULL, revision INTEGER NOT NULL, from_ms INTEGER NOT NULL, to_ms INTEGER,
    text TEXT NOT NULL, author TEXT, edited_ms INTEGER NOT NULL, deleted INTEGER NOT NULL,
    PRIMARY KEY (note, revision)
  ) STRICT, WITHOUT ROWID;
  `,
  `
  CREATE TABLE audit (
    id INTEGER PRIMARY KEY AUTOINCREMENT, at_ms INTEGER NOT NULL, kind TEXT NOT NULL, name TEXT,
    "by" TEXT NOT NULL, address TEXT NOT NULL, detail TEXT
  ) STRICT;
  CREATE INDEX audit_by_time ON audit (at_ms, id);
  CREATE INDEX audit_by_kind ON audit (kind, id);
  CREATE TABLE access_endings (
    kind TEXT NOT NULL, subject TEXT NOT NULL, at_ms INTEGER NOT NULL, until_ms INTEGER NOT NULL,
    PRIMARY KEY (kind, subject)
  ) STRICT, WITHOUT ROWID;
  `,
  `
  CREATE TABLE displays (
    id TEXT PRIMARY KEY, name TEXT NOT NULL, clusters TEXT, token_sha256 TEXT NOT NULL UNIQUE,
    made_ms INTEGER NOT NULL, made_by TEXT, first_used_ms INTEGER, last_seen_ms INTEGER, revoked_ms INTEGER
  ) STRICT, WITHOUT ROWID;
  `,
  `
  ALTER TABLE displays ADD COLUMN role TEXT;
  ALTER TABLE displays ADD COLUMN expires_ms INTEGER;
  CREATE TABLE records (
    kind TEXT NOT NULL, id TEXT NOT NULL, at_ms INTEGER NOT NULL, until_ms INTEGER, body TEXT NOT NULL,
    PRIMARY KEY (kind, id)
  ) STRICT, WITHOUT ROWID;
  `,
  // Format 5 changes no table. It locks out versions that ignore newer fields of `records`, and would
  // read the silence of one instance as a silence of its cluster.
  '',
  // Format 6 changes no table. Older versions would ignore the disruptions and the instance states, and read an
  // unexplained evacuation as maintenance.
  '',
  // Format 7 changes no table. Older versions would skip the new kinds of problem, and show their time as healthy.
  '',
  // Older versions than format 8 would skip a lost address, and report a full volume as a root disk.
  `
  CREATE INDEX IF NOT EXISTS records_by_time ON records (kind, at_ms);
  CREATE INDEX IF NOT EXISTS records_by_expiry ON records (until_ms) WHERE until_ms IS NOT NULL;
  `,
  // Format 9 changes no table. Older versions would skip a member that is shutting down, and its problem.
  '',
  // Format 10 changes no table. Older versions would misstate an upgrade, and why a restore is overdue.
  // They would also skip a failed backup.
  '',
  // Format 11 rewrites old rows (`../migration/`). Until that is done, `unconverted` has the format that they were in.
  `
  CREATE TABLE IF NOT EXISTS unconverted (format INTEGER NOT NULL) STRICT;
  CREATE TABLE IF NOT EXISTS note_incidents (note INTEGER PRIMARY KEY, incident TEXT NOT NULL) STRICT;
  CREATE INDEX IF NOT EXISTS entities_by_deletion ON entities (
    cluster, kind, (CASE WHEN gone_ms - first_ms > 86400000 THEN 1 ELSE 0 END), gone_ms, first_ms
  );
  `,
  // Older versions than format 12 would read a failed start as a failed stop. It also rewrites rows of format 11,
  // so that number can no longer mark a store that awaits compacting.
  `UPDATE unconverted SET format = ${UNCOMPACTED} WHERE format = 11;`,
  // Format 13 had a table of usage summaries, which the next one replaces.
  '',
  // Older versions than format 14 would leave a summary outdated when they write late data.
  `
  DROP TABLE IF EXISTS usage_summaries;
  CREATE TABLE IF NOT EXISTS summaries (
    id INTEGER PRIMARY KEY, cluster TEXT NOT NULL, kind TEXT NOT NULL, from_ms INTEGER NOT NULL,
    to_ms INTEGER NOT NULL, step_ms INTEGER NOT NULL, builder TEXT, data BLOB NOT NULL,
    UNIQUE (cluster, kind, to_ms, from_ms, step_ms)
  ) STRICT;
  `,
];

export const SCHEMA_VERSION = MIGRATIONS.length;

/** Rows of this format and later ones need no conversion. */
export const CURRENT_ROWS_FORMAT = 12;

/** The format that added the table `unconverted`. Earlier rows can contain secrets. */
export const FIRST_CONVERTED_FORMAT = 11;

/** Returns 0 for an empty file. */
export const versionOf = (database: DatabaseSync): number =>
  Number(database.prepare('PRAGMA user_version').get()?.['user_version']);

/** Returns the version of a file that needs migrating, or null if the file is new or current. */
export function olderVersionOf(database: DatabaseSync): number | null {
  const version = versionOf(database);
  return version === 0 || version === SCHEMA_VERSION ? null : version;
}

/** Throws if the file belongs to a newer Rollcall or to another program. */
export function requireSupported(database: DatabaseSync): void {
  const version = versionOf(database);
  if (version > SCHEMA_VERSION)
    throw new StoreError(
      'newer',
      `the file was created by a newer Rollcall (format ${version}; this version supports up to ${SCHEMA_VERSION})`,
    );
  if (version === 0 && hasTables(database)) throw notRollcallError();
}

/** The first released format. */
const OLDEST_READABLE_VERSION = 3;

/** Throws unless the file can be read without migrating it. */
export function requireReadable(database: DatabaseSync): void {
  requireSupported(database);
  const version = versionOf(database);
  if (version === 0)
    throw new StoreError(
      'cannot-open',
      'the file is empty; restore a backup, or start Rollcall to record a new history',
    );
  if (version < OLDEST_READABLE_VERSION)
    throw new StoreError(
      'cannot-open',
      'the file was created by an older Rollcall; start this version once to migrate it',
    );
}

/** The tables of tokens and of the audit log have not changed since this format. */
const OLDEST_TOKENS_VERSION = 4;

/** Throws unless tokens and the audit log can be used in this format without migrating it. */
export function requireCurrentTokens(version: number): void {
  if (version < OLDEST_TOKENS_VERSION)
    throw new StoreError(
      'cannot-open',
      'the history was created by an older Rollcall; restart Rollcall to migrate it, then try again',
    );
}

/** Applies each pending migration in its own transaction. After a failure, close the database to roll back. */
export function migrate(database: DatabaseSync): void {
  const found = olderVersionOf(database);
  for (let version = versionOf(database); version < SCHEMA_VERSION; version += 1) {
    database.exec('BEGIN IMMEDIATE');
    // Another process may have applied it already.
    if (versionOf(database) === version) {
      database.exec(MIGRATIONS[version] ?? '');
      if (found !== null && found < CURRENT_ROWS_FORMAT && version + 1 >= FIRST_CONVERTED_FORMAT)
        database.prepare('INSERT INTO unconverted VALUES (?)').run(found);
      database.exec(`PRAGMA user_version = ${version + 1}`);
    }
    database.exec('COMMIT');
  }
}

const notRollcallError = (): StoreError =>
  new StoreError('cannot-open', 'this file is not a Rollcall database');

const hasTables = (database: DatabaseSync): boolean =>
  database.prepare('SELECT 1 FROM sqlite_schema LIMIT 1').get() !== undefined;
