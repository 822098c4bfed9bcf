/** Runs alerting processes against a scripted cluster, a shared store and receivers that a test controls. */

import { setTimeout as pause } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import type { AlertChannel } from '../core/config/config.ts';
import { DEFAULT_ALERTS } from '../core/config/options/alerts.ts';
import { openMemory } from '../core/history/testing/memory-store.ts';
import { valueOf } from '../core/history/testing/store-suite.ts';
import { err, ok } from '../core/util/result.ts';
import type { AlertMessage } from '../core/wire/alerts.ts';
import type { IncidentSummary } from '../core/wire/incident.ts';
import { type Alerting, type AlertingDeps, startAlerting } from '../features/alerts/alerting.ts';
import type { DeliveryError } from '../features/alerts/delivery/errors.ts';
import type { IncidentsQuery } from '../features/alerts/incident-queries.ts';
import { Scenario, channel } from './incident-scenario.ts';

export const STORE_DOWN = { kind: 'failed', message: 'disk I/O error' } as const;
export const REFUSED: DeliveryError = { reason: 'connection refused', waitMs: 1, permanent: false };

const STEP_S = 5;
const EVERYTHING: IncidentsQuery = {
  clusters: ['prod'],
  severities: [],
  fromMs: undefined,
  toMs: undefined,
  state: undefined,
  limit: 100,
  cursor: undefined,
};

export const listIncidents = async (alerting: Alerting, query: Partial<IncidentsQuery> = {}) =>
  valueOf(await alerting.incidents.list({ ...EVERYTHING, ...query })).items;

export type AlertingProcess = Alerting & { shown(): IncidentSummary | null };

export class AlertingHarness {
  readonly cluster = new Scenario();
  readonly store = openMemory();
  readonly received: (AlertMessage & { channel: string })[] = [];
  readonly resent: AlertMessage[][] = [];
  readonly logged: string[] = [];
  /** Decides the result of each delivery. Null accepts the message. */
  reject: (channel: string, message: AlertMessage) => DeliveryError | null = () => null;

  kinds = (name = 'webhook'): string[] =>
    this.received.flatMap((message) => (message.channel === name ? message.kind : []));

  async start(
    channels: AlertChannel[] = [channel('webhook')],
    { isActive = true, ...overrides }: Partial<AlertingDeps> & { isActive?: boolean } = {},
  ): Promise<AlertingProcess> {
    let shown: IncidentSummary | null = null;
    const watched = {
      key: 'prod',
      view: () => ({ snapshot: this.cluster.snapshot() }),
      members: { instances: { annotated: () => null } },
      showIncident: (incident: IncidentSummary | null) => void (shown = incident),
    };
    const log = (...args: unknown[]): void => void this.logged.push(JSON.stringify(args));
    const alerting = await startAlerting({
      settings: { ...DEFAULT_ALERTS, channels },
      clusters: { all: () => [watched] },
      store: this.store,
      publicUrl: null,
      timeZone: 'UTC',
      send: async ({ name }, message) => {
        const error = this.reject(name, message);
        if (error === null) this.received.push({ ...message, channel: name });
        return error === null ? ok(undefined) : err(error);
      },
      resend: async (_channel, messages) => ok(void this.resent.push([...messages])),
      log: { error: log, warn: log },
      now: () => this.cluster.nowMs,
      checkIntervalMs: 1,
      retryDelayMs: 1,
      ...overrides,
    });
    onTestFinished(alerting.stop);
    if (isActive) await alerting.setActive(true);
    return { ...alerting, shown: () => shown };
  }

  /** Advances the clock in steps. Timers run in order, so every process checks once during each pause. */
  async pass(seconds: number): Promise<void> {
    for (let passed = 0; passed < seconds; passed += STEP_S) {
      this.cluster.nowMs += STEP_S * 1000;
      await pause(2);
    }
    await pause(2);
  }
}
