import { useQuery } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useRef } from 'react';
import { useRevalidator, useRouteError } from 'react-router';
import { cannotReach } from '#web/lib/status/page-assessment.ts';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { ProxyFailure } from '../api/client.ts';
import { useConnection } from '../api/live-context.tsx';
import { clustersQuery } from '../api/queries.ts';
import { reloadWhenReachable } from '../api/reload.ts';

/**
 * `thrown` is the text of an unexpected exception in the page. It is null for proxy and connection errors.
 */
export type PageFailure = {
  error: unknown;
  title: string;
  unknownCluster: boolean;
  message: string;
  remedy: string | null;
  thrown: string | null;
  retry: () => void;
};

/**
 * Describes the current route error, and retries automatically when the connection to the proxy is restored.
 */
export function usePageFailure(): PageFailure {
  const error = useRouteError();
  const revalidator = useRevalidator();
  const { state } = useConnection();
  const { data } = useQuery({ ...clustersQuery(), enabled: false });
  const ownHost = data?.clusters.find((each) => each.ownHost)?.ownHost;
  const failure = error instanceof ProxyFailure ? error : null;
  const unknownCluster = failure?.code === 'unknown-cluster';
  const unreachable = failure?.kind === 'unreachable';
  // Pages send only valid times, so this one is in the future. The API's advice is about its own parameter.
  const isFuture = failure?.code === 'bad-moment';
  const title = unknownCluster ? 'Cluster not found' : 'This page could not be loaded';
  usePageTitle(title);

  const retry = (): void => {
    // Browsers cache a failed module import for the life of the document, so that case needs a full reload. An
    // open stream shows that Rollcall is reachable, even if a reverse proxy would reject the health check.
    if (failure?.kind === 'login' || (failure === null && state === 'live')) location.reload();
    else if (failure === null) reloadWhenReachable();
    else void revalidator.revalidate();
  };
  // Retry without user input, because the screen may be unattended.
  const onConnected = useEffectEvent(() => {
    if (unreachable || failure === null) retry();
  });
  const wasLost = useRef(false);
  useEffect(() => {
    if (state === 'lost') wasLost.current = true;
    if (state === 'live' && (wasLost.current || unreachable)) onConnected();
  }, [state, unreachable]);

  const lost = state === 'lost';
  const message = isFuture ? 'There is no data for a time in the future.' : failure?.message;
  return {
    error,
    title,
    unknownCluster,
    message:
      lost && (failure === null || (unreachable && ownHost))
        ? `${cannotReach(ownHost)} It will reconnect automatically.`
        : (message ?? 'An unexpected error occurred.'),
    remedy: unknownCluster || isFuture ? null : (failure?.remedy ?? null),
    thrown: failure === null && !lost ? String(error) : null,
    retry,
  };
}
