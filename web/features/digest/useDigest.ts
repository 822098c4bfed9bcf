import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { DAY_MS, MINUTE_MS } from '~domain/time.ts';
import type { Digest } from '~wire/digest.ts';
import { ACTIVITY_REFRESH_MS } from '#web/core/api/activity.ts';
import { get } from '#web/core/api/client.ts';
import { useConnection } from '#web/core/api/live-context.tsx';
import { keyOf } from '#web/core/api/queries.ts';
import type { DigestProps } from '#web/core/components/slots.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { withBasePath } from '#web/core/url/base-path.ts';
import { timeParam, urlOf } from '#web/lib/url.ts';

/** `failure` says why the digest is missing or no longer current, and can be empty. */
type DigestState = { digest: Digest | undefined; failure: string | undefined };

export const daysOf = ({ fromMs, toMs }: Digest): number => Math.round((toMs - fromMs) / DAY_MS);

/** While `isHeld`, a refresh waits, so that no link moves under the pointer. Another range applies at once. */
export function useDigest(
  { cluster, incidents }: Pick<DigestProps, 'cluster' | 'incidents'>,
  days: string,
  isHeld: boolean,
): DigestState {
  const at = useAt();
  const isProxyLost = useConnection().state === 'lost' && at === 'live';
  const url = urlOf(withBasePath('/api/digest'), { cluster, days, at: timeParam(at) });
  const { data, error } = useQuery({
    queryKey: keyOf(at, 'digest', url, ...incidents.flatMap((incident) => incident?.id ?? []).toSorted()),
    queryFn: ({ signal }) => get<Digest>(url, signal),
    placeholderData: keepPreviousData,
    // Enabling the query again fetches it as soon as the proxy is back.
    enabled: !isProxyLost,
    // A user who comes back from the evidence finds the lines in their place.
    gcTime: MINUTE_MS,
    refetchOnMount: true,
    refetchInterval: at === 'live' && ACTIVITY_REFRESH_MS,
  });
  const [digest, setDigest] = useState(data);
  const isRefresh = digest !== undefined && data !== undefined && daysOf(digest) === daysOf(data);
  if (data !== digest && !(isHeld && isRefresh)) setDigest(data);
  // The band already says that the proxy is lost.
  return { digest, failure: isProxyLost ? '' : error?.message };
}
