// Checks that three proxies send each alert once, even while their database is down and each polls
// independently.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { AlertMessage } from '../../proxy/wire/alerts.ts';
import { IncidentResponse, IncidentsResponse } from '../../proxy/wire/incident.ts';
import { eventually } from '../contract/eventually.ts';
import { type Receiver, startChat } from '../fixtures/receivers.ts';
import { whyNoPostgres } from './postgres-server.ts';
import { type SharedProxies, startSharedProxies } from './shared-proxies.ts';

const whyNot = whyNoPostgres();

describe.skipIf(whyNot !== undefined)(
  `alerts from three proxies${whyNot === undefined ? '' : ` (${whyNot})`}`,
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

    it('are sent only once', async () => {
      await fail('node-2');
      expect(notificationsFor('node-2')).toEqual(['began', 'ended']);
    });

    it('can be acknowledged through a proxy that does not poll', async () => {
      const follower = all.proxies.find((proxy) => proxy !== all.leader());
      const incidents = `${follower?.watch.url}/api/incidents`;
      await all.sim.control.kill('node-5');
      await eventually(() => expect(notificationsFor('node-5')).toContain('began'));
      const id = await eventually(async () => {
        const [open] = IncidentsResponse.parse(await (await fetch(incidents)).json()).items;
        expect(open).toMatchObject({ endedAtMs: null });
        return open?.id;
      });
      const response = await fetch(`${incidents}/${id}/acknowledge`, {
        method: 'POST',
        headers: { 'x-rollcall': '1', 'content-type': 'application/json' },
        body: JSON.stringify({ comment: 'replacing the disk' }),
      });
      expect(response.status).toBe(200);
      for (const { watch } of all.proxies)
        await eventually(async () => {
          const incident = IncidentResponse.parse(
            await (await fetch(`${watch.url}/api/incidents/${id}`)).json(),
          );
          expect(incident.acknowledgment).toMatchObject({ comment: 'replacing the disk' });
          expect(incident.history.filter(({ kind }) => kind === 'acknowledged')).toHaveLength(1);
        });
      await all.sim.control.start('node-5');
      await eventually(() => expect(notificationsFor('node-5')).toContain('ended'));
    });

    it('are sent only once during and after a database outage', async () => {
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
