import { describe, expect, it } from 'vitest';
import { listen } from '../events.ts';
import { eventually } from '../eventually.ts';
import { firstOf, followers, rowOf, type Subject } from '../subject.ts';

export function maintenanceChecks(subject: () => Subject): void {
  describe('an evacuated member', () => {
    it('is reported as Evacuated by every member until restored', async () => {
      const { cluster, list } = subject();
      const name = firstOf(await followers(subject()));
      await cluster.evacuate(name);
      for (const asked of cluster.memberNames) {
        expect(rowOf(await list(asked), name)).toMatchObject({
          status: 'Evacuated',
          message: 'Unavailable due to maintenance',
        });
      }
      await cluster.restore(name);
      await eventually(async () => expect(rowOf(await list(), name).status).toBe('Online'));
    });

    it('emits lifecycle events, or only operation events in LXD 5.0', async () => {
      const { cluster, as } = subject();
      const name = firstOf(await followers(subject()));
      const listener = await listen(as('admin'), 'type=lifecycle,operation&all-projects=true');
      await cluster.evacuate(name);
      await cluster.restore(name);
      const operations = () =>
        listener.events.filter((each) => each.type === 'operation' && each.location === name);
      // Events from an earlier check may still arrive.
      const announced = () => listener.actions().filter((action) => action.startsWith('cluster-'));
      await eventually(() => firstOf(operations()));
      if (subject().has('sparse-events')) expect(announced()).toEqual([]);
      else {
        const expected = ['cluster-member-evacuated', 'cluster-member-restored'];
        await eventually(() => expect(announced()).toEqual(expected));
      }
      listener.close();
    });
  });
}
