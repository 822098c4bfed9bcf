/** Rows of `records` that hold the current state of alerting. */

import * as z from 'zod/mini';
import { Alert, AlertMessage, Silence, WEEKDAYS } from '#core/wire/alerts.ts';
import { Acknowledgment } from '#core/wire/incident.ts';
import { StoredIncidentSummary } from './incident-records.ts';
import { IncidentState } from './incident-state.ts';
import { TIME_OF_DAY, isTimeZone } from './wall-clock.ts';

const text = z.string();

/** Kind `alert`. An open one has the keys of its `problems`, from which a lost state is rebuilt. */
export const StoredAlert = z.extend(Alert, { problems: z.exactOptional(z.array(text)) });
export type StoredAlert = z.infer<typeof StoredAlert>;

export const STATE_KIND = 'incident-state';

/** One row per cluster. */
export const StoredClusterState = z.object({
  cluster: text,
  /** Increases with each change. If two proxies have diverged, the higher revision applies. */
  revision: z.number(),
  /** A random ID of the process that wrote the revision. */
  writer: text,
  state: IncidentState,
  /**
   * Incidents that were opened while `state` was unreadable and turned out to repeat it. They are evaluated
   * only to end the listed alerts at the receivers.
   */
  duplicates: z._default(z.array(z.object({ state: IncidentState, alertIds: z.array(text) })), []),
});
export type StoredClusterState = z.infer<typeof StoredClusterState>;

/** Kind `silence`. */
export const StoredSilence = z.omit(Silence, { repeat: true });

/** Unlike a one-time silence, it never expires. */
export const RECURRING_SILENCE_KIND = 'recurring-silence';

/** `fromMs` and `toMs` are the first window. */
export const StoredRecurringSilence = z.extend(StoredSilence, {
  repeat: z.object({
    weekdays: z.array(z.enum(WEEKDAYS)).check(z.minLength(1)),
    time: text.check(z.regex(TIME_OF_DAY)),
    durationMinutes: z.int32().check(z.positive()),
    timeZone: text.check(z.refine(isTimeZone)),
  }),
});

/** Kind `acknowledgment`. The evaluating proxy deletes the row when it has applied it to the incident. */
export const StoredAcknowledgment = z.object({ id: text, incident: text, ...Acknowledgment.shape });
export type StoredAcknowledgment = z.infer<typeof StoredAcknowledgment>;

/** `recipient` is an email address, or empty for another type of channel. */
const failedAttempt = {
  recipient: text,
  state: z.enum(['retry', 'failed']),
  reason: text,
  isAboutAddress: z.exactOptional(z.literal(true)),
};

/**
 * Kind `message`, which waits for delivery, and kind `firing`, the last message that Alertmanager received
 * about an open incident.
 */
export const StoredMessage = z.object({
  channel: text,
  /** The incident that lists the delivery, which the message itself does not always name. */
  incident: z.exactOptional(text),
  /** The keys of the problems that the message is sent for. */
  problems: z.exactOptional(z.array(text)),
  /** The recipients that have the message, and the last error of the others. */
  deliveredTo: z.exactOptional(z.array(z.object({ recipient: text, atMs: z.number() }))),
  failures: z.exactOptional(z.array(z.object(failedAttempt))),
  /** The recipients that got it before an earlier message, and get it again after that one. */
  repeatTo: z.exactOptional(z.array(text)),
  /** Those of `repeatTo` for whom the repeat is due now. */
  repeatDueTo: z.exactOptional(z.array(text)),
  message: z.extend(AlertMessage, {
    incident: z.exactOptional(StoredIncidentSummary),
    /** Not validated, because it is only passed on to the webhook. */
    account: z.exactOptional(z.any()),
  }),
});
export type StoredMessage = z.infer<typeof StoredMessage>;

/** Kind `channel-status`. */
export const StoredChannelStatus = z.object({
  name: text,
  /** Recognizes the channel after it was renamed. */
  fingerprint: z.exactOptional(text),
  /** The recipients whose last attempt is being retried, or whose address was rejected. */
  failures: z.exactOptional(z.array(z.object(failedAttempt))),
  /** The failures that have been reported to the other channels in this period. */
  reported: z.exactOptional(z.array(z.object({ recipient: text, reason: text, messageId: text }))),
  lastDeliveredAtMs: z.exactOptional(z.number()),
  lastError: z.exactOptional(z.object({ atMs: z.number(), message: text })),
});
export type StoredChannelStatus = z.infer<typeof StoredChannelStatus>;

export const DIGEST_KIND = 'digest-times';

/** One row per recipient of a digest. The next one covers the time since `fromMs`, and is attempted at `dueMs`. */
export const StoredDigestTimes = z.object({
  id: text,
  fromMs: z.number(),
  dueMs: z.number(),
  /** The time of day that `dueMs` was computed for. */
  time: z._default(text, '08:00'),
  sentAtMs: z.exactOptional(z.number()),
  /** The times from before the clock went back. They apply again if it returns before the next digest. */
  suspended: z.exactOptional(z.object({ fromMs: z.number(), dueMs: z.number() })),
});
export type StoredDigestTimes = z.infer<typeof StoredDigestTimes>;
