/** Keeps a store open and converted, also after failures that may be temporary. */

import { statSync } from 'node:fs';
import { type Result, err } from '#core/util/result.ts';
import type { ConversionOptions } from '../migration/convert.ts';
import type { PostgresStore } from '../postgres.ts';
import { MEMORY } from '../sql/connect.ts';
import type { SqlStore } from '../sql/store.ts';
import { openSqlite } from '../sqlite.ts';
import type { StoreFailure, StoreFailureKind } from '../store.ts';

/** Failures that require a new connection, for example if the disk was read-only when the file was opened. */
const REOPEN_AFTER: readonly StoreFailureKind[] = ['read-only', 'cannot-open', 'corrupt', 'failed'];

type StoreHandle = {
  use<T>(
    method: string,
    work: (store: SqlStore) => Promise<Result<T, StoreFailure>>,
  ): Promise<Result<T, StoreFailure>>;
  close(): Promise<void>;
};

/** Tests pass `openFile` to control the attempts. */
export function createStoreHandle(path: string, openFile = openSqlite): StoreHandle {
  let store: SqlStore | undefined;
  let identity: string | undefined;
  let needsReopen = false;
  /** Each wait blocks the thread, so waiting for the same lock in every call would delay the start by their sum. */
  let wasLocked = false;
  /** Finding damage before a migration takes a copy of the whole file, so it is repeated only if the file changes. */
  let damaged: { revision: string | undefined; failure: StoreFailure } | undefined;
  /** Concurrent calls share one attempt to open the file. */
  let opening: Promise<Result<SqlStore, StoreFailure>> | undefined;

  const open = async (): Promise<Result<SqlStore, StoreFailure>> => {
    // The file was replaced. Close the old one first, or both would share the same `-wal` and `-shm` files.
    if (store !== undefined && identityOf(path) !== identity) {
      await store.close();
      store = undefined;
    }
    if (store === undefined && damaged !== undefined && damaged.revision === revisionOf(path))
      return err(damaged.failure);
    const opened = await openFile(path, { waitsForLock: !wasLocked });
    damaged =
      !opened.ok && opened.error.kind === 'corrupt'
        ? { revision: revisionOf(path), failure: opened.error }
        : undefined;
    wasLocked = !opened.ok && opened.error.kind === 'busy';
    // Keep the old connection if reopening fails, because it may still serve reads.
    if (!opened.ok) return store === undefined ? opened : { ok: true, value: store };
    const before = store;
    store = opened.value;
    identity = identityOf(path);
    needsReopen = false;
    await before?.close();
    return opened;
  };

  const current = async (): Promise<Result<SqlStore, StoreFailure>> => {
    if (store !== undefined && !needsReopen) return { ok: true, value: store };
    opening ??= open().finally(() => {
      opening = undefined;
    });
    return opening;
  };

  return {
    async use(method, work) {
      // Writes to a deleted or replaced file succeed but are lost, so check for that periodically.
      if (method === 'upkeep' && store !== undefined && identityOf(path) !== identity) needsReopen = true;
      const opened = await current();
      if (!opened.ok) return err(opened.error);
      const result = await work(opened.value);
      if (!result.ok && path !== MEMORY && REOPEN_AFTER.includes(result.error.kind)) needsReopen = true;
      return result;
    },
    async close() {
      await opening;
      await store?.close();
    },
  };
}

export function createPostgresHandle(store: PostgresStore, conversion: ConversionOptions): StoreHandle {
  /** Concurrent calls share one attempt. */
  let converting: Promise<Result<void, StoreFailure>> | undefined;
  return {
    async use(_method, work) {
      converting ??= store.convert(conversion);
      const converted = await converting;
      const result = converted.ok ? await work(store) : converted;
      // A database that comes back may have been restored from an older dump.
      if (!converted.ok || (!result.ok && result.error.kind === 'cannot-open')) converting = undefined;
      return result;
    },
    close: store.close,
  };
}

/** Identifies a file by device and inode. Returns undefined if it does not exist. */
function identityOf(path: string): string | undefined {
  if (path === MEMORY) return MEMORY;
  const stat = statSync(path, { throwIfNoEntry: false });
  return stat === undefined ? undefined : `${stat.dev} ${stat.ino}`;
}

/** Changes when the file is written, replaced or removed. Returns undefined if it is inaccessible. */
function revisionOf(path: string): string | undefined {
  try {
    const { ino, size, ctimeMs } = statSync(path);
    return `${ino} ${size} ${ctimeMs}`;
  } catch {
    return undefined;
  }
}
