import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { Failure, Success } from '../shapes/envelope.ts';
import { Server } from '../shapes/server.ts';
import { firstOf, refusalOf, type Subject, untrustedErrorOf } from '../subject.ts';

const PROTECTED = [
  '/1.0/cluster',
  '/1.0/cluster/members',
  '/1.0/cluster/members?recursion=1',
  '/1.0/cluster/members/nobody',
  '/1.0/cluster/members/nobody/state',
  '/1.0/cluster/groups',
  '/1.0/cluster/groups/default',
  '/1.0/operations',
];

const UntrustedServer = z.object({
  auth: z.literal('untrusted'),
  api_extensions: z.nullable(z.array(z.string())),
});

/** Checks the permissions of clients with no certificate, an untrusted one or a restricted one. */
export function permissionChecks(subject: () => Subject): void {
  describe.each(['nobody', 'stranger'] as const)('%s', (caller) => {
    it('gets 200 at /1.0, marked untrusted and without host details', async () => {
      const { cluster, as, has } = subject();
      for (const name of cluster.memberNames) {
        const { status, body } = await as(caller, name).ask('/1.0');
        expect(status).toBe(200);
        const { metadata } = Success.parse(body);
        const { api_extensions: extensions } = UntrustedServer.parse(metadata);
        expect(extensions === null).toBe(has('extensions-hidden'));
        expect(metadata).not.toHaveProperty('environment');
      }
    });

    it.each(PROTECTED)('may not read %s', async (path) => {
      const { status, body } = await subject().as(caller).ask(path);
      expect(status).toBe(403);
      expect(Failure.parse(body)).toMatchObject({ error_code: 403, error: untrustedErrorOf(subject()) });
    });

    it('still gets 404 for an unknown path', async () => {
      const { status } = await subject().as(caller).ask('/1.0/nothing-here');
      expect(status).toBe(404);
    });
  });

  describe('a restricted certificate without projects', () => {
    it.each([
      '/1.0',
      '/1.0/cluster',
      '/1.0/cluster/members?recursion=1',
      '/1.0/cluster/groups?recursion=1',
      '/1.0/operations?all-projects=true',
    ])('reads %s at every member', async (path) => {
      for (const name of subject().cluster.memberNames) {
        const { status, body } = await subject().as('restricted', name).ask(path);
        expect(status).toBe(200);
        Success.parse(body);
      }
    });

    it('is not shown the configuration', async () => {
      const { cluster, as, has } = subject();
      const configSeenBy = async (caller: 'admin' | 'restricted') =>
        Server.parse(Success.parse((await as(caller).ask('/1.0')).body).metadata).config;
      const nothing = cluster.product === 'lxd' ? null : {};
      expect(await configSeenBy('restricted')).toEqual(
        has('public-config') ? { 'volatile.uuid': expect.any(String) } : nothing,
      );
      expect(await configSeenBy('admin')).toHaveProperty(['core.https_address']);
    });

    it('cannot evacuate a member', async () => {
      const { cluster, as } = subject();
      const path = `/1.0/cluster/members/${firstOf(cluster.memberNames)}/state`;
      const { status, body } = await as('restricted').ask(path, {
        method: 'POST',
        json: { action: 'evacuate' },
      });
      expect(status).toBe(403);
      expect(Failure.parse(body).error).toBe(refusalOf(subject()));
    });
  });
}
