/** Each recipient of a channel has its own queue and its own results. */

import type { AlertChannel } from '#core/config/config.ts';
import type { DeliveryError, DeliveryResult } from './delivery/errors.ts';

/** Only email has several recipients. The single recipient of any other channel has no address. */
export const recipientsOf = ({ type, to }: Pick<AlertChannel, 'type' | 'to'>): readonly string[] =>
  type === 'email' ? to : [''];

/** After `retry`, the message stays in the recipient's queue. After `failed`, it was rejected for good or has expired. */
export type FailedAttempt = {
  recipient: string;
  state: 'retry' | 'failed';
  reason: string;
  /** Set if the server deferred or rejected the address itself. */
  isAboutAddress?: true;
};
/** A message that `isAhead` of an earlier one stays in the queue, because it may have to be repeated. */
export type Attempt = { recipient: string; state: 'delivered'; isAhead?: true } | FailedAttempt;

export const isFailure = <T extends Attempt>(attempt: T): attempt is T & FailedAttempt =>
  attempt.state !== 'delivered';

/** `error` is that of the whole request, or null if every recipient has accepted the message. */
export function attemptOf(recipient: string, error: DeliveryError | null): Attempt {
  const own = errorFor(recipient, error);
  if (own === null) return { recipient, state: 'delivered' };
  const { reason, permanent, suspect } = own;
  const state = permanent ? 'failed' : 'retry';
  return { recipient, state, reason, ...(suspect === 'address' && { isAboutAddress: true }) };
}

/** For a request to all recipients. */
export const attemptsOf = (channel: AlertChannel, sent: DeliveryResult): Attempt[] =>
  recipientsOf(channel).map((recipient) => attemptOf(recipient, sent.ok ? null : sent.error));

export const errorFor = (recipient: string, error: DeliveryError | null): DeliveryError | null =>
  error?.byRecipient === undefined ? error : (error.byRecipient.get(recipient) ?? null);

/** Keeps the last failure of each recipient, until it accepts a message. */
export const updateFailures = (
  known: readonly FailedAttempt[],
  attempts: readonly Attempt[],
): FailedAttempt[] =>
  [
    ...known.filter((each) => attempts.every(({ recipient }) => recipient !== each.recipient)),
    ...attempts.filter(isFailure),
  ].toSorted((a, b) => a.recipient.localeCompare(b.recipient));

/** Names the addresses, unless the whole channel fails. Returns null if there are no failures. */
export function describeFailures(
  failures: readonly FailedAttempt[],
  channel: Pick<AlertChannel, 'type' | 'to'>,
): string | null {
  const parts = [...Map.groupBy(failures, ({ reason }) => reason)].map(([reason, same]) =>
    same.length === recipientsOf(channel).length && !same.some(({ isAboutAddress }) => isAboutAddress)
      ? reason
      : `${same.map(({ recipient }) => recipient).join(', ')}: ${reason}`,
  );
  return parts.length === 0 ? null : parts.join('. ');
}
