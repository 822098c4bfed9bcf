/**
 * Explains failed deliveries. Only codes are quoted, because the messages of libraries and receivers can
 * repeat a secret URL or password.
 */

import type { Result } from '#core/util/result.ts';

export type DeliveryError = {
  /** The cause and the fix. Never contains a secret. */
  reason: string;
  /** The delay that the receiver requested before the next attempt. */
  waitMs: number | null;
  /** Whether the message must not be sent again. Errors that a configuration change can fix are retried. */
  permanent: boolean;
  /** Set if the receiver works, and the cause can be this message or this recipient's address. */
  suspect?: 'message' | 'address';
  /** Set if no response came, so that the receiver may have processed the message. */
  isUnanswered?: true;
  /** If set, only these recipients did not get the message, each with its own error. */
  byRecipient?: ReadonlyMap<string, DeliveryError>;
};

export type DeliveryResult<T = void> = Result<T, DeliveryError>;

export const retryable = (reason: string): DeliveryError => ({ reason, waitMs: null, permanent: false });
export const permanent = (reason: string): DeliveryError => ({ reason, waitMs: null, permanent: true });

/** Converts a requested delay to milliseconds, capped at one hour because the value is untrusted. */
export const toWaitMs = (seconds: number): number | null =>
  Number.isFinite(seconds) && seconds > 0 ? Math.ceil(Math.min(seconds, 3600) * 1000) : null;

/** A firewall can deny one text, and a handler can fail on one payload, or find nothing that it refers to. */
const mayConcernMessage = (status: number): boolean => status !== 401 && status !== 429;

/** `retryAfter` is the Retry-After header, which contains seconds or a date. */
export function explainStatus(status: number, retryAfter: string): DeliveryError {
  const waitMs = toWaitMs(Number(retryAfter)) ?? toWaitMs((Date.parse(retryAfter) - Date.now()) / 1000);
  const retry = (cause: string): DeliveryError => ({
    ...retryable(`HTTP status ${status}: ${cause}`),
    waitMs,
    ...(waitMs === null && mayConcernMessage(status) && { suspect: 'message' }),
  });
  if (status < 400) return retry('redirects are not followed; use the final URL');
  if (status === 401 || status === 403)
    return retry('authentication failed or access was denied; check the credentials and their permissions');
  if (status === 404 || status === 405) return retry('the endpoint does not exist; check the URL');
  if (status === 429) return retry('the rate limit was exceeded; wait, or filter the channel to send less');
  if (status >= 500 || [408, 409, 423, 425].includes(status))
    return retry('the receiver is unavailable or has failed; check its status or log');
  return permanent(
    status === 410
      ? 'HTTP status 410: the destination was archived or deleted; create a new URL'
      : `HTTP status ${status}: the receiver rejected the message; check that the channel type matches the URL`,
  );
}
