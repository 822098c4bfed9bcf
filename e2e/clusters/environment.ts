import type { ClusterFiles } from './cluster.ts';

type ClusterConnection = { endpoints: readonly string[]; files: Omit<ClusterFiles, 'dir'> };

/** The environment variables that connect Rollcall to a cluster. */
export const environmentOf = ({ endpoints, files }: ClusterConnection) => ({
  LXD_ENDPOINTS: endpoints.join(','),
  LXD_CLIENT_CERT: files.clientCert,
  LXD_CLIENT_KEY: files.clientKey,
  LXD_SERVER_CERT: files.serverCert,
});
