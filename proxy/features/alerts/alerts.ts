/**
 * Notifies the configured channels when a problem starts and when it resolves. Alerts and pending messages
 * are stored before delivery, so they survive a crash.
 */
import { randomUUID } from 'node:crypto';
import type { FastifyBaseLogger } from 'fastify';
import * as z from 'zod/mini';
import type { AlertSettings, Channel } from '../../config/config.ts';
import { DAY_MS, MINUTE_MS } from '../../domain/time.ts';
import type { HistoryStore, KeptRecord } from '../../history/store.ts';
import {
  Alert,
  AlertMessage,
  type AlertsAnswer,
  type AlertsTested,
  Silence,
  type SilenceDraft,
} from '../../wire/alerts.ts';
import { isFor } from './channels.ts';
import { messageOf, stuckMessage, testChannels } from './messages.ts';
import { createOutbox } from './outbox.ts';
import { type KeptAlert, type Outages, createOutages } from './outages.ts';
import { problemsOf, quorumAtRisk } from './problems.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import { type Send, call } from './send.ts';

export type Alerts = {
  state(): AlertsAnswer;
  silence(draft: SilenceDraft, by: string | null): Silence;
  unsilence(silence: Silence): void;
  /** Sends a test message to one channel, or to all if `channel` is null, and returns the results. */
  test(channel: string | null): Promise<AlertsTested>;
  /** Reloads the records that other proxies may have written. */
  refresh(): Promise<void>;
  stop(): void;
};

type Seen = { key: string; view(): { snapshot: ClusterSnapshot } };

export type AlertsDeps = {
  settings: AlertSettings;
  clusters: { all(): readonly Seen[] };
  store: Pick<HistoryStore, 'records' | 'putRecords'>;
  /** The base URL for links in messages. If null, messages have no link. */
  publicUrl: string | null;
  send: Send;
  log: Pick<FastifyBaseLogger, 'error' | 'warn'>;
  now(): number;
  /** False if another proxy evaluates and sends alerts, and this one only serves the stored state. */
  looks?: boolean;
  /** The interval between checks of the clusters. */
  everyMs?: number;
  /** The delay before the first retry of a failed delivery. */
  pauseMs?: number;
};

/** Resolved alerts are retained up to this age and count. */
const KEPT_MS = 30 * DAY_MS;
const MOST_OVER = 200;

const Waiting = z.object({ channel: z.string(), message: AlertMessage });
const Kept = z.object({ ...Alert.shape, keys: z.array(z.string()) });

export async function startAlerts(deps: AlertsDeps): Promise<Alerts> {
  const { settings, clusters, store, publicUrl, send, log, now, looks = true } = deps;
  const { everyMs = 1000, pauseMs = 1000 } = deps;
  const { channels, afterMs, aliveUrl } = settings;
  const found = await store.records();
  if (!found.ok)
    log.error(
      { reason: found.error.message },
      'failed to load stored alerts: ongoing alerts will be sent again',
    );
  let before = found.ok ? found.value : [];
  const read = <T>(wanted: string, schema: z.ZodMiniType<T>): T[] =>
    before.flatMap(({ kind, body }) => (kind === wanted ? (schema.safeParse(body).data ?? []) : []));

  let alerts: KeptAlert[] = read('alert', Kept);
  let silences = read('silence', Silence);
  const outages = new Map<string, Outages>();
  let lastAliveMs = 0;

  const keep = async (records: readonly KeptRecord[]): Promise<void> => {
    const kept = await store.putRecords(records, now());
    if (!kept.ok)
      log.error({ reason: kept.error.message }, 'failed to store alerts: they may be lost in a crash');
  };
  const waiting = (channel: string, message: AlertMessage, untilMs: number | null): KeptRecord => ({
    kind: 'message',
    id: `${message.id} ${channel}`,
    atMs: message.atMs,
    untilMs,
    body: { channel, message },
  });
  /** Stores the messages, then queues them for delivery. */
  const tell = async (
    messages: readonly AlertMessage[],
    to: readonly Channel[],
    others: KeptRecord[] = [],
  ): Promise<void> => {
    const each = messages.flatMap((message) =>
      to.filter((channel) => isFor(channel, message)).map(({ name }) => ({ name, message })),
    );
    await keep([...others, ...each.map(({ name, message }) => waiting(name, message, null))]);
    for (const { name, message } of each) outbox.add(name, message);
  };
  const outbox = createOutbox({
    channels,
    send,
    now,
    pauseMs,
    onDone: (channel, message) => void keep([waiting(channel, message, now())]),
    onStuck(channel, oldest, reason) {
      log.error({ channel, reason }, 'alerts cannot be delivered to a channel');
      const others = channels.filter(({ name }) => name !== channel);
      void tell([stuckMessage(oldest, channel, reason, now())], others);
    },
  });

  /** Applies the changed alerts in memory and returns the records to store. */
  const remember = (changed: readonly KeptAlert[]): KeptRecord[] => {
    const others = alerts.filter(({ id }) => changed.every((each) => each.id !== id));
    const over = others.filter(({ endedAtMs }) => endedAtMs !== null).slice(-MOST_OVER);
    alerts = [...over, ...others.filter(({ endedAtMs }) => endedAtMs === null), ...changed];
    return changed.map((body) => ({
      kind: 'alert',
      id: body.id,
      atMs: body.beganAtMs,
      untilMs: body.endedAtMs === null ? null : body.endedAtMs + KEPT_MS,
      body,
    }));
  };
  /**
   * Closes the open alerts of clusters that were removed from the configuration, since they can never
   * resolve.
   */
  const forgetGone = (keys: readonly string[]): void => {
    const gone = alerts.filter(({ cluster, endedAtMs }) => endedAtMs === null && !keys.includes(cluster));
    if (gone.length > 0) void keep(remember(gone.map((alert) => ({ ...alert, endedAtMs: now() }))));
    for (const { cluster } of gone) outages.delete(cluster);
  };
  const lookAt = ({ key, view }: Seen): void => {
    const atMs = now();
    const { snapshot } = view();
    const open = alerts.filter(({ cluster, endedAtMs }) => cluster === key && endedAtMs === null);
    const outage = outages.get(key) ?? createOutages(key, afterMs, open, atMs);
    outages.set(key, outage);
    const holding = silences.filter(
      ({ cluster, fromMs, toMs }) => fromMs <= atMs && atMs < toMs && (cluster === null || cluster === key),
    );
    const isSilenced = (of: string | null): boolean =>
      holding.some(({ member }) => member === null || member === of);
    const changed = outage.step(problemsOf(snapshot, atMs), isSilenced, atMs);
    if (changed.length === 0) return;
    const around = { name: snapshot.cluster.name, risk: quorumAtRisk(snapshot, atMs), publicUrl };
    void tell(
      changed.map((alert) => messageOf(alert, around, atMs)),
      channels,
      remember(changed),
    );
  };
  /** Pings the dead man's switch (`alerts.alive`), so an external monitor notices when alerting stops. */
  const callAlive = (): void => {
    const isWell = channels.every(({ name }) => outbox.stateOf(name).problem === null);
    // Use the absolute difference, so a clock that was set backwards does not delay the ping.
    if (aliveUrl === null || !isWell || Math.abs(now() - lastAliveMs) < MINUTE_MS) return;
    lastAliveMs = now();
    call(aliveUrl).catch(() => log.warn('the alerts.alive URL is unreachable'));
  };

  const look = (): void => {
    const all = clusters.all();
    forgetGone(all.map(({ key }) => key));
    for (const cluster of all) lookAt(cluster);
    callAlive();
  };
  if (looks) for (const { channel, message } of read('message', Waiting)) outbox.add(channel, message);
  const looking = looks ? setInterval(look, everyMs) : undefined;

  const keepSilence = (silence: Silence): void =>
    void keep([
      { kind: 'silence', id: silence.id, atMs: silence.fromMs, untilMs: silence.toMs, body: silence },
    ]);
  return {
    state: () => ({
      channels: channels.map(({ name, type }) => ({ name, type, ...outbox.stateOf(name) })),
      alerts: alerts.toSorted((a, b) => b.beganAtMs - a.beganAtMs),
      silences: silences.filter(({ toMs }) => toMs > now()),
    }),
    silence(draft, by) {
      const silence = { ...draft, id: randomUUID(), by };
      silences.push(silence);
      keepSilence(silence);
      return silence;
    },
    unsilence(silence) {
      silences = silences.filter(({ id }) => id !== silence.id);
      keepSilence({ ...silence, toMs: now() });
    },
    test: (name) =>
      testChannels(
        channels.filter((each) => name === null || each.name === name),
        send,
        now(),
      ),
    async refresh() {
      const latest = await store.records();
      if (!latest.ok) return;
      before = latest.value;
      silences = read('silence', Silence);
      if (!looks) alerts = read('alert', Kept);
    },
    stop() {
      clearInterval(looking);
      outbox.stop();
    },
  };
}
