/** The data for the Settings page. Operators only. */
import { queryOptions } from '@tanstack/react-query';
import { SettingsAnswer } from '~wire/settings.ts';
import { ProxyFailure, get } from './client.ts';
import { onHost } from '../url/root.ts';

const ASKED_EVERY_MS = 5000;

export const settingsQuery = () =>
  queryOptions({
    queryKey: ['settings'],
    queryFn: ({ signal }) => get(SettingsAnswer, onHost('/api/settings'), signal),
    refetchInterval: ({ state }) => (isForOperators(state.error) ? false : ASKED_EVERY_MS),
    staleTime: 0,
    gcTime: ASKED_EVERY_MS,
    retryOnMount: false,
  });

/** Whether the request was denied because the user is not an operator. */
export const isForOperators = (error: unknown): boolean =>
  error instanceof ProxyFailure && error.code === 'not-allowed';
