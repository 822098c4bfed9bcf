import { createHash } from 'node:crypto';
import { z } from 'zod';
import { type Result, err, ok } from '../core/util/result.ts';
import type { AdminClient, AdminRequest } from '../features/setup/enroll/admin/client.ts';
import type { Scene } from './enrollment.ts';

type Group = { name: string; permissions: object[] };

export type MockAdmin = AdminClient & {
  groups: Group[];
  /** The names in the trust store. */
  trusted: { name: string; id: string; type: string; fingerprint?: string }[];
  /** The requests that changed something, as `METHOD path`. */
  writes: string[];
  config: Record<string, string>;
  /** Requests for which this returns true fail without reaching the server. */
  fails(request: AdminRequest): boolean;
};

const Envelope = z.object({ error: z.string().default(''), metadata: z.unknown().optional() });
const Body = z.object({ name: z.string(), permissions: z.array(z.looseObject({})).default([]) });
const Added = z.object({ name: z.string(), type: z.string(), certificate: z.base64() });
const IDENTITIES = '/1.0/auth/identities/tls';

/**
 * An administrator's client for a simulated cluster. It stores the groups and the list of identities itself,
 * because the simulator does not serve them. An identity counts as pending until the test's key file exists.
 */
export function mockAdmin({ sim, ask, place }: Scene): MockAdmin {
  async function forward({ method, path, body }: AdminRequest): Promise<Result<unknown, string>> {
    if (method === 'PATCH') return err('not implemented');
    const { error, metadata } = Envelope.parse((await ask(sim.admin, method, path, body)).json);
    return error === '' ? ok(metadata ?? null) : err(error);
  }
  const admin: MockAdmin = {
    name: 'lxc',
    remote: null,
    groups: [],
    trusted: [],
    writes: [],
    config: { 'core.https_address': new URL(sim.endpoints[0] ?? '').host },
    fails: () => false,
    runScript: () => Promise.resolve(err('the mock has no shell')),
    async send(request) {
      if (admin.fails(request)) return err('not authorized');
      const route = `${request.method} ${request.path.replace('?recursion=1', '')}`;
      if (request.method !== 'GET') admin.writes.push(route);
      if (route.startsWith(`DELETE ${IDENTITIES}/`)) {
        admin.trusted = admin.trusted.filter(({ id }) => route !== `DELETE ${IDENTITIES}/${id}`);
        return ok(null);
      }
      switch (route) {
        case 'GET /1.0': {
          const server = await forward(request);
          return server.ok ? ok(Object.assign({}, server.value, { config: admin.config })) : server;
        }
        case 'GET /1.0/auth/groups':
          return ok(admin.groups);
        case 'POST /1.0/auth/groups':
          admin.groups.push(Body.parse(request.body));
          return ok(null);
        case 'GET /1.0/certificates':
          return ok(admin.trusted);
        case 'POST /1.0/certificates': {
          const added = Added.safeParse(request.body).data;
          if (added !== undefined) {
            const id = createHash('sha256').update(added.certificate, 'base64').digest('hex');
            admin.trusted.push({ name: added.name, type: added.type, id, fingerprint: id });
          }
          return forward(request);
        }
        case `GET ${IDENTITIES}`: {
          const created = admin.trusted.find(({ id }) => id === 'new');
          if (created !== undefined && [...place.files.keys()].some((path) => path.endsWith('.key')))
            Object.assign(created, { id: 'active', type: 'Client certificate' });
          return ok(admin.trusted);
        }
        case `POST ${IDENTITIES}`:
          admin.trusted.push({
            name: Body.parse(request.body).name,
            id: 'new',
            type: 'Client certificate (pending)',
          });
          return forward(request);
        default:
          return forward(request);
      }
    },
  };
  return admin;
}
