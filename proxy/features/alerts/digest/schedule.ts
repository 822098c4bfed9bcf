/**
 * Sends each digest when it is due. It shares no queue and no status with alerts, so it can neither delay them nor
 * make a channel count as failing.
 */

import type { FastifyBaseLogger } from 'fastify';
import type { AlertChannel } from '#core/config/config.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { createRecordParser } from '#core/history/read/record-parser.ts';
import type { HistoryStore, StoredRecord, StoreResult } from '#core/history/store.ts';
import { DIGEST_KIND, StoredDigestTimes } from '#core/history/stored/alert-records.ts';
import { ok } from '#core/util/result.ts';
import type { OutgoingMessage } from '../formats/format.ts';
import { idOf } from '../model/ids.ts';
import { errorFor, recipientsOf } from '../recipients.ts';
import { deleted } from '../records.ts';
import type { send } from '../send.ts';
import { type DigestSources, buildDigestMessage } from './message.ts';
import {
  PERIOD_NAMES,
  type Period,
  type Timetable,
  nextDueMs,
  rangeOfDigest,
  reschedule,
} from './periods.ts';

const RETRY_MS = 10 * MINUTE_MS;

type ScheduleDeps = DigestSources & {
  channels: readonly AlertChannel[];
  store: Pick<HistoryStore, 'records' | 'putRecords'>;
  send: typeof send;
  isActive(): boolean;
  log: Pick<FastifyBaseLogger, 'error' | 'warn'>;
  now(): number;
};

type Subscription = { id: string; channel: AlertChannel; recipient: string; timetable: Timetable };

/** The record's time changes with each attempt, so it shows whether another proxy was faster. */
const recordOf = (body: StoredDigestTimes): StoredRecord => ({
  kind: DIGEST_KIND,
  id: body.id,
  atMs: body.dueMs,
  untilMs: null,
  body,
});

/** Call the result regularly, and never twice at once. */
export function createDigestCheck(deps: ScheduleDeps): () => Promise<void> {
  const { channels, store, timeZone, isActive, log } = deps;
  const now = (): number => Math.round(deps.now());
  const parse = createRecordParser(log);
  const idFor = ({ name }: AlertChannel, recipient: string, period: Period): string =>
    idOf(name, recipient, period, timeZone);
  // Each email recipient has its own times, so that a full mailbox neither delays nor repeats the digest of another.
  const subscriptions = channels.flatMap((channel) =>
    recipientsOf(channel).flatMap((recipient): Subscription[] => {
      const { digest: period, digestTime: time } = channel;
      if (period === null) return [];
      return [
        { id: idFor(channel, recipient, period), channel, recipient, timetable: { period, time, timeZone } },
      ];
    }),
  );
  /** Writes `times`, unless another proxy has changed `expected`. Returns whether it did. */
  const replace = async (expected: StoredDigestTimes, times: StoredDigestTimes): StoreResult<boolean> => {
    const written = await store.putRecords([recordOf(times)], now(), recordOf(expected));
    return written.ok || written.error.kind === 'conflict' ? ok(written.ok) : written;
  };
  /** Kept until the store accepts them, because a digest would otherwise be sent again. */
  let unsaved: StoredRecord[] = [];
  const save = async (...records: StoredRecord[]): StoreResult<void> => {
    unsaved.push(...records);
    const saved = unsaved.length === 0 ? ok(undefined) : await store.putRecords(unsaved, now());
    if (saved.ok) unsaved = [];
    return saved;
  };

  /** `built` has the messages of this check, which the recipients of a channel share. */
  const attempt = async (
    subscription: Subscription,
    times: StoredDigestTimes,
    built: Map<string, OutgoingMessage>,
  ): StoreResult<unknown> => {
    const { channel, recipient, timetable } = subscription;
    // Scheduling the retry first claims the digest, and covers a crash.
    const retry = { ...times, dueMs: now() + RETRY_MS };
    const claimed = await replace(times, retry);
    if (!claimed.ok || !claimed.value) return claimed;
    const key = idOf(channel.name, times.fromMs);
    const known = built.get(key);
    const nowMs = known?.atMs ?? now();
    const range = rangeOfDigest(timetable, nowMs, times.fromMs);
    const message = known === undefined ? await buildDigestMessage(deps, channel, range, nowMs) : ok(known);
    if (!message.ok) return message;
    built.set(key, message.value);
    const sent = await deps.send(channel, message.value, new AbortController().signal, {
      recipients: [recipient],
    });
    const error = errorFor(recipient, sent.ok ? null : sent.error);
    const dueMs = nextDueMs(timetable, nowMs);
    if (error === null)
      return save(recordOf({ id: times.id, time: times.time, fromMs: range.toMs, dueMs, sentAtMs: nowMs }));
    const details = { channel: channel.name, ...(recipient !== '' && { recipient }), reason: error.reason };
    const sequel =
      timetable.period === 'monthly'
        ? 'send it with "rollcall alerts test --digest"'
        : 'the next one will cover its period';
    if (error.permanent) log.error(details, `a digest was rejected: ${sequel}`);
    else log.warn(details, 'a digest was not delivered: retrying');
    const retryAtMs = Math.max(retry.dueMs, now() + (error.waitMs ?? 0));
    return replace(retry, { ...times, dueMs: error.permanent ? dueMs : retryAtMs });
  };

  const check = async (): StoreResult<void> => {
    const saved = await save();
    const rows = saved.ok ? await store.records({ kinds: [DIGEST_KIND] }) : saved;
    if (!rows.ok) return rows;
    const stored = parse(StoredDigestTimes, rows.value);
    const built = new Map<string, OutgoingMessage>();
    for (const subscription of subscriptions) {
      if (!isActive()) return ok(undefined);
      const { id, channel, recipient, timetable } = subscription;
      const ids = [id, ...PERIOD_NAMES.map((period) => idFor(channel, recipient, period))];
      const [times] = ids.flatMap((own) => stored.filter((each) => each.id === own));
      const next = reschedule(timetable, times, times?.id !== id, now());
      if (next !== null) unsaved.push(recordOf({ ...next, id }));
      else if (times !== undefined && times.dueMs <= now()) {
        const attempted = await attempt(subscription, times, built);
        if (!attempted.ok) return attempted;
      }
    }
    // Otherwise, turning the option on again would send an overdue digest at once.
    const canceled = stored.filter((times) => subscriptions.every(({ id }) => id !== times.id));
    return save(...canceled.map(recordOf).map(deleted));
  };

  return async () => {
    const checked = isActive() ? await check() : await save();
    if (!checked.ok && subscriptions.length > 0)
      log.warn({ reason: checked.error.message }, 'digests are delayed, because the history is unavailable');
  };
}
