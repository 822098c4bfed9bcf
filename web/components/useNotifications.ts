/** Shows alerts as browser notifications while a Rollcall tab is open. */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useSyncExternalStore } from 'react';
import { formatDuration } from '~domain/duration.ts';
import type { Alert } from '~wire/alerts.ts';
import { alertsQuery } from '../api/alerts.ts';
import { ProxyFailure } from '../api/client.ts';
import { clustersQuery } from '../api/queries.ts';
import { LEVEL_STYLES } from '../lib/levels.ts';
import { pagePaths } from '../url/paths.ts';
import { useDisplay } from '../url/display.tsx';
import { withBasePath } from '../url/base-path.ts';

const STORAGE_KEY = 'rollcall notifications';
const CHANGED = 'rollcall-notifications';
const POLL_INTERVAL_MS = 10_000;
/** How long requests must fail before the user is notified that Rollcall is unreachable. */
const UNREACHABLE_AFTER_MS = 60_000;

/**
 * `impossible` means unsupported: notifications require HTTPS or localhost, and Android browsers do not allow
 * them from a page.
 */
export type NotificationState = 'on' | 'off' | 'blocked' | 'impossible';

/**
 * Set when the `Notification` constructor throws, which is the only way to detect missing support on Android.
 */
let isUnsupported = false;

function readState(): NotificationState {
  if (isUnsupported || !('Notification' in window && isSecureContext)) return 'impossible';
  if (Notification.permission === 'denied') return 'blocked';
  try {
    return Notification.permission === 'granted' && localStorage[STORAGE_KEY] === 'on' ? 'on' : 'off';
  } catch {
    return 'off';
  }
}

function subscribe(onChange: () => void): () => void {
  window.addEventListener(CHANGED, onChange);
  // Picks up changes from other tabs.
  window.addEventListener('storage', onChange);
  return () => {
    window.removeEventListener(CHANGED, onChange);
    window.removeEventListener('storage', onChange);
  };
}

export const useNotificationState = (): NotificationState => useSyncExternalStore(subscribe, readState);

/** Must be called from a user gesture, because it requests the notification permission. */
export async function setNotificationsEnabled(on: boolean): Promise<void> {
  if (on && (await Notification.requestPermission()) === 'granted')
    notify('Notifications are on', 'Alerts will appear like this.', 'on', withBasePath('/settings'));
  localStorage[STORAGE_KEY] = on ? 'on' : 'off';
  window.dispatchEvent(new Event(CHANGED));
}

/** Returns the alerts that started or resolved since `before`. */
export function changedAlerts(before: readonly Alert[], alerts: readonly Alert[]): Alert[] {
  const known = new Map(before.map((alert) => [alert.id, alert.endedAtMs]));
  return alerts.filter(({ id, endedAtMs }) => known.get(id) !== endedAtMs);
}

/** Notifies when an alert starts or resolves. Alerts that were already active on page load are skipped. */
export function useNotifications(): void {
  const queryClient = useQueryClient();
  const display = useDisplay();
  const seen = useRef<readonly Alert[] | null>(null);
  const isOn = useNotificationState() === 'on';
  const { data, error, dataUpdatedAt, errorUpdatedAt } = useQuery({
    ...alertsQuery(),
    enabled: isOn,
    refetchInterval: POLL_INTERVAL_MS,
    refetchIntervalInBackground: true,
  });
  useEffect(() => {
    if (data === undefined) return;
    const { alerts } = data;
    const changed = changedAlerts(seen.current ?? alerts, alerts);
    seen.current = alerts;
    if (changed.length === 0) return;
    const notifyAll = async (): Promise<void> => {
      const { clusters } = await queryClient.ensureQueryData(clustersQuery());
      for (const alert of changed) {
        const name = clusters.find(({ key }) => key === alert.cluster)?.name ?? alert.cluster;
        const link = withBasePath(pagePaths(display, alert.beganAtMs).cluster(alert.cluster));
        notify(`${name}: ${stateOf(alert)}`, alert.text, alert.id, link);
      }
    };
    notifyAll().catch(console.warn);
  }, [data, display, queryClient]);

  const isUnreachable = error instanceof ProxyFailure && error.kind === 'unreachable';
  const isSilent =
    isOn && isUnreachable && dataUpdatedAt > 0 && errorUpdatedAt - dataUpdatedAt > UNREACHABLE_AFTER_MS;
  useEffect(() => {
    if (isSilent)
      notify(
        'Rollcall is unreachable',
        'You will not receive alerts until it is back online.',
        'unreachable',
        withBasePath('/'),
      );
  }, [isSilent]);
}

const stateOf = ({ level, beganAtMs, endedAtMs }: Alert): string =>
  endedAtMs === null ? LEVEL_STYLES[level].label : `resolved after ${formatDuration(endedAtMs - beganAtMs)}`;

/** Notifications with the same `tag` replace each other, so multiple tabs do not create duplicates. */
function notify(title: string, body: string, tag: string, link: string): void {
  try {
    new Notification(title, { body, tag }).addEventListener('click', () => {
      window.focus();
      location.assign(link);
    });
  } catch {
    isUnsupported = true;
    window.dispatchEvent(new Event(CHANGED));
  }
}
