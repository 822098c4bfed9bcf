import { describe, expect, it } from 'vitest';
import { Failure, Success } from '../shapes/envelope.ts';
import { Server } from '../shapes/server.ts';
import type { Subject } from '../subject.ts';
import { shakeHands } from '../tls.ts';

/** Checks `/1.0` and general response behavior. */
export function serverChecks(subject: () => Subject): void {
  describe('a member as a server', () => {
    it('reports its member name and product at /1.0', async () => {
      const { cluster, as } = subject();
      for (const name of cluster.memberNames) {
        const { status, body } = await as('restricted', name).ask('/1.0');
        expect(status).toBe(200);
        const server = Server.parse(Success.parse(body).metadata);
        expect(server.environment).toMatchObject({
          server: cluster.product,
          server_name: name,
          server_clustered: true,
          server_event_mode: 'full-mesh',
        });
        expect(server.environment.addresses).toContain(new URL(cluster.endpointOf(name)).host);
        expect(server.environment.certificate_fingerprint).toBe(cluster.serverFingerprint);
        expect(server.auth_methods).toContain('tls');
      }
    });

    it('announces member state support in its API extensions', async () => {
      const { cluster, as } = subject();
      const { body } = await as('restricted').ask('/1.0');
      const { api_extensions: extensions } = Server.parse(Success.parse(body).metadata);
      expect(extensions).toEqual(
        expect.arrayContaining([
          'clustering',
          'clustering_roles',
          'clustering_groups',
          'clustering_evacuation',
        ]),
      );
      expect(extensions.includes('cluster_member_state')).toBe(!subject().has('no-member-state'));
      // These extensions determine how Rollcall redeems a trust token.
      expect(extensions.includes('explicit_trust_token')).toBe(
        cluster.product === 'lxd' && !subject().has('token-as-password'),
      );
      expect(extensions.includes('certificate_description')).toBe(cluster.product === 'incus');
    });

    it('presents the same certificate as every other member', async () => {
      const { cluster } = subject();
      for (const endpoint of cluster.endpoints) {
        const handshake = await shakeHands(endpoint, { identity: cluster.restricted });
        expect(handshake).toEqual({ outcome: 'secured', fingerprint: cluster.serverFingerprint });
      }
    });

    it.each(['/1.0/nothing-here', '/1.0/', '/1.0/cluster/members/', '/1.0/cluster/nothing-here'])(
      'returns 404 for %s',
      async (path) => {
        const { status, body } = await subject().as('restricted').ask(path);
        expect(status).toBe(404);
        expect(Failure.parse(body)).toMatchObject({
          error_code: 404,
          error: subject().has('status-text-errors') ? 'Not Found' : 'not found',
        });
      },
    );

    it.each([
      ['GET', '/1.0/cluster/certificate'],
      ['DELETE', '/1.0/cluster'],
      ['PATCH', '/1.0/cluster'],
    ] as const)('returns 501 for %s %s', async (method, path) => {
      const { status, body } = await subject().as('admin').ask(path, { method });
      expect(status).toBe(501);
      expect(Failure.parse(body)).toMatchObject({
        error_code: 501,
        error: subject().has('status-text-errors') ? 'Not Implemented' : 'not implemented',
      });
    });

    it('does not support HEAD requests', async () => {
      const { status, body } = await subject().as('restricted').ask('/1.0/cluster', { method: 'HEAD' });
      expect(status).toBe(501);
      expect(body).toBe('');
    });

    it('chunks long responses and sets Content-Length on short ones', async () => {
      const client = subject().as('restricted');
      const long = await client.ask('/1.0');
      expect(long.headers).toMatchObject({ 'transfer-encoding': 'chunked' });
      expect(long.headers).not.toHaveProperty('content-length');
      const short = await client.ask('/1.0/cluster');
      expect(Number(short.headers['content-length'])).toBeGreaterThan(0);
      for (const { headers } of [long, short]) expect(headers['content-type']).toBe('application/json');
    });

    it('returns text for a non-WebSocket events request', async () => {
      const { status, body } = await subject().as('admin').ask('/1.0/events');
      expect(status).toBe(400);
      expect(body).toBe('Bad Request\n');
    });
  });
}
