/** Session encryption keys are stored in a file so that sessions survive a restart. */

import { randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import * as z from 'zod/mini';
import { DAY_MS } from '../domain/time.ts';
import { replaceFile } from '../util/write-file.ts';
import { KEY_BYTES, type SealKey } from './seal.ts';

export const KEY_ROTATION_MS = 30 * DAY_MS;
const KEY_ID_BYTES = 6;

const File = z.object({
  keys: z.array(z.object({ id: z.string(), madeAtMs: z.int(), key: z.base64url().check(z.length(43)) })),
});

type DatedKey = SealKey & { madeAtMs: number };

export type SessionKeys = {
  /** Returns the key for new cookies, rotating it if necessary. */
  current(nowMs: number): SealKey;
  /** All keys that a valid session may use, newest first. */
  all(): readonly SealKey[];
};

export type SessionKeysOptions = {
  /** Null keeps the keys in memory only. */
  path: string | null;
  /** The maximum session lifetime. Old keys are retained for this long. */
  longestMs: number;
  nowMs: number;
  /**
   * Called if the key file cannot be read or written. Users then have to log in again, now or after a
   * restart.
   */
  onError(message: string, error: unknown): void;
};

/** Loads the keys, or generates the first one. */
export function openSessionKeys({ path, longestMs, nowMs, onError }: SessionKeysOptions): SessionKeys {
  let keys = path === null ? [] : readKeys(path, onError);

  const renew = (atMs: number): DatedKey => {
    const fresh = {
      id: randomBytes(KEY_ID_BYTES).toString('base64url'),
      madeAtMs: atMs,
      key: randomBytes(KEY_BYTES),
    };
    keys = [fresh, ...keys.filter(({ madeAtMs }) => atMs - madeAtMs <= KEY_ROTATION_MS + longestMs)];
    if (path !== null) writeKeys(path, keys, onError);
    return fresh;
  };
  const current = (atMs: number): SealKey => {
    const newest = keys[0];
    return newest !== undefined && Math.abs(atMs - newest.madeAtMs) < KEY_ROTATION_MS ? newest : renew(atMs);
  };
  current(nowMs);
  return { current, all: () => keys };
}

function readKeys(path: string, onError: SessionKeysOptions['onError']): DatedKey[] {
  try {
    // Treat the keys as compromised if other users can access the file.
    if (process.platform !== 'win32' && (statSync(path).mode & 0o077) !== 0)
      throw new Error('the file is accessible to other users');
    const { keys } = File.parse(JSON.parse(readFileSync(path, 'utf8')));
    return keys.map(({ key, ...rest }) => ({ ...rest, key: Buffer.from(key, 'base64url') }));
  } catch (error) {
    const missing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
    if (!missing) onError('generating new session keys; all users must log in again', error);
    return [];
  }
}

function writeKeys(path: string, keys: readonly DatedKey[], onError: SessionKeysOptions['onError']): void {
  const text = JSON.stringify({
    keys: keys.map(({ key, ...rest }) => ({ ...rest, key: key.toString('base64url') })),
  });
  try {
    mkdirSync(dirname(path), { recursive: true });
    replaceFile(path, `${text}\n`, 0o600);
  } catch (error) {
    onError('could not save the session keys; all users must log in again after a restart', error);
  }
}
