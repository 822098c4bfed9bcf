/** Lists, creates and revokes API tokens. Operators only. */

import { type QueryClient, mutationOptions, queryOptions } from '@tanstack/react-query';
import type { Token, TokenDraft, CreateTokenResponse, TokensResponse } from '~wire/token.ts';
import { send } from '#web/core/api/actions.ts';
import { get } from '#web/core/api/client.ts';
import { withBasePath } from '#web/core/url/base-path.ts';

const PATH = withBasePath('/api/tokens');
const KEY = ['tokens'];

const invalidate = (client: QueryClient): Promise<void> => client.invalidateQueries({ queryKey: KEY });

/** Queries the API tokens, newest first. */
export const tokensQuery = () =>
  queryOptions({
    queryKey: KEY,
    queryFn: async ({ signal }) => (await get<TokensResponse>(PATH, signal)).tokens,
    // Picks up changes made by other users or with the CLI.
    refetchInterval: 5000,
    staleTime: 0,
    gcTime: 0,
  });

export const createToken = () =>
  mutationOptions({
    mutationFn: (draft: TokenDraft) => send<CreateTokenResponse>('POST', PATH, draft),
    onSettled: (_created, _error, _variables, _result, { client }) => invalidate(client),
    // The response contains a secret, so do not cache it.
    gcTime: 0,
  });

export const revokeToken = () =>
  mutationOptions({
    mutationFn: ({ id }: Pick<Token, 'id'>) => send<Token>('DELETE', `${PATH}/${encodeURIComponent(id)}`),
    onSettled: (_token, _error, _variables, _result, { client }) => invalidate(client),
  });
