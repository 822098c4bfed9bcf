/**
 * Alerting for several Rollcall processes that share a database. One process evaluates and sends alerts, and
 * the others serve the stored state. A silence created on any process applies to all.
 */
import { type Alerts, type AlertsDeps, startAlerts } from './alerts.ts';

export type AlertPeers = {
  /** Calls the listener when another Rollcall process may have written to the table. */
  listen(table: 'records', listener: () => unknown): void;
  /** Calls the listener when this process gains or loses responsibility for alerting. */
  onRoleChange(listener: (isActive: boolean) => void): void;
};

export async function startSharedAlerts(deps: AlertsDeps, peers: AlertPeers): Promise<Alerts> {
  let last: Awaited<ReturnType<typeof deps.store.records>> | undefined;
  const store: AlertsDeps['store'] = {
    // Fall back to the last successful read, so a process that takes over during a database outage does not
    // resend alerts.
    async records() {
      const loaded = await deps.store.records();
      if (loaded.ok) last = loaded;
      return last ?? loaded;
    },
    putRecords: (records, nowMs) => deps.store.putRecords(records, nowMs),
  };
  let looks = false;
  let hasStopped = false;
  let current = await startAlerts({ ...deps, store, looks });
  const setActive = async (isActive: boolean): Promise<void> => {
    if (isActive === looks || hasStopped) return;
    looks = isActive;
    current.stop();
    current = await startAlerts({ ...deps, store, looks });
    if (hasStopped) current.stop();
  };
  let transition = Promise.resolve();
  peers.onRoleChange((isActive) => {
    transition = transition.then(() => setActive(isActive));
  });
  peers.listen('records', () => current.refresh());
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
