/** Shows alerts as browser notifications while a Rollcall tab is open. */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useSyncExternalStore } from 'react';
import { formatDuration } from '~domain/duration.ts';
import type { Alert } from '~wire/alerts.ts';
import { alertsQuery } from '../api/alerts.ts';
import { ProxyFailure } from '../api/client.ts';
import { clustersQuery } from '../api/queries.ts';
import { LEVEL_LOOKS } from '../lib/levels.ts';
import { pagePaths } from '../url/paths.ts';
import { useDisplay } from '../url/display.tsx';
import { onHost } from '../url/root.ts';

const KEPT_AS = 'rollcall notifications';
const CHANGED = 'rollcall-notifications';
const ASK_EVERY_MS = 10_000;
/** How long requests must fail before the user is notified that Rollcall is unreachable. */
const SILENT_MS = 60_000;

/**
 * `impossible` means unsupported: notifications require HTTPS or localhost, and Android browsers do not allow
 * them from a page.
 */
export type Notifying = 'on' | 'off' | 'blocked' | 'impossible';

/** Android browsers reveal the missing support only by throwing in the constructor. */
let isRefused = false;

function stateNow(): Notifying {
  if (isRefused || !('Notification' in window && isSecureContext)) return 'impossible';
  if (Notification.permission === 'denied') return 'blocked';
  try {
    return Notification.permission === 'granted' && localStorage[KEPT_AS] === 'on' ? 'on' : 'off';
  } catch {
    return 'off';
  }
}

function subscribe(look: () => void): () => void {
  window.addEventListener(CHANGED, look);
  // Picks up changes from other tabs.
  window.addEventListener('storage', look);
  return () => {
    window.removeEventListener(CHANGED, look);
    window.removeEventListener('storage', look);
  };
}

export const useNotifying = (): Notifying => useSyncExternalStore(subscribe, stateNow);

/** Must be called from a user gesture, because it requests the notification permission. */
export async function switchNotifications(on: boolean): Promise<void> {
  if (on && (await Notification.requestPermission()) === 'granted')
    notify('Notifications are on', 'Alerts will appear like this.', 'on', onHost('/settings'));
  localStorage[KEPT_AS] = on ? 'on' : 'off';
  window.dispatchEvent(new Event(CHANGED));
}

/** Returns the alerts that started or resolved since `before`. */
export function newsOf(before: readonly Alert[], alerts: readonly Alert[]): Alert[] {
  const known = new Map(before.map((alert) => [alert.id, alert.endedAtMs]));
  return alerts.filter(({ id, endedAtMs }) => known.get(id) !== endedAtMs);
}

/** Notifies when an alert starts or resolves. Alerts that were already active on page load are skipped. */
export function useNotifications(): void {
  const queryClient = useQueryClient();
  const display = useDisplay();
  const seen = useRef<readonly Alert[] | null>(null);
  const isOn = useNotifying() === 'on';
  const { data, error, dataUpdatedAt, errorUpdatedAt } = useQuery({
    ...alertsQuery(),
    enabled: isOn,
    refetchInterval: ASK_EVERY_MS,
    refetchIntervalInBackground: true,
  });
  useEffect(() => {
    if (data === undefined) return;
    const { alerts } = data;
    const news = newsOf(seen.current ?? alerts, alerts);
    seen.current = alerts;
    if (news.length === 0) return;
    const tell = async (): Promise<void> => {
      const { clusters } = await queryClient.ensureQueryData(clustersQuery());
      for (const alert of news) {
        const name = clusters.find(({ key }) => key === alert.cluster)?.name ?? alert.cluster;
        const link = onHost(pagePaths(display, alert.beganAtMs).cluster(alert.cluster));
        notify(`${name}: ${stateOf(alert)}`, alert.text, alert.id, link);
      }
    };
    tell().catch(console.warn);
  }, [data, display, queryClient]);

  const isUnreachable = error instanceof ProxyFailure && error.kind === 'unreachable';
  const isSilent = isOn && isUnreachable && dataUpdatedAt > 0 && errorUpdatedAt - dataUpdatedAt > SILENT_MS;
  useEffect(() => {
    if (isSilent)
      notify(
        'Rollcall is unreachable',
        'You will not receive alerts until it is back online.',
        'unreachable',
        onHost('/'),
      );
  }, [isSilent]);
}

const stateOf = ({ level, beganAtMs, endedAtMs }: Alert): string =>
  endedAtMs === null ? LEVEL_LOOKS[level].word : `resolved after ${formatDuration(endedAtMs - beganAtMs)}`;

/** Notifications with the same `tag` replace each other, so multiple tabs do not create duplicates. */
function notify(title: string, body: string, tag: string, link: string): void {
  try {
    new Notification(title, { body, tag }).addEventListener('click', () => {
      window.focus();
      location.assign(link);
    });
  } catch {
    isRefused = true;
    window.dispatchEvent(new Event(CHANGED));
  }
}
