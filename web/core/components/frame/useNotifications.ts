/** Shows changes of incidents as browser notifications while a Rollcall tab is open. */

import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useSyncExternalStore } from 'react';
import { ProxyFailure } from '#web/core/api/client.ts';
import { announcedIncidentsQuery } from '#web/core/api/incidents.ts';
import { useReadClock } from '#web/core/api/live-context.tsx';
import { clustersQuery } from '#web/core/api/queries.ts';
import { withBasePath } from '#web/core/url/base-path.ts';
import { useDisplay } from '#web/core/url/display.tsx';
import { pagePaths } from '#web/core/url/paths.ts';
import {
  type FollowedIncident,
  changedIncidents,
  describeIncident,
  revisionOf,
} from '../incidents/incident-notices.ts';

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

/** The latest notification for each open incident. */
const shown = new Map<string, Notification>();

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

export const useNotificationState = (): NotificationState =>
  useSyncExternalStore(subscribe, readState, () => 'off');

/** Must be called from a user gesture, because it requests the notification permission. */
export async function setNotificationsEnabled(on: boolean): Promise<void> {
  const isShown =
    on &&
    (await Notification.requestPermission()) === 'granted' &&
    notify('Notifications are on', 'Incidents will appear like this.', 'on', withBasePath('/incidents')) !==
      null;
  localStorage[STORAGE_KEY] = isShown ? 'on' : 'off';
  window.dispatchEvent(new Event(CHANGED));
}

/** Notifies when an incident opens, changes or is resolved. The state on page load is not reported. */
export function useNotifications(): void {
  const queryClient = useQueryClient();
  const display = useDisplay();
  const readClock = useReadClock();
  const seen = useRef<readonly FollowedIncident[] | null>(null);
  const isOn = useNotificationState() === 'on';
  const { data, error, dataUpdatedAt, errorUpdatedAt } = useQuery({
    ...announcedIncidentsQuery(),
    enabled: isOn,
    refetchInterval: POLL_INTERVAL_MS,
    refetchIntervalInBackground: true,
  });
  useEffect(() => {
    if (data === undefined) return;
    const changed = changedIncidents(seen.current ?? data, data);
    seen.current = data;
    if (changed.length === 0) return;
    const notifyAll = async (): Promise<void> => {
      const { clusters } = await queryClient.ensureQueryData(clustersQuery());
      for (const incident of changed) {
        const { id, cluster } = incident;
        const name = clusters.find(({ key }) => key === cluster)?.name ?? cluster;
        const { title, body } = describeIncident(incident, name, display.zone, readClock());
        // Reusing the tag would replace the outdated notification too, but without alerting the user.
        shown.get(id)?.close();
        const link = withBasePath(pagePaths(display).incident(id));
        const notification = notify(title, body, `${id} ${revisionOf(incident)}`, link);
        if (notification === null || incident.endedAtMs !== null) shown.delete(id);
        else shown.set(id, notification);
      }
    };
    notifyAll().catch(console.warn);
  }, [data, display, queryClient, readClock]);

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

/** Notifications with the same `tag` replace each other, so multiple tabs do not create duplicates. */
function notify(title: string, body: string, tag: string, link: string): Notification | null {
  try {
    const notification = new Notification(title, { body, tag });
    notification.addEventListener('click', () => {
      window.focus();
      location.assign(link);
    });
    return notification;
  } catch {
    isUnsupported = true;
    localStorage[STORAGE_KEY] = 'off';
    window.dispatchEvent(new Event(CHANGED));
    return null;
  }
}
