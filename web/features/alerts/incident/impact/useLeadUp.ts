import { type UseQueryResult, keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { leadUpBounds, subjectKey, subjectsOf } from '~domain/summary/lead-up.ts';
import { SECOND_MS } from '~domain/time.ts';
import type { Incident } from '~wire/incident.ts';
import type { LeadUpRange, LeadUpResponse } from '~wire/lead-up.ts';
import { get } from '#web/core/api/client.ts';
import { useValueAfterLoad } from '#web/core/api/loading.ts';
import { apiPaths } from '#web/core/url/paths.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { cachingOf } from '../caching.ts';

const REFETCH_MS = 15 * SECOND_MS;

type LeadUp = { bounds: Bounds; query: UseQueryResult<LeadUpResponse> };

/** An axis that ends at the current time grows in steps, and each step reloads its data. */
export function useLeadUp(incident: Incident, range: LeadUpRange, nowMs: number): LeadUp {
  const { id, cluster } = incident;
  const [openedMs] = useState(nowMs);
  const steps = useValueAfterLoad(Math.floor((nowMs - openedMs) / REFETCH_MS));
  const bounds = leadUpBounds(incident, range, openedMs + steps * REFETCH_MS);
  const path = apiPaths.inCluster(cluster, '/lead-up', { incident: id, range });
  const query = useQuery({
    queryKey: ['lead-up', path, bounds, subjectsOf(incident).map(subjectKey)],
    queryFn: ({ signal }) => get<LeadUpResponse>(path, signal),
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) => (state.error === null ? false : REFETCH_MS),
    staleTime: Infinity,
    ...cachingOf(incident),
  });
  return { bounds, query };
}
