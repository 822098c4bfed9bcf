import { Agent, request } from 'undici';
import * as z from 'zod/mini';
import type { Identity } from './cluster.ts';

export type Demand = { method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'; path: string; json?: unknown };

/** An API client that uses the cluster's admin certificate. */
export type Administrator = {
  /**
   * Returns the response's metadata, which is the operation for an async request. Throws on an error
   * response.
   */
  request(demand: Demand): Promise<unknown>;
};

type AdminConnection = {
  /** The address of a running member. */
  endpoint(): string | Promise<string>;
  admin: Identity;
  serverCertPem: string;
};

const Answer = z.object({ error: z.string(), metadata: z.unknown() });

export function makeAdministrator({ endpoint, admin, serverCertPem }: AdminConnection): Administrator {
  return {
    async request({ method, path, json }) {
      const agent = new Agent({
        connect: {
          ca: serverCertPem,
          // The certificate contains the host name but not the members' addresses.
          checkServerIdentity: () => undefined,
          cert: admin.certPem,
          key: admin.keyPem,
        },
      });
      try {
        const { body } = await request(new URL(path, await endpoint()), {
          method,
          dispatcher: agent,
          ...(json !== undefined && { body: JSON.stringify(json) }),
        });
        const { error, metadata } = Answer.parse(await body.json());
        if (error !== '') throw new Error(`${method} ${path}: ${error}`);
        return metadata;
      } finally {
        await agent.close();
      }
    },
  };
}
