import { mutationOptions, queryOptions } from '@tanstack/react-query';
import type { ClustersResponse } from '~wire/api.ts';
import type { Enrollment, EnrollmentDraft, EnrollmentOffer } from '~wire/enrollment.ts';
import { send } from '#web/core/api/actions.ts';
import { get } from '#web/core/api/client.ts';
import { isNotLoggedIn } from '#web/core/api/session.ts';
import { withBasePath } from '#web/core/url/base-path.ts';
import { apiPaths } from '#web/core/url/paths.ts';

const PATH = withBasePath('/api/enrolment');
/** The proxy retries for up to 10 s if the cluster is slow to trust the new certificate. */
const TIMEOUT_MS = 90_000;

/** Fails with `not-offered` if enrollment is only available from the CLI. */
export const enrollmentOfferQuery = () =>
  queryOptions({
    queryKey: ['enrollment'],
    queryFn: ({ signal }) => get<EnrollmentOffer>(PATH, signal),
    retry: false,
    staleTime: 0,
  });

const POLL_INTERVAL_MS = 500;

/** Polls until the proxy serves the new cluster or starts to require a login. */
export const servedQuery = (added: string) =>
  queryOptions({
    queryKey: ['enrollment', 'served', added],
    queryFn: async ({ signal }) => {
      try {
        const { clusters } = await get<ClustersResponse>(apiPaths.clusters(), signal);
        return clusters.some(({ key, demo }) => key === added && !demo);
      } catch (error) {
        // Requests fail while the proxy switches out of demo mode, so keep polling.
        return isNotLoggedIn(error);
      }
    },
    gcTime: 0,
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data === true ? false : POLL_INTERVAL_MS),
    refetchIntervalInBackground: true,
  });

/** The token is sent only in the request body. It never appears in a URL or in the cache. */
export const enrollCluster = () =>
  mutationOptions({
    gcTime: 0,
    mutationFn: (draft: EnrollmentDraft) => send<Enrollment>('POST', PATH, draft, TIMEOUT_MS),
  });
