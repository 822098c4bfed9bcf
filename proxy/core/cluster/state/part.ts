/**
 * Pure functions that update the fetch status of one polled resource, such as the member list, after a
 * success or failure.
 */

import type { Fetched } from '#core/lxd/read/read.ts';
import type { Result } from '#core/util/result.ts';
import type { Failure, PartState } from '#core/wire/snapshot.ts';

export const PENDING: PartState = {
  status: 'pending',
  failure: null,
  observedAtMs: null,
  failingSinceMs: null,
};

/** Returns the status after a successful fetch. `leftOut` is the reason that some data is missing, if any. */
export const succeededAt = (nowMs: number, leftOut: Failure | null = null): PartState => ({
  status: 'ok',
  failure: leftOut,
  observedAtMs: nowMs,
  failingSinceMs: null,
});

const STATUSES: Partial<Record<Failure['kind'], PartState['status']>> = {
  forbidden: 'refused',
  untrusted: 'refused',
  'not-implemented': 'unsupported',
};

/** Returns the status after a failed fetch. It preserves the time of the last successful fetch. */
export const failedAt = (was: PartState, failure: Failure, nowMs: number): PartState => ({
  status: STATUSES[failure.kind] ?? 'failed',
  failure,
  observedAtMs: was.observedAtMs,
  failingSinceMs: was.failingSinceMs ?? nowMs,
});

/** The API extension that provides a member's load, memory and pool usage. */
export const STATE_EXTENSION = 'cluster_member_state';

export const missingExtension = (extension: string): Failure => ({
  kind: 'not-implemented',
  message: `needs the API extension ${extension}`,
});

/** A result whose value may be incomplete. */
export type PartResult<T> =
  | { ok: true; value: T; leftOut?: Failure | null | undefined }
  | { ok: false; error: Failure };

export const toPartResult = <T>(response: Result<Fetched<T>, Failure>): PartResult<T> =>
  response.ok ? { ok: true, value: response.value.value, leftOut: response.value.leftOut ?? null } : response;

/** The fetch status of a polled resource, together with its last successfully fetched value. */
export type CachedPart<T> = { part: PartState; value: T | null };

export const EMPTY_PART: CachedPart<never> = { part: PENDING, value: null };

/** Falls back to the value from before a restart, with its time. A failure since then still shows. */
export function orSaved<T>(live: CachedPart<T>, saved: CachedPart<T> | undefined): CachedPart<T> {
  if (live.part.observedAtMs !== null || saved === undefined || saved.part.observedAtMs === null) return live;
  if (live.part.status === 'pending') return saved;
  return { part: { ...live.part, observedAtMs: saved.part.observedAtMs }, value: saved.value };
}

/** Applies a response. A failure preserves the last good value. */
export const updatePart = <T>(was: CachedPart<T>, response: PartResult<T>, nowMs: number): CachedPart<T> =>
  response.ok
    ? { part: succeededAt(nowMs, response.leftOut), value: response.value }
    : { part: failedAt(was.part, response.error, nowMs), value: was.value };
