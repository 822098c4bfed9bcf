/** Converts exceptions in the store to failures, each with a kind to branch on and a message to display. */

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

/** Source: https://sqlite.org/rescode.html */
const SQLITE_CODES = {
  BUSY: 5,
  LOCKED: 6,
  READONLY: 8,
  CORRUPT: 11,
  FULL: 13,
  CANTOPEN: 14,
  CONSTRAINT: 19,
  NOTADB: 26,
  IOERR_CORRUPTFS: 8458,
};
type SqliteCode = keyof typeof SQLITE_CODES;

/** A primary code also matches its extended codes, which have it in their lowest byte. */
export const isSqliteError = (error: unknown, name: SqliteCode): boolean =>
  error instanceof Error &&
  'errcode' in error &&
  typeof error.errcode === 'number' &&
  [error.errcode, error.errcode & 0xff].includes(SQLITE_CODES[name]);

const SQLITE_KINDS: readonly (readonly [SqliteCode, StoreFailureKind])[] = [
  ['FULL', 'disk-full'],
  ['READONLY', 'read-only'],
  ['CANTOPEN', 'cannot-open'],
  // SQLite does not recognize a file whose first block is damaged.
  ['NOTADB', 'corrupt'],
  ['IOERR_CORRUPTFS', 'corrupt'],
  ['CORRUPT', 'corrupt'],
  ['BUSY', 'busy'],
  ['LOCKED', 'busy'],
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

const NODE_ERROR_CODES: ReadonlyMap<string, StoreFailureKind> = new Map([
  ['ENOSPC', 'disk-full'],
  ['EDQUOT', 'disk-full'],
  ['EROFS', 'read-only'],
  // `node:sqlite` reports a closed database, an unsupported value and an unsafe integer with these.
  ['ERR_INVALID_STATE', 'failed'],
  ['ERR_INVALID_ARG_TYPE', 'failed'],
  ['ERR_OUT_OF_RANGE', 'failed'],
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
  if ('errcode' in error) return SQLITE_KINDS.find(([name]) => isSqliteError(error, name))?.[1] ?? 'failed';
  const code = 'code' in error && typeof error.code === 'string' ? error.code : '';
  if (isSqlState(code)) return SQLSTATES.find(([prefix]) => code.startsWith(prefix))?.[1] ?? 'failed';
  return NODE_ERROR_CODES.get(code) ?? (code === '' ? 'failed' : 'cannot-open');
}

export async function attempt<T>(work: () => Promise<T> | T): Promise<Result<T, StoreFailure>> {
  try {
    return ok(await work());
  } catch (error) {
    return err(toStoreFailure(error));
  }
}
