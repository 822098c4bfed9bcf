/**
 * Decides when the other channels hear of a failing one: once per failing period. For each recipient, a period ends when
 * it accepts a message and no other is waiting for it.
 */

import type { AlertChannel } from '../../core/config/config.ts';
import { HOUR_MS } from '../../core/domain/time.ts';
import type { StoredMessage } from '../../core/history/stored/alert-records.ts';
import type { AlertMessage } from '../../core/wire/alerts.ts';
import { pendingRecipients } from './message-progress.ts';
import { buildDiscardedMessage, buildUndeliveredMessage } from './messages.ts';
import { type Attempt, describeFailures, isFailure } from './recipients.ts';

const STUCK_MS = HOUR_MS;

export type AttemptOutcome = {
  channel: AlertChannel;
  message: AlertMessage;
  attempts: readonly Attempt[];
  /** The channel's queue after the attempts, oldest first. */
  queue: readonly StoredMessage[];
  nowMs: number;
};

/** `reported` lists the recipients whose current failing period has been reported. */
export function decideFailureReport(
  reported: readonly string[],
  { channel, message, attempts, queue, nowMs }: AttemptOutcome,
): { reported: string[]; report: AlertMessage | null } {
  // Two failing channels would otherwise report each other's reports.
  const isReportable = ({ kind }: AlertMessage): boolean => kind !== 'undelivered';
  const oldestFor = (recipient: string): StoredMessage | undefined =>
    queue.find(
      (each) =>
        isReportable(each.message) &&
        pendingRecipients({ ...each, repeatTo: [] }, channel).includes(recipient),
    );
  const hasRecovered = (recipient: string): boolean =>
    attempts.some((each) => each.recipient === recipient && !isFailure(each)) && !oldestFor(recipient);
  const ongoing = reported.filter((recipient) => !hasRecovered(recipient));

  const unreported = attempts.filter(({ recipient }) => !ongoing.includes(recipient));
  const discarded = unreported
    .filter(isFailure)
    .filter(({ state }) => state === 'failed' && isReportable(message));
  const stuck = unreported.flatMap((attempt) => {
    const oldest = oldestFor(attempt.recipient);
    if (oldest === undefined || nowMs - oldest.message.atMs < STUCK_MS) return [];
    if (isFailure(attempt)) return attempt.state === 'retry' ? [attempt] : [];
    return attempt.isAhead
      ? (oldest.failures?.filter(({ recipient }) => recipient === attempt.recipient) ?? [])
      : [];
  });
  const news = [...discarded, ...stuck];
  const reason = describeFailures(news, channel);
  if (reason === null) return { reported: ongoing, report: null };

  // A failure of the server is reported once, even if its recipients wait for different messages.
  const covered = news.some(({ isAboutAddress }) => isAboutAddress)
    ? news.map(({ recipient }) => recipient)
    : [
        ...news.map(({ recipient }) => recipient),
        ...queue.flatMap((each) => pendingRecipients(each, channel)),
      ];
  const report =
    discarded.length > 0
      ? buildDiscardedMessage(message, channel.name, reason, nowMs)
      : buildUndeliveredMessage(
          oldestFor(stuck[0]?.recipient ?? '')?.message ?? message,
          channel.name,
          reason,
          nowMs,
        );
  return { reported: [...new Set([...ongoing, ...covered])], report };
}
