import type { Config } from '../../config/config.ts';
import { isLoopback } from '../../config/values.ts';
import type { Feature } from '../../http/feature.ts';
import { registerEnrollment } from './routes.ts';

export const enrollFeature: Feature = (app, { config, enroller }) => {
  registerEnrollment(app, allowsEnrollment(config) ? enroller : null);
};

/**
 * Enrollment writes files, so remote clients must not reach it. An extra host name implies a reverse proxy, and therefore
 * remote clients. Clusters from environment variables would override a cluster that is added to the file.
 */
const allowsEnrollment = ({ clusters, access, hosts, listen }: Config): boolean =>
  clusters.every(({ from }) => from === 'file') &&
  access === null &&
  hosts.every((host) => host === listen.host) &&
  isLoopback(listen.host);
