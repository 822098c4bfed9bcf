/** Lists, creates and revokes display links. Operators only. */
import { type QueryClient, mutationOptions, queryOptions } from '@tanstack/react-query';
import { Display, type DisplayDraft, DisplayMade, DisplaysAnswer } from '~wire/display.ts';
import { send } from './actions.ts';
import { get } from './client.ts';
import { onHost } from '../url/root.ts';

const PATH = onHost('/api/displays');
const ASKED_EVERY_MS = 5000;
const KEY = ['displays'];

const readAgain = (client: QueryClient): Promise<void> => client.invalidateQueries({ queryKey: KEY });

/** Newest first. */
export const displaysQuery = () =>
  queryOptions({
    queryKey: KEY,
    queryFn: async ({ signal }) => (await get(DisplaysAnswer, PATH, signal)).displays,
    refetchInterval: ASKED_EVERY_MS,
    staleTime: 0,
    gcTime: 0,
    refetchOnMount: true,
  });

export const makeDisplay = () =>
  mutationOptions({
    mutationFn: (draft: DisplayDraft) => send(DisplayMade, 'POST', PATH, draft),
    onSettled: (_made, _error, _sent, _kept, { client }) => readAgain(client),
    // The response contains a secret, so do not cache it.
    gcTime: 0,
  });

export const revokeDisplay = () =>
  mutationOptions({
    mutationFn: ({ id }: Pick<Display, 'id'>) => send(Display, 'DELETE', `${PATH}/${encodeURIComponent(id)}`),
    onSettled: (_display, _error, _sent, _kept, { client }) => readAgain(client),
  });
