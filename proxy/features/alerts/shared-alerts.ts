/**
 * Alerting for several proxies that share a database. One proxy evaluates and sends alerts, and the others
 * serve the stored state. A silence created on any proxy applies to all.
 */
import { type Alerts, type AlertsDeps, startAlerts } from './alerts.ts';

export type Others = {
  /** Calls the listener when another proxy may have written to the table. */
  listen(table: 'records', listener: () => unknown): void;
  /** Calls the listener when this proxy gains or loses responsibility for alerting. */
  whenTurned(listener: (isIt: boolean) => void): void;
};

export async function startSharedAlerts(deps: AlertsDeps, others: Others): Promise<Alerts> {
  let last: Awaited<ReturnType<typeof deps.store.records>> | undefined;
  const store: AlertsDeps['store'] = {
    // Fall back to the last successful read, so a proxy that takes over during a database outage does not
    // resend alerts.
    async records() {
      const found = await deps.store.records();
      if (found.ok) last = found;
      return last ?? found;
    },
    putRecords: (records, nowMs) => deps.store.putRecords(records, nowMs),
  };
  let looks = false;
  let hasStopped = false;
  let current = await startAlerts({ ...deps, store, looks });
  const turn = async (isIt: boolean): Promise<void> => {
    if (isIt === looks || hasStopped) return;
    looks = isIt;
    current.stop();
    current = await startAlerts({ ...deps, store, looks });
    if (hasStopped) current.stop();
  };
  let turning = Promise.resolve();
  others.whenTurned((isIt) => {
    turning = turning.then(() => turn(isIt));
  });
  others.listen('records', () => current.refresh());
  return {
    state: () => current.state(),
    silence: (draft, by) => current.silence(draft, by),
    unsilence: (silence) => current.unsilence(silence),
    test: (channel) => current.test(channel),
    refresh: () => current.refresh(),
    stop() {
      hasStopped = true;
      current.stop();
    },
  };
}
