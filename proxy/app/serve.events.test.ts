/** Follows cluster events from the cluster's WebSocket through the service to a client. */

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { z } from 'zod';
import { startSim } from '../sim/sim.ts';
import { sendRequest } from '../sim/testing/client.ts';
import { clusterOf, startService } from '../testing/service.ts';

const Token = z.object({
  operation: z.string(),
  metadata: z.object({ id: z.string(), metadata: z.object({ secret: z.string().min(32) }) }),
});

it('relays events to many clients over one cluster socket, without token secrets', async ({
  onTestFinished,
}) => {
  const dataDir = await mkdtemp(join(tmpdir(), 'rollcall-serve-'));
  onTestFinished(() => rm(dataDir, { recursive: true }));
  const sim = await startSim({ members: 1, version: 'lxd-5.0' });
  onTestFinished(() => sim.close());
  const service = await startService({ dataDir, clusters: [clusterOf(sim)] });
  onTestFinished(() => service.close());

  const texts: string[][] = [];
  for (const path of ['/1.0/events', '/lxd/prod/1.0/events?all-projects=true&type=operation,lifecycle']) {
    const socket = new WebSocket(`${service.url.replace('http:', 'ws:')}${path}`);
    const heard: string[] = [];
    texts.push(heard);
    socket.on('message', (data: Buffer) => heard.push(data.toString()));
    await new Promise((resolve, reject) => socket.on('open', resolve).on('error', reject));
  }
  // There is no signal that the upstream socket is open, so repeat the change until its event arrives.
  const isHeard = async (): Promise<boolean> => {
    await sim.control.setDescription('node-1', `${Math.random()}`);
    return texts.every((heard) => heard.some((text) => text.includes('cluster-member-updated')));
  };
  await expect.poll(isHeard).toBe(true);

  const [endpoint = ''] = sim.endpoints;
  const asked = { client: sim.admin, method: 'POST', body: { server_name: 'node-2' } };
  const { metadata } = Token.parse((await sendRequest(`${endpoint}/1.0/cluster/members`, asked)).json);
  const {
    id,
    metadata: { secret },
  } = metadata;
  // Confirm that the cluster exposes the secret to the proxy.
  const listed = await sendRequest(`${endpoint}/1.0/operations?recursion=1`, { client: sim.restricted });
  expect(listed.text).toContain(secret);

  await expect.poll(() => texts.every((heard) => heard.some((text) => text.includes(id)))).toBe(true);
  for (const path of ['/1.0/operations?recursion=1', `/1.0/operations/${id}`, '/api/clusters/prod']) {
    // The list may have been cached before the token existed.
    const read = async (): Promise<string> => (await fetch(service.url + path)).text();
    await expect.poll(read).toContain(id);
    expect(await read()).not.toContain(secret);
  }
  expect(texts.join()).not.toContain(secret);
  const sockets = (await sim.control.requests()).filter(({ path }) => path.startsWith('/1.0/events'));
  expect(sockets).toHaveLength(1);
});
