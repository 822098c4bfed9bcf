/** Which recipients have a queued message. It is stored with the message, so that it survives a restart. */

import type { AlertChannel } from '#core/config/config.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { StoredMessage } from '#core/history/stored/alert-records.ts';
import type { DeliveryState } from './delivery-log.ts';
import type { Progress } from './queue/backlog.ts';
import { type Attempt, type FailedAttempt, isFailure, recipientsOf, updateFailures } from './recipients.ts';

/** Follows the configuration, so a corrected address gets the messages that waited for the wrong one. */
export function pendingRecipients(
  { deliveredTo = [], failures = [], repeatTo = [] }: StoredMessage,
  channel: AlertChannel,
): string[] {
  const finished = [...deliveredTo, ...failures.filter(({ state }) => state === 'failed')];
  return recipientsOf(channel).filter(
    (each) => repeatTo.includes(each) || finished.every(({ recipient }) => recipient !== each),
  );
}

export function progressOf(queued: StoredMessage, recipient: string, nowMs: number): Progress {
  const { message, failures, repeatTo, repeatDueTo } = queued;
  if (repeatTo?.includes(recipient)) return repeatDueTo?.includes(recipient) ? 'repeat' : 'ahead';
  // After a restart, the backlog of an outage must not be tried all at once.
  const isOld = nowMs - message.atMs > MINUTE_MS;
  return isOld || failures?.some((each) => each.recipient === recipient) ? 'waiting' : 'new';
}

export function withRepeat(
  queued: StoredMessage,
  recipient: string,
  change: 'due' | 'released',
): StoredMessage {
  const { repeatTo = [], repeatDueTo = [], failures = [] } = queued;
  if (change === 'due') return { ...queued, repeatDueTo: [...repeatDueTo, recipient] };
  return {
    ...queued,
    repeatTo: repeatTo.filter((each) => each !== recipient),
    repeatDueTo: repeatDueTo.filter((each) => each !== recipient),
    failures: failures.filter((each) => each.recipient !== recipient),
  };
}

/** Says why each recipient lacks the message, including those whose turn has not come. */
export function shortfallsOf(queued: StoredMessage, channel: AlertChannel): FailedAttempt[] {
  const reason = 'waiting for an earlier message';
  const pending = pendingRecipients({ ...queued, repeatTo: [] }, channel);
  const waiting = pending.map((recipient): FailedAttempt => ({ recipient, state: 'retry', reason }));
  return updateFailures(waiting, queued.failures ?? []);
}

export function withAttempts(
  queued: StoredMessage,
  attempts: readonly Attempt[],
  atMs: number,
): StoredMessage {
  const { deliveredTo = [], failures = [], repeatTo = [], repeatDueTo = [] } = queued;
  const settled = new Set(attempts.flatMap(({ recipient, state }) => (state === 'retry' ? [] : recipient)));
  const ahead = attempts.flatMap((each) => (!isFailure(each) && each.isAhead ? each.recipient : []));
  const delivered = attempts
    .filter((each) => !isFailure(each) && !repeatTo.includes(each.recipient))
    .map(({ recipient }) => ({ recipient, atMs }));
  return {
    ...queued,
    deliveredTo: [...deliveredTo, ...delivered],
    failures: updateFailures(failures, attempts),
    repeatTo: [...repeatTo.filter((each) => !settled.has(each)), ...ahead],
    repeatDueTo: repeatDueTo.filter((each) => !settled.has(each)),
  };
}

/**
 * A message is delivered once any recipient has it, and `error` then names the others. `finishedAtMs` is null while it
 * stays queued.
 */
export function deliveryStateOf(
  { deliveredTo: [first] = [] }: StoredMessage,
  error: string | null,
  finishedAtMs: number | null,
): DeliveryState {
  if (first !== undefined) return { state: 'delivered', finishedAtMs: first.atMs, error };
  return { state: finishedAtMs === null ? 'queued' : 'failed', finishedAtMs, error };
}
