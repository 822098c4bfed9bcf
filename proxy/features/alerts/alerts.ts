/** Tells whom the settings name what is wrong with the clusters, and when it is over. What has to outlast a crash is in the store first. */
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
  /** Ends it now. */
  unsilence(silence: Silence): void;
  /** Tells all receivers, or one, that this is a test, and gives what became of that. */
  test(channel: string | null): Promise<AlertsTested>;
  /** Others may have kept something. */
  refresh(): Promise<void>;
  stop(): void;
};

type Seen = { key: string; view(): { snapshot: ClusterSnapshot } };

export type AlertsDeps = {
  settings: AlertSettings;
  clusters: { all(): readonly Seen[] };
  store: Pick<HistoryStore, 'records' | 'putRecords'>;
  /** Where browsers find us; null: messages have no link. */
  publicUrl: string | null;
  send: Send;
  log: Pick<FastifyBaseLogger, 'error' | 'warn'>;
  now(): number;
  /** False: another Rollcall looks and tells, and this one shows what that has kept. */
  looks?: boolean;
  /** How often it is looked, and the first pause after what was not taken, ms. */
  everyMs?: number;
  pauseMs?: number;
};

/** For so long, and so many, are there to be read after they are over. */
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
      'alerts of before could not be read: what goes on is told anew',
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
      log.error(
        { reason: kept.error.message },
        'alerts could not be kept: after a crash they may be missing',
      );
  };
  const waiting = (channel: string, message: AlertMessage, untilMs: number | null): KeptRecord => ({
    kind: 'message',
    id: `${message.id} ${channel}`,
    atMs: message.atMs,
    untilMs,
    body: { channel, message },
  });
  /** Whatever is sent was kept before. */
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
      log.error({ channel, reason }, 'alerts do not reach a receiver');
      const others = channels.filter(({ name }) => name !== channel);
      void tell([stuckMessage(oldest, channel, reason, now())], others);
    },
  });

  /** Takes up what became of alerts, and gives how that is kept. */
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
  /** Of a cluster that the settings no longer name nothing will be known any more. */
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
  /** Where this stops, for whatever reason, somebody else notices. */
  const callAlive = (): void => {
    const isWell = channels.every(({ name }) => outbox.stateOf(name).problem === null);
    // After the clock was set back it is not waited for the time that was wrong.
    if (aliveUrl === null || !isWell || Math.abs(now() - lastAliveMs) < MINUTE_MS) return;
    lastAliveMs = now();
    call(aliveUrl).catch(() => log.warn('the address of alerts.alive can not be reached'));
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
