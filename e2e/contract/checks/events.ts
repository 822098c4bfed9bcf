import { afterEach, describe, expect, it } from 'vitest';
import { listen, type Listener } from '../events.ts';
import { eventually } from '../eventually.ts';
import type { Event } from '../shapes/event.ts';
import { firstOf, type Caller, type Subject } from '../subject.ts';

const QUERY = 'type=lifecycle,operation&all-projects=true';
const UPDATED = 'cluster-member-updated';

/** Events from an earlier check may still arrive. */
const isUpdate = ({ metadata }: Event) => metadata.action === UPDATED;

export function eventChecks(subject: () => Subject): void {
  const open: Listener[] = [];
  const listenAs = async (caller: Caller, member?: string, query = QUERY) => {
    const listener = await listen(subject().as(caller, member), query);
    open.push(listener);
    return listener;
  };
  afterEach(() => {
    for (const listener of open.splice(0)) listener.close();
  });

  const describeFirst = (description: string) => {
    const { cluster } = subject();
    return cluster.setDescription(firstOf(cluster.memberNames), description);
  };

  describe('events', () => {
    afterEach(() => describeFirst(''));

    it('reach every member after a change', async () => {
      const { cluster } = subject();
      const listeners = await Promise.all(cluster.memberNames.map((name) => listenAs('admin', name)));
      await describeFirst('changed');
      for (const listener of listeners) {
        const event = await eventually(() => firstOf(listener.events.filter(isUpdate)));
        expect(event).toMatchObject({
          type: 'lifecycle',
          location: expect.stringMatching(/./),
          metadata: { action: UPDATED, source: `/1.0/cluster/members/${firstOf(cluster.memberNames)}` },
        });
      }
    });

    it('continue after the server has responded to a ping', async () => {
      const listener = await listenAs('admin');
      await listener.ping();
      await describeFirst('pinged');
      await eventually(() => expect(listener.events.some(isUpdate)).toBe(true));
    });

    it('reach a restricted certificate without projects only in LXD 5.0', async () => {
      const restricted = await listenAs('restricted');
      const admin = await listenAs('admin');
      await describeFirst('one');
      await describeFirst('two');
      // Once one listener has the second event, every eligible listener has the first.
      const updates = () => admin.events.filter(isUpdate).length;
      await eventually(() => expect(updates()).toBeGreaterThanOrEqual(2));
      expect(restricted.events.some(isUpdate)).toBe(subject().has('weak-restrictions'));
    });

    it('need all-projects=true for a certificate without projects, except in LXD 5.0', async () => {
      const opened = listenAs('restricted', undefined, 'type=lifecycle');
      if (subject().has('weak-restrictions')) await expect(opened).resolves.toBeDefined();
      else await expect(opened).rejects.toThrow('refused');
    });

    it('of admin-only types are denied to a restricted certificate', async () => {
      await expect(listenAs('restricted', undefined, 'type=logging&all-projects=true')).rejects.toThrow(
        'refused',
      );
    });

    it('are denied to an unknown certificate', async () => {
      await expect(listenAs('stranger')).rejects.toThrow('refused');
    });
  });
}
