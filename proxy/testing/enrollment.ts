/**
 * Fixtures for enrollment tests: a simulated cluster, a directory and an admin client that creates tokens.
 */

import { setTimeout as pause } from 'node:timers/promises';
import { Agent, request } from 'undici';
import { z } from 'zod';
import { type EnrollRequest, enroll } from '../features/setup/enroll/enroll.ts';
import {
  type MemoryFileSystem,
  memoryFileSystem,
} from '../features/setup/enroll/testing/memory-file-system.ts';
import { type PemPair, type Sim, type SimOptions, startSim } from '../sim/sim.ts';
import type { VersionName } from '../sim/versions.ts';

export const CONFIG = '/etc/rollcall/rollcall.yaml';
export const at = (file: string): string => `/etc/rollcall/${file}`;

const MEMBERS = 3;
const NEVER = '0001-01-01T00:00:00Z';
const Operation = z.object({
  metadata: z.object({
    metadata: z.object({ secret: z.string(), fingerprint: z.string(), addresses: z.array(z.string()) }),
  }),
});
const Identity = z.object({ metadata: z.record(z.string(), z.unknown()) });

export type Scene = {
  sim: Sim;
  place: MemoryFileSystem;
  /** Creates an unrestricted token if `projects` is null. */
  token(projects: readonly string[] | null, name?: string): Promise<string>;
  identityToken(groups: readonly string[]): Promise<string>;
  /** Sends a request to the first member with this client certificate. */
  ask(
    client: PemPair,
    method: 'GET' | 'POST' | 'DELETE',
    path: string,
    json?: object,
  ): Promise<{ status: number; json: unknown }>;
  enroll(token: string, more?: Partial<EnrollRequest>): ReturnType<typeof enroll>;
};

export async function scene(version: VersionName, options: SimOptions = {}): Promise<Scene> {
  const sim = await startSim({ version, members: MEMBERS, instances: 0, speed: 10, ...options });
  const place = memoryFileSystem();
  const ask: Scene['ask'] = async (client, method, path, json) => {
    const dispatcher = new Agent({
      connect: { rejectUnauthorized: false, cert: client.certPem, key: client.keyPem },
    });
    try {
      const { body, statusCode } = await request(`${sim.endpoints[0]}${path}`, {
        method,
        dispatcher,
        ...(json === undefined ? {} : { body: JSON.stringify(json) }),
      });
      return { status: statusCode, json: await body.json() };
    } finally {
      await dispatcher.close();
    }
  };
  const printed = (token: object): string => Buffer.from(JSON.stringify(token)).toString('base64');
  let tokens = 0;
  return {
    sim,
    place,
    ask,
    async token(projects, chosenName) {
      // LXD 5.21 and 6 reject a second certificate with the same name.
      tokens += 1;
      const name = chosenName ?? (tokens === 1 ? 'rollcall' : `rollcall-${tokens}`);
      const json = {
        name,
        type: 'client',
        token: true,
        restricted: projects !== null,
        projects: projects ?? [],
      };
      const answer = await ask(sim.admin, 'POST', '/1.0/certificates', json);
      const { metadata } = Operation.parse(answer.json).metadata;
      return printed({ client_name: name, ...metadata, expires_at: NEVER });
    },
    async identityToken(groups) {
      const json = { name: 'rollcall', token: true, groups };
      const answer = await ask(sim.admin, 'POST', '/1.0/auth/identities/tls', json);
      return printed(Identity.parse(answer.json).metadata);
    },
    enroll: (token, more = {}) =>
      enroll({ token, configPath: CONFIG, name: 'prod', nowMs: Date.now(), place, pause, ...more }),
  };
}
