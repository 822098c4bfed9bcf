/** Lists, creates and revokes display links. Operators only. */

import { type QueryClient, mutationOptions, queryOptions } from '@tanstack/react-query';
import type { Display, DisplayDraft, CreateDisplayResponse, DisplaysResponse } from '~wire/display.ts';
import { withBasePath } from '../url/base-path.ts';
import { send } from './actions.ts';
import { get } from './client.ts';

const PATH = withBasePath('/api/displays');
const POLL_INTERVAL_MS = 5000;
const KEY = ['displays'];

const invalidate = (client: QueryClient): Promise<void> => client.invalidateQueries({ queryKey: KEY });

/** Queries the display links, newest first. */
export const displaysQuery = () =>
  queryOptions({
    queryKey: KEY,
    queryFn: async ({ signal }) => (await get<DisplaysResponse>(PATH, signal)).displays,
    refetchInterval: POLL_INTERVAL_MS,
    staleTime: 0,
    gcTime: 0,
    refetchOnMount: true,
  });

export const createDisplay = () =>
  mutationOptions({
    mutationFn: (draft: DisplayDraft) => send<CreateDisplayResponse>('POST', PATH, draft),
    onSettled: (_created, _error, _variables, _result, { client }) => invalidate(client),
    // The response contains a secret, so do not cache it.
    gcTime: 0,
  });

export const revokeDisplay = () =>
  mutationOptions({
    mutationFn: ({ id }: Pick<Display, 'id'>) => send<Display>('DELETE', `${PATH}/${encodeURIComponent(id)}`),
    onSettled: (_display, _error, _variables, _result, { client }) => invalidate(client),
  });
