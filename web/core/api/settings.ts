import { queryOptions } from '@tanstack/react-query';
import type { SettingsResponse } from '~wire/settings.ts';
import { withBasePath } from '../url/base-path.ts';
import { ProxyFailure, get } from './client.ts';

const POLL_INTERVAL_MS = 5000;

export const settingsQuery = () =>
  queryOptions({
    queryKey: ['settings'],
    queryFn: ({ signal }) => get<SettingsResponse>(withBasePath('/api/settings'), signal),
    refetchInterval: ({ state }) => (isOperatorOnlyError(state.error) ? false : POLL_INTERVAL_MS),
    staleTime: 0,
    gcTime: POLL_INTERVAL_MS,
    retryOnMount: false,
  });

/** Whether the request was denied because the user is not an operator. */
export const isOperatorOnlyError = (error: unknown): boolean =>
  error instanceof ProxyFailure && error.code === 'not-allowed';
