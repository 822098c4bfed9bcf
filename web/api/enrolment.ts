/** Enrolls a cluster from the web UI. */
import { mutationOptions, queryOptions } from '@tanstack/react-query';
import { ClustersAnswer } from '~wire/api.ts';
import { Enrolment, type EnrolmentDraft, EnrolmentOffer } from '~wire/enrolment.ts';
import { send } from './actions.ts';
import { apiPaths } from '../url/paths.ts';
import { get } from './client.ts';
import { isNotLoggedIn } from './session.ts';
import { onHost } from '../url/root.ts';

const PATH = onHost('/api/enrolment');
/** The proxy retries for up to 10 s if the cluster is slow to trust the new certificate. */
const DEADLINE_MS = 90_000;

/** Fails with `not-offered` if enrollment is only available from the CLI. */
export const enrolmentOfferQuery = () =>
  queryOptions({
    queryKey: ['enrolment'],
    queryFn: ({ signal }) => get(EnrolmentOffer, PATH, signal),
    retry: false,
    staleTime: 0,
  });

const LOOK_EVERY_MS = 500;

/** Polls until the proxy serves the new cluster or starts to require a login. */
export const servedQuery = (added: string) =>
  queryOptions({
    queryKey: ['enrolment', 'served', added],
    queryFn: async ({ signal }) => {
      try {
        const { clusters } = await get(ClustersAnswer, apiPaths.clusters(), signal);
        return clusters.some(({ key, demo }) => key === added && !demo);
      } catch (error) {
        // Requests fail while the proxy switches out of demo mode, so keep polling.
        return isNotLoggedIn(error);
      }
    },
    gcTime: 0,
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data === true ? false : LOOK_EVERY_MS),
    refetchIntervalInBackground: true,
  });

/** The token is sent only in the request body. It never appears in a URL or in the cache. */
export const enrolCluster = () =>
  mutationOptions({
    gcTime: 0,
    mutationFn: (draft: EnrolmentDraft) => send(Enrolment, 'POST', PATH, draft, DEADLINE_MS),
  });
