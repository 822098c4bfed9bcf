// Recovery from an evacuation that fails partway on a real daemon. Simulated versions: proxy/features/actions/recovery.integration.test.ts.

import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { useActingRollcall } from '../contract/acting-rollcall.ts';
import { eventually } from '../contract/eventually.ts';
import { read } from '../contract/responses.ts';
import { type Subject, firstOf, followers, rowOf } from '../contract/subject.ts';
import { onCluster } from '../contract/suite.ts';
import { realLxd } from '../contract/targets.ts';

const Instances = z.array(
  z.object({
    name: z.string(),
    location: z.string(),
    status: z.string(),
    description: z.string(),
    config: z.record(z.string(), z.string()),
  }),
);

function recoveryChecks(subject: () => Subject): void {
  describe('after a failed evacuation', () => {
    const { runAction, done } = useActingRollcall(subject);

    it('moves the instances back, starts those that were running and clears their origin', async () => {
      const { cluster, list } = subject();
      const admin = subject().as('admin');
      const member = firstOf(await followers(subject()));
      // LXD evacuates in name order and fails at the ephemeral instance.
      const settings = {
        'a-web': { description: 'Storefront' },
        'b-archive': {},
        'c-db': { config: { 'cluster.evacuate': 'stop' } },
        'd-build': { ephemeral: true },
        'e-mail': {},
      };
      for (const [name, json] of Object.entries(settings)) {
        await cluster.createInstance({ name, member });
        expect(await admin.ask(`/1.0/instances/${name}`, { method: 'PATCH', json })).toMatchObject({
          status: 200,
        });
      }
      const instances = ['a-web', 'c-db', 'd-build', 'e-mail'].map((name) => ({ project: 'default', name }));
      await done({ kind: 'change-instances', change: 'start', instances, force: false });

      const failed = await runAction({ kind: 'evacuate', member, mode: 'auto' });
      expect(failed.state).toBe('failed');
      const placements = failed.placements?.map(
        ({ name, status, location }) => `${name} ${status} ${location === member ? 'here' : 'away'}`,
      );
      expect(placements?.toSorted()).toEqual([
        'a-web Running away',
        'b-archive Stopped away',
        'c-db Stopped here',
        'e-mail Running here',
      ]);
      await eventually(async () => expect(rowOf(await list(), member).status).toBe('Online'));

      expect(await runAction({ kind: 'move-back', member })).toMatchObject({
        state: 'done',
        message: null,
        progress: { done: 3, total: 3 },
        instances: { moved: 2, stopped: 0, started: 1 },
      });
      const after = Instances.parse(await read(admin, '/1.0/instances?recursion=1'));
      expect(after.toSorted((a, b) => a.name.localeCompare(b.name))).toMatchObject([
        { name: 'a-web', location: member, status: 'Running', description: 'Storefront' },
        { name: 'b-archive', location: member, status: 'Stopped' },
        { name: 'c-db', location: member, status: 'Running' },
        { name: 'e-mail', location: member, status: 'Running' },
      ]);
      for (const { name, config } of after) {
        expect(Object.keys(config)).toContain('user.password');
        expect(Object.keys(config)).not.toContain('volatile.evacuate.origin');
        await cluster.deleteInstance({ name });
      }
    });
  });
}

onCluster(await realLxd(), recoveryChecks);
