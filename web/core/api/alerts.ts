import { type QueryClient, mutationOptions, queryOptions } from '@tanstack/react-query';
import type { AlertsResponse, AlertTestResponse, Silence, SilenceDraft } from '~wire/alerts.ts';
import { urlOf } from '#web/lib/url.ts';
import { withBasePath } from '../url/base-path.ts';
import { send } from './actions.ts';
import { get } from './client.ts';

const PATH = withBasePath('/api/alerts');
const KEY = ['alerts'];

const invalidate = (client: QueryClient): Promise<void> => client.invalidateQueries({ queryKey: KEY });

export const alertsQuery = () =>
  queryOptions({
    queryKey: KEY,
    queryFn: ({ signal }) => get<AlertsResponse>(PATH, signal),
    refetchInterval: 5000,
    refetchOnWindowFocus: true,
    staleTime: 0,
    gcTime: 0,
    structuralSharing: true,
  });

/** Longer than the proxy waits for a receiver, so that the user sees the proxy's explanation. */
const TEST_TIMEOUT_MS = 60_000;

export const testChannel = (channel: string) =>
  mutationOptions({
    mutationFn: () => {
      const path = urlOf(`${PATH}/test`, { channel });
      return send<AlertTestResponse>('POST', path, undefined, TEST_TIMEOUT_MS);
    },
    onSettled: (_results, _error, _variables, _result, { client }) => invalidate(client),
  });

export const addSilence = () =>
  mutationOptions({
    mutationFn: (draft: SilenceDraft) => send<Silence>('POST', `${PATH}/silences`, draft),
    onSettled: (_silence, _error, _variables, _result, { client }) => invalidate(client),
  });

export const endSilence = () =>
  mutationOptions({
    mutationFn: ({ id }: Pick<Silence, 'id'>) =>
      send<Silence>('DELETE', `${PATH}/silences/${encodeURIComponent(id)}`),
    onSettled: (_silence, _error, _variables, _result, { client }) => invalidate(client),
  });
