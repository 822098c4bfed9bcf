/**
 * Decides when the other channels hear of a failing one: once per failing period. For each recipient, a period ends when
 * it accepts a message and no other is waiting for it. One stuck message can make a period endless, so another message
 * that fails for another reason is news too.
 */

import type { AlertChannel } from '../../core/config/config.ts';
import { HOUR_MS, MINUTE_MS } from '../../core/domain/time.ts';
import type { StoredChannelStatus, StoredMessage } from '../../core/history/stored/alert-records.ts';
import type { AlertMessage } from '../../core/wire/alerts.ts';
import { pendingRecipients } from './message-progress.ts';
import { buildDiscardedMessage, buildUndeliveredMessage } from './messages.ts';
import { type Attempt, type FailedAttempt, describeFailures, isFailure } from './recipients.ts';

const STUCK_MS = HOUR_MS;

export type ReportedFailure = NonNullable<StoredChannelStatus['reported']>[number];

export type AttemptOutcome = {
  channel: AlertChannel;
  message: AlertMessage;
  attempts: readonly Attempt[];
  /** How the previous attempts of the message failed. */
  earlier: readonly FailedAttempt[];
  /** When the channel failed before these attempts. */
  lastFailedAtMs: number;
  /** The channel's queue after the attempts, oldest first. */
  queue: readonly StoredMessage[];
  nowMs: number;
};

type Finding = { failure: FailedAttempt; message: AlertMessage };

/** Two failing channels would otherwise report each other's reports. */
const isReportable = ({ kind }: AlertMessage): boolean => kind !== 'undelivered';

const lacks = (recipient: string, queued: StoredMessage, channel: AlertChannel): boolean =>
  isReportable(queued.message) && pendingRecipients({ ...queued, repeatTo: [] }, channel).includes(recipient);

/** Returns the message that the attempt has discarded, or the oldest one if that is stuck. */
function findFailure(attempt: Attempt, isReported: boolean, outcome: AttemptOutcome): Finding | null {
  const { channel, message, earlier, queue, nowMs } = outcome;
  const { recipient } = attempt;
  const wasFailing = isReported && earlier.some((each) => each.recipient === recipient);
  if (attempt.state === 'failed')
    return isReportable(message) && !wasFailing ? { failure: attempt, message } : null;
  // The first report covers all messages that have been overtaken.
  const start = isReported ? queue.findLastIndex(({ repeatTo }) => repeatTo?.includes(recipient)) + 1 : 0;
  const oldest = queue.find((each, index) => index >= start && lacks(recipient, each, channel));
  if (oldest === undefined || nowMs - oldest.message.atMs < STUCK_MS) return null;
  const isRepeated = earlier.some(
    (each) => each.recipient === recipient && isFailure(attempt) && each.reason === attempt.reason,
  );
  // A receiver that restarts has other errors for a moment.
  const hasLasted = isRepeated && nowMs - outcome.lastFailedAtMs >= MINUTE_MS;
  if (isReported && (oldest.message.id !== message.id || !hasLasted)) return null;
  const failure = isFailure(attempt)
    ? attempt
    : attempt.isAhead && oldest.failures?.find((each) => each.recipient === recipient);
  return failure ? { failure, message: oldest.message } : null;
}

export function decideFailureReport(
  reported: readonly ReportedFailure[],
  outcome: AttemptOutcome,
): { reported: ReportedFailure[]; report: AlertMessage | null } {
  const { channel, attempts, queue, nowMs } = outcome;
  const hasRecovered = (recipient: string): boolean =>
    attempts.some((each) => each.recipient === recipient && !isFailure(each)) &&
    !queue.some((each) => lacks(recipient, each, channel));
  const ongoing = reported.filter(({ recipient }) => !hasRecovered(recipient));
  const news = attempts.flatMap((attempt) => {
    const known = ongoing.filter(({ recipient }) => recipient === attempt.recipient);
    const found = findFailure(attempt, known.length > 0, outcome);
    const isKnown = known.some(
      ({ reason, messageId }) => reason === found?.failure.reason || messageId === found?.message.id,
    );
    return found === null || isKnown ? [] : found;
  });
  const [first] = news;
  if (first === undefined) return { reported: ongoing, report: null };

  const reason =
    describeFailures(
      news.map(({ failure }) => failure),
      channel,
    ) ?? '';
  // A failure of the server is reported once, even if its recipients wait for different messages.
  const alsoWaiting = first.failure.isAboutAddress
    ? []
    : [...new Set(queue.flatMap((each) => pendingRecipients(each, channel)))]
        .filter((recipient) => news.every(({ failure }) => failure.recipient !== recipient))
        .map((recipient) => ({ ...first, failure: { ...first.failure, recipient } }));
  const added = [...news, ...alsoWaiting].map(({ failure, message }) => ({
    recipient: failure.recipient,
    reason: failure.reason,
    messageId: message.id,
  }));
  const build = first.failure.state === 'failed' ? buildDiscardedMessage : buildUndeliveredMessage;
  return { reported: [...ongoing, ...added], report: build(first.message, channel.name, reason, nowMs) };
}
