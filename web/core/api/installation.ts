import { queryOptions, useQuery } from '@tanstack/react-query';
import type { Installation } from '~wire/installation.ts';
import { withBasePath } from '../url/base-path.ts';
import { get } from './client.ts';

export const installationQuery = () =>
  queryOptions({
    queryKey: ['installation'],
    queryFn: ({ signal }) => get<Installation>(withBasePath('/api/installation'), signal),
    staleTime: Infinity,
    gcTime: Infinity,
    // The user may have turned on actions in a terminal.
    refetchOnWindowFocus: 'always',
  });

const NOT_LOADED: Installation = {
  command: 'rollcall',
  supervisor: null,
  canAddCluster: false,
  clustersWithActions: [],
};

export const useInstallation = (): Installation => useQuery(installationQuery()).data ?? NOT_LOADED;

/** The command that runs this installation, such as `sudo rollcall`. */
export const useInvocation = (): string => useInstallation().command;
