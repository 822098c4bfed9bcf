import { queryOptions, useQuery } from '@tanstack/react-query';
import { PLAIN_INVOCATION, withInvocation } from '~domain/text/invocation.ts';
import { Installation } from '~wire/installation.ts';
import { withBasePath } from '../url/base-path.ts';
import { get } from './client.ts';

export const installationQuery = () =>
  queryOptions({
    queryKey: ['installation'],
    queryFn: ({ signal }) => get(Installation, withBasePath('/api/installation'), signal),
    staleTime: Infinity,
    gcTime: Infinity,
  });

const NOT_LOADED: Installation = { command: PLAIN_INVOCATION, supervisor: null, canAddCluster: false };

export const useInstallation = (): Installation => useQuery(installationQuery()).data ?? NOT_LOADED;

/** Returns a function that adapts each `rollcall COMMAND` in a text to the way Rollcall was installed. */
export function useCommands(): (text: string) => string {
  const { command } = useInstallation();
  return (text) => withInvocation(text, command);
}
