/** Pure functions that compute the state of a polled part after a success or failure. */
import type { Heard } from '../../lxd/read/read.ts';
import type { Result } from '../../result.ts';
import type { Failure, PartState } from '../../wire/snapshot.ts';

export const PENDING: PartState = {
  status: 'pending',
  failure: null,
  observedAtMs: null,
  failingSinceMs: null,
};

/** `leftOut` is the reason that some data is missing despite the success. */
export const heardAt = (nowMs: number, leftOut: Failure | null = null): PartState => ({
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

/** Preserves the timestamp of the last good value. */
export const failedAt = (was: PartState, failure: Failure, nowMs: number): PartState => ({
  status: STATUSES[failure.kind] ?? 'failed',
  failure,
  observedAtMs: was.observedAtMs,
  failingSinceMs: was.failingSinceMs ?? nowMs,
});

/** Required for a member's load, memory and pool usage. */
export const STATE_EXTENSION = 'cluster_member_state';

/** Creates the failure for a missing API extension. */
export const lacking = (extension: string): Failure => ({
  kind: 'not-implemented',
  message: `needs the API extension ${extension}`,
});

/** A result whose value may be incomplete. */
export type PartAnswer<T> =
  | { ok: true; value: T; leftOut?: Failure | null | undefined }
  | { ok: false; error: Failure };

export const partAnswer = <T>(answer: Result<Heard<T>, Failure>): PartAnswer<T> =>
  answer.ok ? { ok: true, value: answer.value.value, leftOut: answer.value.leftOut ?? null } : answer;

/** A part together with its last good value. */
export type Kept<T> = { part: PartState; value: T | null };

export const NOTHING_KEPT: Kept<never> = { part: PENDING, value: null };

/** Applies a response. A failure preserves the last good value. */
export const kept = <T>(was: Kept<T>, answer: PartAnswer<T>, nowMs: number): Kept<T> =>
  answer.ok
    ? { part: heardAt(nowMs, answer.leftOut), value: answer.value }
    : { part: failedAt(was.part, answer.error, nowMs), value: was.value };
