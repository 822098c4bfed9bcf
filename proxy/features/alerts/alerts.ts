/**
 * Notifies the configured channels when a problem starts and when it resolves. Alerts and pending messages
 * are stored before delivery, so they survive a crash.
 */
import { randomUUID } from 'node:crypto';
import type { FastifyBaseLogger } from 'fastify';
import * as z from 'zod/mini';
import type { AlertSettings, AlertChannel } from '../../config/config.ts';
import { DAY_MS, MINUTE_MS } from '../../domain/time.ts';
import type { HistoryStore, StoredRecord } from '../../history/store.ts';
import {
  Alert,
  AlertMessage,
  type AlertsResponse,
  type AlertTestResponse,
  Silence,
  type SilenceDraft,
} from '../../wire/alerts.ts';
import { matchesChannel } from './channels.ts';
import { buildAlertMessage, buildUndeliveredMessage, testChannels } from './messages.ts';
import { createOutbox } from './outbox.ts';
import { type TrackedAlert, type Outages, createOutages } from './outages.ts';
import { problemsOf, quorumAtRisk } from './problems.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import { type Send, pingUrl } from './send.ts';

export type Alerts = {
  state(): AlertsResponse;
  silence(draft: SilenceDraft, by: string | null): Silence;
  unsilence(silence: Silence): void;
  /** Sends a test message to one channel, or to all if `channel` is null, and returns the results. */
  test(channel: string | null): Promise<AlertTestResponse>;
  /** Reloads the alert records, which other Rollcall processes may have changed. */
  refresh(): Promise<void>;
  stop(): void;
};

type WatchedCluster = { key: string; view(): { snapshot: ClusterSnapshot } };

export type AlertsDeps = {
  settings: AlertSettings;
  clusters: { all(): readonly WatchedCluster[] };
  store: Pick<HistoryStore, 'records' | 'putRecords'>;
  /** The base URL for links in messages. If null, messages have no link. */
  publicUrl: string | null;
  send: Send;
  log: Pick<FastifyBaseLogger, 'error' | 'warn'>;
  now(): number;
  /**
   * Whether this process evaluates and sends alerts. If false, another Rollcall process does, and this one
   * only serves the stored state.
   */
  looks?: boolean;
  checkIntervalMs?: number;
  /** The delay before the first retry of a failed delivery. */
  retryDelayMs?: number;
};

/** Resolved alerts are deleted once they exceed this age or `MAX_RESOLVED` in number. */
const RETENTION_MS = 30 * DAY_MS;
const MAX_RESOLVED = 200;

const PendingMessage = z.object({ channel: z.string(), message: AlertMessage });
const StoredAlertSchema = z.object({ ...Alert.shape, keys: z.array(z.string()) });

export async function startAlerts(deps: AlertsDeps): Promise<Alerts> {
  const { settings, clusters, store, publicUrl, send, log, now, looks = true } = deps;
  const { checkIntervalMs = 1000, retryDelayMs = 1000 } = deps;
  const { channels, afterMs, aliveUrl } = settings;
  const loaded = await store.records();
  if (!loaded.ok)
    log.error(
      { reason: loaded.error.message },
      'failed to load stored alerts: ongoing alerts will be sent again',
    );
  let storedRecords = loaded.ok ? loaded.value : [];
  const read = <T>(wanted: string, schema: z.ZodMiniType<T>): T[] =>
    storedRecords.flatMap(({ kind, body }) => (kind === wanted ? (schema.safeParse(body).data ?? []) : []));

  let alerts: TrackedAlert[] = read('alert', StoredAlertSchema);
  let silences = read('silence', Silence);
  const outages = new Map<string, Outages>();
  let lastAliveMs = 0;

  const saveRecords = async (records: readonly StoredRecord[]): Promise<void> => {
    const saved = await store.putRecords(records, now());
    if (!saved.ok)
      log.error({ reason: saved.error.message }, 'failed to store alerts: they may be lost in a crash');
  };
  const waiting = (channel: string, message: AlertMessage, untilMs: number | null): StoredRecord => ({
    kind: 'message',
    id: `${message.id} ${channel}`,
    atMs: message.atMs,
    untilMs,
    body: { channel, message },
  });
  /** Stores the messages, then queues them for delivery. */
  const notify = async (
    messages: readonly AlertMessage[],
    to: readonly AlertChannel[],
    others: StoredRecord[] = [],
  ): Promise<void> => {
    const each = messages.flatMap((message) =>
      to.filter((channel) => matchesChannel(channel, message)).map(({ name }) => ({ name, message })),
    );
    await saveRecords([...others, ...each.map(({ name, message }) => waiting(name, message, null))]);
    for (const { name, message } of each) outbox.add(name, message);
  };
  const outbox = createOutbox({
    channels,
    send,
    now,
    retryDelayMs,
    onDone: (channel, message) => void saveRecords([waiting(channel, message, now())]),
    onStuck(channel, oldest, reason) {
      log.error({ channel, reason }, 'alerts cannot be delivered to a channel');
      const others = channels.filter(({ name }) => name !== channel);
      void notify([buildUndeliveredMessage(oldest, channel, reason, now())], others);
    },
  });

  /** Applies the changed alerts in memory and returns the records to store. */
  const applyChanges = (changed: readonly TrackedAlert[]): StoredRecord[] => {
    const others = alerts.filter(({ id }) => changed.every((each) => each.id !== id));
    const resolved = others.filter(({ endedAtMs }) => endedAtMs !== null).slice(-MAX_RESOLVED);
    alerts = [...resolved, ...others.filter(({ endedAtMs }) => endedAtMs === null), ...changed];
    return changed.map((body) => ({
      kind: 'alert',
      id: body.id,
      atMs: body.beganAtMs,
      untilMs: body.endedAtMs === null ? null : body.endedAtMs + RETENTION_MS,
      body,
    }));
  };
  /**
   * Closes the open alerts of clusters that were removed from the configuration, since they can never
   * resolve.
   */
  const closeRemovedClusters = (keys: readonly string[]): void => {
    const orphaned = alerts.filter(({ cluster, endedAtMs }) => endedAtMs === null && !keys.includes(cluster));
    if (orphaned.length > 0)
      void saveRecords(applyChanges(orphaned.map((alert) => ({ ...alert, endedAtMs: now() }))));
    for (const { cluster } of orphaned) outages.delete(cluster);
  };
  const checkCluster = ({ key, view }: WatchedCluster): void => {
    const atMs = now();
    const { snapshot } = view();
    const open = alerts.filter(({ cluster, endedAtMs }) => cluster === key && endedAtMs === null);
    const outage = outages.get(key) ?? createOutages(key, afterMs, open, atMs);
    outages.set(key, outage);
    const activeSilences = silences.filter(
      ({ cluster, fromMs, toMs }) => fromMs <= atMs && atMs < toMs && (cluster === null || cluster === key),
    );
    const isSilenced = (of: string | null): boolean =>
      activeSilences.some(({ member }) => member === null || member === of);
    const changed = outage.step(problemsOf(snapshot, atMs), isSilenced, atMs);
    if (changed.length === 0) return;
    const context = { name: snapshot.cluster.name, risk: quorumAtRisk(snapshot, atMs), publicUrl };
    void notify(
      changed.map((alert) => buildAlertMessage(alert, context, atMs)),
      channels,
      applyChanges(changed),
    );
  };
  /** Pings the dead man's switch (`alerts.alive`), so an external monitor notices when alerting stops. */
  const pingAlive = (): void => {
    const isHealthy = channels.every(({ name }) => outbox.stateOf(name).problem === null);
    // Use the absolute difference, so a clock that was set backwards does not delay the ping.
    if (aliveUrl === null || !isHealthy || Math.abs(now() - lastAliveMs) < MINUTE_MS) return;
    lastAliveMs = now();
    pingUrl(aliveUrl).catch(() => log.warn('the alerts.alive URL is unreachable'));
  };

  const checkAll = (): void => {
    const all = clusters.all();
    closeRemovedClusters(all.map(({ key }) => key));
    for (const cluster of all) checkCluster(cluster);
    pingAlive();
  };
  if (looks) for (const { channel, message } of read('message', PendingMessage)) outbox.add(channel, message);
  const checkTimer = looks ? setInterval(checkAll, checkIntervalMs) : undefined;

  const saveSilence = (silence: Silence): void =>
    void saveRecords([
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
      saveSilence(silence);
      return silence;
    },
    unsilence(silence) {
      silences = silences.filter(({ id }) => id !== silence.id);
      saveSilence({ ...silence, toMs: now() });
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
      storedRecords = latest.value;
      silences = read('silence', Silence);
      if (!looks) alerts = read('alert', StoredAlertSchema);
    },
    stop() {
      clearInterval(checkTimer);
      outbox.stop();
    },
  };
}
