/** Direct access to the daemons, so that setup and observation do not depend on Rollcall. */

import * as z from 'zod/mini';
import { type Demand, makeAdministrator } from '#e2e/clusters/administrator.ts';
import type { TestCluster } from '#e2e/clusters/cluster.ts';

export type ServerApi = {
  request(method: Demand['method'], path: string, json?: unknown): Promise<unknown>;
  /** Sends a request that starts an operation, and waits for the operation to succeed. */
  operate(method: Demand['method'], path: string, json?: unknown): Promise<void>;
};

const Operation = z.object({ id: z.string(), status: z.string(), err: z.string() });

export function connectToServer(cluster: TestCluster, member: string): ServerApi {
  const administrator = makeAdministrator({
    admin: cluster.admin,
    serverCertPem: cluster.serverCertPem,
    endpoint: () => cluster.endpointOf(member),
  });
  const request: ServerApi['request'] = (method, path, json) => administrator.request({ method, path, json });
  return {
    request,
    async operate(method, path, json) {
      const { id } = Operation.parse(await request(method, path, json));
      const { status, err } = Operation.parse(await request('GET', `/1.0/operations/${id}/wait`));
      if (status !== 'Success') throw new Error(`${method} ${path}: ${err}`);
    },
  };
}

export const instancePath = ({ project, name }: { project: string; name: string }, suffix = ''): string =>
  `/1.0/instances/${name}${suffix}?project=${project}`;
