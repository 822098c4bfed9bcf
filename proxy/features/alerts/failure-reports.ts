/**
 * Decides when the other channels hear of a failing one: once per failing period. For each recipient, a period ends when
 * it accepts a new message. The messages that this leaves behind are not reported again. Within a period, another
 * message that fails for another reason is news too.
 */

import type { AlertChannel } from '#core/config/config.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { StoredChannelStatus, StoredMessage } from '#core/history/stored/alert-records.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import { pendingRecipients } from './message-progress.ts';
import { buildDiscardedMessage, buildUndeliveredMessage } from './messages.ts';
import { type Attempt, type FailedAttempt, describeFailures, isFailure } from './recipients.ts';

const STUCK_MS = HOUR_MS;

/** Stored as the reason of a message that is left from a reported period, so that it matches no later failure. */
const LEFT_BEHIND = '';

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

const isStuck = ({ message }: StoredMessage, nowMs: number): boolean => nowMs - message.atMs >= STUCK_MS;

const isOngoing = ({ reason }: ReportedFailure): boolean => reason !== LEFT_BEHIND;

/** The messages that the recipient lacks, except for those that an earlier period has left behind. */
function backlogOf(
  recipient: string,
  known: readonly ReportedFailure[],
  { channel, queue }: AttemptOutcome,
): Record<'overtaken' | 'line', StoredMessage[]> {
  const leftBehind = new Set(known.flatMap((each) => (isOngoing(each) ? [] : each.messageId)));
  const counts = (each: StoredMessage): boolean =>
    !leftBehind.has(each.message.id) && lacks(recipient, each, channel);
  const start = queue.findLastIndex(({ repeatTo }) => repeatTo?.includes(recipient)) + 1;
  return { overtaken: queue.slice(0, start).filter(counts), line: queue.slice(start).filter(counts) };
}

/** Returns what to remember of one recipient's reports after its attempt. */
function settlePeriod(
  attempt: Attempt,
  known: readonly ReportedFailure[],
  outcome: AttemptOutcome,
): ReportedFailure[] {
  const { recipient } = attempt;
  const ongoing = known.filter(isOngoing);
  const queuedIds = new Set(outcome.queue.map(({ message }) => message.id));
  const left = known.filter((each) => !isOngoing(each) && queuedIds.has(each.messageId));
  if (ongoing.length === 0) return left;
  const { overtaken, line } = backlogOf(recipient, known, outcome);
  const hasCaughtUp = !isFailure(attempt) && line.length === 0;
  const overtakenIds = new Set(overtaken.map(({ message }) => message.id));
  // A message that was just given up is no longer in the queue.
  const hasAcceptedLater = outcome.queue.some(
    ({ message, repeatTo }) => repeatTo?.includes(recipient) && message.atMs > outcome.message.atMs,
  );
  if (attempt.state === 'failed' && hasAcceptedLater) overtakenIds.add(outcome.message.id);
  // The new message can have been accepted before the report. An outage's old backlog does not count as new.
  const isOvertaken =
    ongoing.every(({ messageId }) => overtakenIds.has(messageId)) &&
    !line.some((each) => isStuck(each, outcome.nowMs));
  if (!hasCaughtUp && !isOvertaken) return [...left, ...ongoing];
  return [
    ...left,
    ...overtaken.map(({ message }) => ({ recipient, reason: LEFT_BEHIND, messageId: message.id })),
  ];
}

/** Returns the message that the attempt has discarded, or the oldest one if that is stuck. */
function findFailure(
  attempt: Attempt,
  known: readonly ReportedFailure[],
  outcome: AttemptOutcome,
): Finding | null {
  const { message, earlier, nowMs } = outcome;
  const isReported = known.some(isOngoing);
  const { recipient } = attempt;
  const wasFailing = isReported && earlier.some((each) => each.recipient === recipient);
  if (attempt.state === 'failed')
    return isReportable(message) && !wasFailing ? { failure: attempt, message } : null;
  const { overtaken, line } = backlogOf(recipient, known, outcome);
  // The first report covers all messages that have been overtaken.
  const [oldest] = isReported ? line : [...overtaken, ...line];
  if (oldest === undefined || !isStuck(oldest, nowMs)) return null;
  const isRepeated = earlier.some(
    (each) => each.recipient === recipient && isFailure(attempt) && each.reason === attempt.reason,
  );
  // A receiver that restarts has other errors for a moment.
  const hasLasted = isRepeated && nowMs - outcome.lastFailedAtMs >= MINUTE_MS;
  if (isReported && (oldest.message.id !== message.id || !hasLasted)) return null;
  // The attempt can be that of a message which was left behind, and fails for a reason of its own.
  const own = oldest.failures?.find((each) => each.recipient === recipient);
  const failure = isFailure(attempt)
    ? (own ?? attempt)
    : attempt.isAhead && overtaken.includes(oldest) && own;
  return failure ? { failure, message: oldest.message } : null;
}

export function decideFailureReport(
  reported: readonly ReportedFailure[],
  outcome: AttemptOutcome,
): { reported: ReportedFailure[]; report: AlertMessage | null } {
  const { channel, attempts, queue, nowMs } = outcome;
  const settle = (all: readonly ReportedFailure[]): ReportedFailure[] =>
    [...Map.groupBy(all, ({ recipient }) => recipient)].flatMap(([recipient, known]) => {
      const attempt = attempts.find((each) => each.recipient === recipient);
      return attempt === undefined ? known : settlePeriod(attempt, known, outcome);
    });
  const news = attempts.flatMap((attempt) => {
    const known = reported.filter(({ recipient }) => recipient === attempt.recipient);
    const found = findFailure(attempt, known, outcome);
    const isKnown = known.some(
      ({ reason, messageId }) => reason === found?.failure.reason || messageId === found?.message.id,
    );
    return found === null || isKnown ? [] : found;
  });
  const [first] = news;
  if (first === undefined) return { reported: settle(reported), report: null };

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
  return {
    reported: settle([...reported, ...added]),
    report: build(first.message, channel.name, reason, nowMs),
  };
}
