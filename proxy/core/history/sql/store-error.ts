/** Converts exceptions in the store to failures, each with a kind to branch on and a message to display. */

import Database from 'better-sqlite3';
import { type Result, err, ok } from '#core/util/result.ts';
import type { StoreFailure, StoreFailureKind } from '../store.ts';

export class StoreError extends Error {
  readonly kind: StoreFailureKind;

  constructor(kind: StoreFailureKind, message: string) {
    super(message);
    this.name = 'StoreError';
    this.kind = kind;
  }
}

/** On the dashboard, "the database" would mean the cluster's. */
const DAMAGED = "Rollcall's database is damaged";

export const damageError = (detail: string): StoreError =>
  new StoreError('corrupt', `${DAMAGED} (${detail})`);

/** SQLite error code prefixes. The first match wins. */
const SQLITE_CODES: readonly (readonly [string, StoreFailureKind])[] = [
  ['SQLITE_FULL', 'disk-full'],
  ['SQLITE_READONLY', 'read-only'],
  ['SQLITE_CANTOPEN', 'cannot-open'],
  // SQLite does not recognize a file whose first block is damaged.
  ['SQLITE_NOTADB', 'corrupt'],
  ['SQLITE_IOERR_CORRUPTFS', 'corrupt'],
  ['SQLITE_CORRUPT', 'corrupt'],
  ['SQLITE_BUSY', 'busy'],
  ['SQLITE_LOCKED', 'busy'],
];

/** SQLSTATE prefixes. Source: PostgreSQL documentation, appendix A. */
const SQLSTATES: readonly (readonly [string, StoreFailureKind])[] = [
  ['53100', 'disk-full'],
  ['25006', 'read-only'],
  ['55P03', 'busy'],
  ['XX001', 'corrupt'],
  ['XX002', 'corrupt-index'],
  ['08', 'cannot-open'],
  ['3F', 'cannot-open'],
  ['42501', 'cannot-open'],
  ['42P01', 'cannot-open'],
  ['53', 'cannot-open'],
  ['57P', 'cannot-open'],
];

const FILE_ERROR_CODES: ReadonlyMap<string, StoreFailureKind> = new Map([
  ['ENOSPC', 'disk-full'],
  ['EDQUOT', 'disk-full'],
  ['EROFS', 'read-only'],
]);

/** Plain descriptions for errors whose SQLite message is hard to understand. */
const DESCRIPTIONS: Partial<Record<StoreFailureKind, string>> = {
  'disk-full': 'the disk is full',
  'read-only': 'the history cannot be written',
  corrupt: DAMAGED,
  'corrupt-index': "an index of Rollcall's database is damaged",
  busy: 'another program is using the history',
};

export function toStoreFailure(error: unknown): StoreFailure {
  if (error instanceof StoreError) return { kind: error.kind, message: error.message };
  if (!(error instanceof Error)) return { kind: 'failed', message: String(error) };
  const kind = kindOf(error);
  const description = DESCRIPTIONS[kind];
  return { kind, message: description === undefined ? error.message : `${description} (${error.message})` };
}

/** Distinguishes a SQLSTATE from a system error code such as ECONNREFUSED. */
export const isSqlState = (code: string): boolean => /^[0-9A-Z]{5}$/.test(code) && /\d/.test(code);

function kindOf(error: Error): StoreFailureKind {
  if (error instanceof Database.SqliteError)
    return SQLITE_CODES.find(([prefix]) => error.code.startsWith(prefix))?.[1] ?? 'failed';
  const code = 'code' in error && typeof error.code === 'string' ? error.code : '';
  if (isSqlState(code)) return SQLSTATES.find(([prefix]) => code.startsWith(prefix))?.[1] ?? 'failed';
  return FILE_ERROR_CODES.get(code) ?? (code === '' ? 'failed' : 'cannot-open');
}

export async function attempt<T>(work: () => Promise<T> | T): Promise<Result<T, StoreFailure>> {
  try {
    return ok(await work());
  } catch (error) {
    return err(toStoreFailure(error));
  }
}
