/** Plays seeded incidents against one receiver on a virtual clock, with the real queue and its stored form. */

import { AsyncLocalStorage } from 'node:async_hooks';
import { vi } from 'vitest';
import type { AlertChannel } from '#core/config/config.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { StoredRecord } from '#core/history/store.ts';
import { StoredChannelStatus, StoredMessage } from '#core/history/stored/alert-records.ts';
import { err, ok } from '#core/util/result.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import { createChannelStatuses } from '../channel-status.ts';
import type { DeliveryError } from '../delivery/errors.ts';
import { type Dispatcher, createDispatcher } from '../dispatcher.ts';
import { pendingRecipients } from '../message-progress.ts';
import { DELETED, type RecordBuffer } from '../record-buffer.ts';
import { messageOf } from './delivery.ts';

export type Random = () => number;

/** `acts` is set if the receiver processes the message although the request fails. */
export type Reply = { error: DeliveryError | null; takesMs?: number; acts?: boolean };

/**
 * `message` has the ID under which it was queued, and `sentId` is the one that the receiver sees. `index` counts the
 * requests. All recipients of one request see the same `roll`.
 */
export type Request = {
  message: AlertMessage;
  sentId: string;
  recipient: string;
  atMs: number;
  index: number;
  roll: number;
};

export type Receiver = (request: Request) => Reply;

export type Plan = {
  channel: AlertChannel;
  receiver: Receiver;
  messages: readonly AlertMessage[];
  restartsMs: readonly number[];
  untilMs: number;
  random: Random;
};

export type Run = {
  requests: (Request & Reply)[];
  /** What the other channel was told. */
  reports: AlertMessage[];
  /** The IDs of the messages that the delivery log shows as failed for a recipient. */
  discarded: Set<string>;
  /** The times at which no undelivered message was left. A repeat has been delivered before. */
  emptiedMs: number[];
  left: StoredMessage[];
  /** Whether the channel stops the pings of `alerts.alive` at the end. */
  isBlocked: boolean;
};

export function randomOf(seed: number): Random {
  let state = Math.imul(seed, 2_654_435_761) >>> 0;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return (Math.imul(state ^ (state >>> 16), 2_246_822_507) >>> 0) / 2 ** 32;
  };
}

/** One to six incidents within three hours. A webhook can get two alerts for one incident. */
export function incidentsOf(random: Random, { type }: AlertChannel): AlertMessage[] {
  const messages: AlertMessage[] = [];
  for (let incident = Math.ceil(random() * 6); incident > 0; incident -= 1) {
    const startMs = random() * 3 * HOUR_MS;
    const ids = type === 'webhook' && random() < 0.4 ? [`${incident}a`, `${incident}b`] : [`${incident}`];
    for (const id of ids) {
      let atMs = startMs;
      const kinds = (['began', 'updated', 'ended'] as const).filter(
        (kind) => random() < { began: 1, updated: 0.3, ended: 0.85 }[kind],
      );
      for (const kind of kinds) {
        atMs = Math.round(atMs + 5000 + random() ** 3 * 20 * MINUTE_MS);
        messages.push(aboutAlert(id, kind, atMs, `${incident}`));
      }
    }
  }
  return messages.toSorted((a, b) => a.atMs - b.atMs);
}

export function aboutAlert(
  id: string,
  kind: AlertMessage['kind'],
  atMs: number,
  incidentId = id,
): AlertMessage {
  const { alert, incident, ...message } = messageOf(kind, { id: `${id}-${kind}`, atMs });
  return {
    ...message,
    alert: alert && { ...alert, id },
    ...(incident && { incident: { ...incident, id: incidentId } }),
  };
}

/** Ends a run that retries without a pause. */
const MAX_REQUESTS = 50_000;

/**
 * Only the play's own timers are virtual. Test files share a process, and a timer loop that an earlier one has left
 * behind would otherwise run through all the virtual hours.
 */
export async function play(plan: Plan): Promise<Run> {
  const realSetTimeout = setTimeout;
  const context = new AsyncLocalStorage<true>();
  vi.useFakeTimers({ now: 0, toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] });
  globalThis.setTimeout = new Proxy(setTimeout, {
    apply: (virtual, self, args) => Reflect.apply(context.getStore() ? virtual : realSetTimeout, self, args),
  });
  try {
    return await context.run(true, deliver, plan);
  } finally {
    vi.useRealTimers();
  }
}

async function deliver({ channel, receiver, messages, restartsMs, untilMs, random }: Plan): Promise<Run> {
  const run: Run = {
    requests: [],
    reports: [],
    discarded: new Set(),
    emptiedMs: [],
    left: [],
    isBlocked: false,
  };
  const rows = new Map<string, StoredRecord>();
  const bodiesOf = (kind: string): unknown[] =>
    [...rows.values()].flatMap((row) => (row.kind === kind ? JSON.parse(JSON.stringify(row.body)) : []));
  const queued = (): StoredMessage[] =>
    bodiesOf('message')
      .map((body) => StoredMessage.parse(body))
      .toSorted((a, b) => a.message.atMs - b.message.atMs);
  const isEmpty = (): boolean =>
    [...rows.values()].every(
      ({ kind, id, body }) =>
        kind !== 'message' ||
        !id.endsWith(` ${channel.name}`) ||
        pendingRecipients({ ...StoredMessage.parse(body), repeatTo: [] }, channel).length === 0,
    );
  const buffer: RecordBuffer = {
    put(records) {
      for (const row of records) {
        const key = `${row.kind} ${row.id}`;
        if (row.untilMs !== DELETED) rows.set(key, row);
        else if (rows.delete(key) && key.endsWith(` ${channel.name}`) && isEmpty())
          run.emptiedMs.push(Date.now());
      }
    },
    buffered: () => [],
    records: async () => ok({ items: [], unreadable: [] }),
    flush: async () => {},
    commit: async () => ok(undefined),
  };
  let index = 0;
  const start = (): Dispatcher => {
    const statuses = createChannelStatuses(buffer, Date.now);
    statuses.load(bodiesOf('channel-status').map((body) => StoredChannelStatus.parse(body)));
    const dispatcher = createDispatcher({
      channels: [channel, { ...channel, type: 'slack', name: 'other' }],
      buffer,
      statuses,
      deliveries: {
        record: ({ message, failures }) => {
          if (failures?.some(({ state }) => state === 'failed')) run.discarded.add(message.id);
        },
        remove: () => {},
        redirect: () => {},
      },
      resender: { load: () => {}, onDelivered: () => {}, rename: () => {}, resendDue: () => {} },
      save: async () => {},
      async send({ name }, message, signal, { recipients = [] } = {}) {
        if (name !== channel.name) return ok(void run.reports.push(message));
        if ((index += 1) > MAX_REQUESTS) dispatcher.setSending(false);
        const id = message.id.replace(/-repeat-\d+$/, '');
        const shared = {
          message: { ...message, id },
          sentId: message.id,
          atMs: Date.now(),
          index,
          roll: random(),
        };
        const replies = recipients.map((recipient) => {
          const request = { ...shared, recipient };
          return { ...request, ...receiver(request) };
        });
        run.requests.push(...replies);
        await new Promise((done) =>
          setTimeout(done, Math.max(...replies.map(({ takesMs = 100 }) => takesMs))),
        );
        // The process was killed, and never learns the result.
        if (signal.aborted) await new Promise(() => {});
        const byRecipient = new Map(
          replies.flatMap(({ recipient, error }) => (error ? [[recipient, error]] : [])),
        );
        const [error] = byRecipient.values();
        return error === undefined ? ok(undefined) : err({ ...error, byRecipient });
      },
      validityOf: () => 'valid',
      log: { error: () => {}, warn: () => {} },
      now: Date.now,
      retryDelayMs: 1000,
    });
    dispatcher.load(queued());
    dispatcher.setSending(true);
    return dispatcher;
  };
  let dispatcher = start();
  for (const message of messages)
    setTimeout(() => dispatcher.notify({ channel: channel.name, message }), message.atMs);
  for (const atMs of restartsMs)
    setTimeout(() => {
      dispatcher.setSending(false);
      dispatcher = start();
    }, atMs);
  await vi.advanceTimersByTimeAsync(untilMs);
  dispatcher.setSending(false);
  return { ...run, left: queued(), isBlocked: dispatcher.isBlocked(channel) };
}
