/** Follows whole maintenance runs on the simulator through alerts and history. */

import { expect, it } from 'vitest';
import { DEFAULT_ALERTS } from '../core/config/options/alerts.ts';
import { AlertMessage } from '../core/wire/alerts.ts';
import { ClusterResponse } from '../core/wire/api.ts';
import type { SimOptions } from '../sim/sim.ts';
import {
  TOLERANT_POLLING,
  serve,
  service,
  sim,
  snapshot,
  startCluster,
  useHarness,
} from '../testing/actions-harness.ts';
import { testChannel } from '../testing/alert-channel.ts';
import { startReceiver } from '../testing/http-receiver.ts';
import { readyAt, reportOf, send, settled, startRun } from '../testing/maintenance-harness.ts';
import { waitFor } from '../testing/wait-for.ts';

useHarness(TOLERANT_POLLING);

const SPEED = 5;

/** The delay of alerts is shortened like the simulator's durations. */
async function start(options: SimOptions) {
  await startCluster({ speed: SPEED, instances: 6, ...options });
  const [webhook, pager] = [await startReceiver(), await startReceiver()];
  const channels = [
    testChannel('webhook', webhook.url, { extraKinds: ['maintenance'] }),
    testChannel('alertmanager', pager.url),
  ];
  const alerts = { ...DEFAULT_ALERTS, channels, afterMs: DEFAULT_ALERTS.afterMs / SPEED };
  const settings = { alerts, publicUrl: 'https://rollcall.test' };
  const startProxy = () => serve(undefined, null, sim.admin, settings);
  await startProxy();
  const messages = (): AlertMessage[] =>
    webhook.requests.map(({ body }) => AlertMessage.parse(JSON.parse(body)));
  const restart = async (): Promise<void> => {
    // A message that is still in flight would be sent again.
    await waitFor(async () => expect(JSON.parse(await get('/alerts')).channels[0].waiting).toBe(0));
    await service.close();
    await startProxy();
  };
  return { messages, titles: () => messages().map(({ title }) => title), pager, restart };
}

/** Waits until Rollcall has seen the member down for longer than the delay of alerts. */
const downForLong = (name: string): Promise<void> =>
  waitFor(async () => {
    const { members, watchedSinceMs, observedAtMs } = await snapshot();
    const probe = members.find(({ server_name }) => server_name === name)?.probe;
    expect(probe?.state).toBe('silent');
    expect(observedAtMs - Math.max(probe?.since.atMs ?? 0, watchedSinceMs)).toBeGreaterThan(5000);
  });

const iso = (atMs: number): string => new Date(atMs).toISOString();
const get = async (path: string): Promise<string> => (await service.app.inject(`/api${path}`)).payload;

it.each(['lxd-5.0', 'lxd-6', 'incus-7'] as const)(
  'sends only informational messages during a run on %s, with restarts of Rollcall',
  async (version) => {
    const { messages, titles, pager, restart } = await start({ members: 3, version });
    const id = await startRun(['node-1', 'node-2']);
    let downAtMs = 0;
    for (const member of ['node-2', 'node-1']) {
      await readyAt(id, member);
      await waitFor(() => expect(titles()).toContain(`prod: ${member} is ready for maintenance`));
      await sim.control.shutdown(member);
      await downForLong(member);
      downAtMs = Date.now() - 1000;
      if (member === 'node-2') await restart().then(() => downForLong(member));
      await sim.control.start(member);
      await send(id, { command: 'continue', member });
    }
    expect(await settled(id)).toMatchObject({ state: 'done', pause: null });
    await waitFor(() => expect(titles()).toContain('prod: maintenance finished'));
    await restart();
    await waitFor(async () => {
      const { observedAtMs, watchedSinceMs } = await snapshot();
      expect(observedAtMs - watchedSinceMs).toBeGreaterThan(4000);
    });

    expect(titles(), JSON.stringify(messages())).toEqual([
      'prod: node-2 is ready for maintenance',
      'prod: node-1 is ready for maintenance',
      'prod: maintenance finished',
    ]);
    expect(messages()[0]?.link).toBe(`https://rollcall.test/clusters/prod/maintenance/${id}`);
    expect(pager.requests).toEqual([]);
    expect(JSON.parse(await get('/incidents')).items).toEqual([]);
    const range = `from=${iso((await reportOf(id)).startedAtMs - 1000)}&to=${iso(Date.now())}`;
    const events = await get(`/clusters/prod/events?${range}&kind=action`);
    expect(events.match(/rolling maintenance \(2 of 2 members done\)/g), events).toHaveLength(1);
    const past = ClusterResponse.parse(JSON.parse(await get(`/clusters/prod?at=${iso(downAtMs)}`)));
    expect(past.snapshot.maintenanceRun).toMatchObject({ id, member: 'node-1', step: 'ready' });
  },
  180_000,
);

it('alerts when another member dies, and when the current one goes down again after an abort', async () => {
  const { messages, titles, pager } = await start({ members: 5 });
  const id = await startRun(['node-4']);
  await readyAt(id, 'node-4');
  await sim.control.shutdown('node-4');
  await sim.control.kill('node-5');
  const alerted = (): string[] =>
    messages().flatMap(({ kind, alert }) => (kind === 'began' ? (alert?.members ?? []) : []));
  await downForLong('node-4');
  await waitFor(() => expect(alerted()).toEqual(['node-5']));
  await waitFor(() => expect(pager.requests).not.toEqual([]));

  await send(id, { command: 'abort' });
  await waitFor(() => expect(titles()).toContain('prod: maintenance was aborted'));
  await sim.control.start('node-4');
  await waitFor(async () => {
    const { members } = await snapshot();
    // Until the uptime has been read, a second failure counts as part of the planned outage.
    expect(members.find(({ server_name }) => server_name === 'node-4')).toMatchObject({
      probe: { state: 'answering' },
      disruption: { outage: { rebooted: false } },
    });
  });
  expect(alerted()).toEqual(['node-5']);

  await sim.control.kill('node-4');
  await waitFor(() => expect(alerted()).toEqual(['node-5', 'node-4']));
}, 180_000);
