import { mutationOptions, queryOptions, skipToken } from '@tanstack/react-query';
import type {
  Action,
  ActionPreview,
  ActionRequest,
  ActionStarted,
  ActionsResponse,
  JoinTokens,
  PreviewRequest,
} from '~wire/action.ts';
import { apiPaths } from '../url/paths.ts';
import { send } from './actions.ts';
import { get } from './client.ts';

const pathOf = (cluster: string): string => `${apiPaths.cluster(cluster)}/actions`;

/** The configuration rarely changes, and the proxy checks permissions again for every action. */
const STALE_TIME_MS = 60_000;

/** Queries whether the user may start actions on the cluster, and which actions ran in the last 24 hours. */
export const actionsQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['actions', cluster],
    queryFn: ({ signal }) => get<ActionsResponse>(pathOf(cluster), signal),
    staleTime: STALE_TIME_MS,
    refetchOnMount: true,
  });

/** Queries the cluster's join tokens that have not been used yet. */
export const joinTokensQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['actions', cluster, 'join-tokens'],
    queryFn: ({ signal }) => get<JoinTokens>(`${pathOf(cluster)}/join-tokens`, signal),
    refetchOnMount: true,
    staleTime: 0,
    gcTime: 0,
  });

const PREVIEW_REFRESH_MS = 15_000;
/**
 * Previews get a longer timeout than other requests, because the proxy must list all instances of the
 * cluster.
 */
const PREVIEW_TIMEOUT_MS = 30_000;
const DEBOUNCE_MS = 300;

const fetchPreview = (cluster: string, body: PreviewRequest): Promise<ActionPreview> =>
  send<ActionPreview>('POST', `${pathOf(cluster)}/preview`, body, PREVIEW_TIMEOUT_MS);

/** The preview of an action, refreshed in the background. `action` is null while the form is incomplete. */
export const previewQuery = (cluster: string, action: Action | null, debounce: boolean) =>
  queryOptions({
    queryKey: ['actions', cluster, 'preview', action],
    queryFn:
      action === null
        ? skipToken
        : async ({ signal }) => {
            if (debounce) await new Promise((resolve) => setTimeout(resolve, DEBOUNCE_MS));
            signal.throwIfAborted();
            return fetchPreview(cluster, { action });
          },
    refetchInterval: PREVIEW_REFRESH_MS,
    refetchOnMount: true,
    staleTime: 0,
    gcTime: 0,
  });

/**
 * Loads the current settings of a member or group by previewing an edit that changes no field. The result is
 * never refreshed in the background, because its ETag must match the values in the form.
 */
export const currentSettingsQuery = (cluster: string, unchangedEdit: Action) =>
  queryOptions({
    queryKey: ['actions', cluster, 'current-settings', unchangedEdit],
    queryFn: () => fetchPreview(cluster, { action: unchangedEdit }),
    refetchInterval: ({ state }) => ((state.data?.current ?? null) === null ? PREVIEW_REFRESH_MS : false),
    staleTime: Infinity,
    gcTime: 0,
  });

/** For some actions, the cluster responds only after they have finished. */
const START_TIMEOUT_MS = 60_000;

/** Idempotent: a retry with the same request ID does not start the action again. */
export const startAction = (cluster: string) =>
  mutationOptions({
    mutationFn: (request: ActionRequest) =>
      send<ActionStarted>('POST', pathOf(cluster), request, START_TIMEOUT_MS),
    onSettled: (_started, _error, _variables, _result, { client }) =>
      client.invalidateQueries({ queryKey: actionsQuery(cluster).queryKey, exact: true }),
    // The response can contain a join token, so do not cache it.
    gcTime: 0,
  });
