import { type QueryClient, mutationOptions, queryOptions } from '@tanstack/react-query';
import { AlertsAnswer, AlertsTested, Silence, type SilenceDraft } from '~wire/alerts.ts';
import { send } from './actions.ts';
import { get } from './client.ts';
import { onHost } from '../url/root.ts';

const PATH = onHost('/api/alerts');
const KEY = ['alerts'];

const readAgain = (client: QueryClient): Promise<void> => client.invalidateQueries({ queryKey: KEY });

export const alertsQuery = () =>
  queryOptions({
    queryKey: KEY,
    queryFn: ({ signal }) => get(AlertsAnswer, PATH, signal),
    refetchInterval: 5000,
    staleTime: 0,
    gcTime: 0,
    structuralSharing: true,
  });

export const clusterAlertsQuery = (cluster: string) =>
  queryOptions({
    ...alertsQuery(),
    select: ({ alerts }) => alerts.filter((alert) => alert.cluster === cluster),
  });

export const testAlerts = () =>
  mutationOptions({ mutationFn: () => send(AlertsTested, 'POST', `${PATH}/test`) });

export const addSilence = () =>
  mutationOptions({
    mutationFn: (draft: SilenceDraft) => send(Silence, 'POST', `${PATH}/silences`, draft),
    onSettled: (_silence, _error, _sent, _kept, { client }) => readAgain(client),
  });

export const endSilence = () =>
  mutationOptions({
    mutationFn: ({ id }: Pick<Silence, 'id'>) =>
      send(Silence, 'DELETE', `${PATH}/silences/${encodeURIComponent(id)}`),
    onSettled: (_silence, _error, _sent, _kept, { client }) => readAgain(client),
  });
