import { describe, expect, it } from 'vitest';
import { Failure } from '../shapes/envelope.ts';
import { firstOf, refusalOf, type Subject } from '../subject.ts';

/**
 * Checks the write access of a restricted certificate. Runs only on real clusters, because the simulator does
 * not accept these edits.
 */
export function writeAccessChecks(subject: () => Subject): void {
  describe('a restricted certificate without projects, at a real cluster', () => {
    it('cannot modify a member', async () => {
      const { cluster, as } = subject();
      const member = `/1.0/cluster/members/${firstOf(cluster.memberNames)}`;
      const calls = [
        { path: member, method: 'PUT' },
        { path: member, method: 'PATCH' },
        { path: member, method: 'POST' },
        { path: member, method: 'DELETE' },
        { path: '/1.0/cluster/members', method: 'POST' },
        { path: '/1.0/cluster/groups/default', method: 'PUT' },
        { path: '/1.0/cluster/groups/default', method: 'DELETE' },
      ] as const;
      for (const { path, method } of calls) {
        const { status, body } = await as('restricted').ask(path, {
          method,
          json: {},
        });
        expect(`${method} ${path}: ${status}`).toBe(`${method} ${path}: 403`);
        expect(Failure.parse(body).error).toBe(refusalOf(subject()));
      }
    });

    it('can create groups only in LXD 5.0', async () => {
      const { as, has } = subject();
      const path = '/1.0/cluster/groups';
      const { status } = await as('restricted').ask(path, {
        method: 'POST',
        json: { name: 'made-by-restricted' },
      });
      expect(status).toBe(has('weak-restrictions') ? 201 : 403);
      await as('admin').ask(`${path}/made-by-restricted`, { method: 'DELETE' });
    });
  });
}
