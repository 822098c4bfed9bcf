// Checks that three proxies send each alert once, even while their database is down and each polls
// independently.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { AlertMessage } from '../../proxy/wire/alerts.ts';
import { eventually } from '../contract/eventually.ts';
import { type Receiver, startChat } from '../fixtures/receivers.ts';
import { whyNoPostgres } from './postgres-server.ts';
import { type SharedProxies, startSharedProxies } from './shared-proxies.ts';

const whyNot = whyNoPostgres();

describe.skipIf(whyNot !== undefined)(
  `alerts of three Rollcalls${whyNot === undefined ? '' : ` (${whyNot})`}`,
  () => {
    let all: SharedProxies;
    let hook: Receiver;
    beforeAll(async () => {
      hook = await startChat();
      all = await startSharedProxies({
        beatMs: 500,
        more: { alerts: { after: '1s', channels: [{ type: 'webhook', url: hook.url }] } },
      });
    });
    afterAll(async () => {
      await all?.close();
      hook?.close();
    });

    /** The kinds of notifications sent for a member, in order. */
    const notificationsFor = (member: string): string[] =>
      hook.messages
        .map((body) => AlertMessage.parse(JSON.parse(body)))
        .flatMap(({ kind, alert }) => (alert?.members.includes(member) === true ? kind : []));
    /**
     * Kills and restarts a member, and waits until every proxy shows both changes and both notifications
     * arrive.
     */
    const fail = async (member: string): Promise<void> => {
      const untilShown = (state: string) =>
        Promise.all(
          all.proxies.map(({ watch }) =>
            eventually(async () => {
              const { members } = (await watch.cluster()).snapshot;
              expect(members.find(({ server_name }) => server_name === member)?.probe.state).toBe(state);
            }),
          ),
        );
      await all.sim.control.kill(member);
      await untilShown('silent');
      await eventually(() => expect(notificationsFor(member)).toContain('began'));
      await all.sim.control.start(member);
      await untilShown('answering');
      await eventually(() => expect(notificationsFor(member)).toContain('ended'));
    };

    it('come from one of them', async () => {
      await fail('node-2');
      expect(notificationsFor('node-2')).toEqual(['began', 'ended']);
    });

    it('come from the same one while the database is away', async () => {
      const others = all.proxies.filter((proxy) => proxy !== all.leader());
      expect(others).toHaveLength(2);
      await all.server.stop();
      for (const { watch } of others)
        await eventually(() => expect(watch.output()).toContain('polls the clusters itself'));
      await fail('node-3');
      await all.server.start();
      await fail('node-4');
      expect(notificationsFor('node-3')).toEqual(['began', 'ended']);
      expect(notificationsFor('node-4')).toEqual(['began', 'ended']);
    });
  },
);
