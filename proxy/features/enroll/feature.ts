import type { Config } from '../../config/config.ts';
import { isLoopback } from '../../config/values.ts';
import type { Feature } from '../../http/feature.ts';
import { registerEnrollment } from './routes.ts';

export const enrollFeature: Feature = (app, { config, enroller }) => {
  registerEnrollment(app, allowsEnrollment(config) ? enroller : null);
};

/**
 * Enrollment writes files, so it is enabled only if remote clients cannot reach Rollcall. A configured host
 * name suggests a reverse proxy, and therefore remote clients. It is also disabled if environment variables
 * define a cluster, because they would override the file.
 */
const allowsEnrollment = ({ clusters, access, hosts, listen }: Config): boolean =>
  clusters.every(({ from }) => from === 'file') &&
  access === null &&
  hosts.every((host) => host === listen.host) &&
  isLoopback(listen.host);
