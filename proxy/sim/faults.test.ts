import https from 'node:https';
import tls from 'node:tls';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { waitFor } from '../testing/wait-for.ts';
import { garbageKinds } from './garbage.ts';
import type { GarbageKind } from './garbage.ts';
import { startSim } from './sim.ts';
import type { Sim, SimOptions } from './sim.ts';
import { sendRequest, error } from './testing/client.ts';

let sim: Sim;
const start = async (options: SimOptions = {}): Promise<void> => {
  sim = await startSim({ members: 3, speed: 20, ...options });
};
const at = (path: string, member = 1): string => `${sim.endpoints[member - 1]}${path}`;
const membersPath = '/1.0/cluster/members?recursion=1';

afterEach(() => sim.close());

describe('a frozen member', () => {
  beforeEach(() => start());

  it('accepts TCP and never finishes TLS, until it is thawed', async () => {
    await sim.control.freeze('node-2');
    const socket = tls.connect({
      host: '127.0.0.1',
      port: Number(new URL(at('/', 2)).port),
      rejectUnauthorized: false,
    });
    const secured = vi.fn();
    socket.once('secureConnect', secured);
    await new Promise((resolve) => socket.once('connect', resolve));
    await expect(sendRequest(at('/1.0', 2), { timeoutMs: 300 })).rejects.toMatchObject({ code: 'ETIMEDOUT' });
    expect(secured).not.toHaveBeenCalled();
    await sim.control.thaw('node-2');
    await waitFor(() => expect(secured).toHaveBeenCalled());
    socket.destroy();
  });

  it('holds requests on keep-alive connections until it is thawed', async () => {
    const agent = new https.Agent({ keepAlive: true });
    const client = sim.restricted;
    await sendRequest(at('/1.0', 2), { client, agent });
    await sim.control.freeze('node-2');
    await sim.control.clearRequests();
    const answered = vi.fn();
    const pending = sendRequest(at('/1.0', 2), { client, agent }).then(answered);
    await waitFor(async () => expect(await sim.control.requests()).toHaveLength(1));
    await expect(sendRequest(at('/1.0', 2), { client, timeoutMs: 200 })).rejects.toMatchObject({
      code: 'ETIMEDOUT',
    });
    expect(answered).not.toHaveBeenCalled();
    await sim.control.thaw('node-2');
    await pending;
    expect(answered).toHaveBeenCalledWith(expect.objectContaining({ status: 200 }));
    agent.destroy();
  });
});

describe('quorum loss', () => {
  it('/1.0 still serves the local configuration while database requests fail', { tags: 'slow' }, async () => {
    // The first error is returned for 4 s at speed 1. Two connections must fit in that window, even on a busy
    // machine.
    await start({ version: 'lxd-5.0', speed: 5 });
    const killed = await sim.control.loseQuorum();
    expect(killed).toHaveLength(2);
    expect(killed[0]).toBe('node-1');
    const survivor = (await sim.control.members()).find(({ power }) => power === 'up')?.url ?? '';
    const client = sim.admin;
    const server = await sendRequest(`${survivor}/1.0`, { client });
    expect(server.json).toMatchObject({
      metadata: { auth: 'trusted', environment: { server_clustered: true } },
    });
    expect(server.text).not.toContain('images.auto_update_interval');
    expect((await sendRequest(survivor + membersPath, { client })).json).toEqual(
      error(
        503,
        'Failed to begin transaction: failed to create dqlite connection: no available dqlite leader server found',
      ),
    );
    expect((await sendRequest(survivor + membersPath, { client })).json).toEqual(
      error(500, 'context deadline exceeded'),
    );
    await sim.control.mend();
    expect((await sendRequest(survivor + membersPath, { client })).status).toBe(200);
  });
});

describe('the garbage fault', () => {
  const seen: Record<
    GarbageKind,
    (reply: Promise<Awaited<ReturnType<typeof sendRequest>>>) => Promise<void>
  > = {
    'not-json': async (reply) => expect(await reply).toMatchObject({ status: 200, json: undefined }),
    'truncated-json': async (reply) => expect(await reply).toMatchObject({ status: 200, json: undefined }),
    'wrong-shape': async (reply) =>
      expect(await reply).toMatchObject({ json: { metadata: { members: 42 } } }),
    'html-502': async (reply) =>
      expect(await reply).toMatchObject({ status: 502, headers: { 'content-type': 'text/html' } }),
    'huge-body': (reply) => expect(reply).rejects.toMatchObject({ code: 'ETIMEDOUT' }),
    'wrong-length': (reply) => expect(reply).rejects.toMatchObject({ code: 'ECONNRESET' }),
    stall: (reply) => expect(reply).rejects.toMatchObject({ code: 'ETIMEDOUT' }),
    reset: (reply) => expect(reply).rejects.toMatchObject({ code: 'ECONNRESET' }),
  };

  it.each([...garbageKinds])('%s affects only the target member, until it is cleared', async (kind) => {
    await start();
    await sim.control.garbage('node-2', kind);
    const client = sim.restricted;
    const neverEnds = kind === 'huge-body' || kind === 'stall';
    const timeout = neverEnds ? { timeoutMs: kind === 'stall' ? 500 : 20 } : {};
    await seen[kind](sendRequest(at(membersPath, 2), { client, ...timeout }));
    expect((await sendRequest(at(membersPath, 1), { client })).status).toBe(200);
    await sim.control.garbage('node-2', null);
    expect((await sendRequest(at(membersPath, 2), { client })).status).toBe(200);
  });
});

describe('a slow member', () => {
  it('responds late without delaying other members', async () => {
    await start();
    await sim.control.slow('node-2', 5000);
    const client = sim.restricted;
    await expect(sendRequest(at(membersPath, 2), { client, timeoutMs: 300 })).rejects.toMatchObject({
      code: 'ETIMEDOUT',
    });
    expect((await sendRequest(at(membersPath, 1), { client })).status).toBe(200);
    await sim.control.slow('node-2', 0);
    expect((await sendRequest(at(membersPath, 2), { client })).status).toBe(200);
  });
});

describe('a forwarded member state request', () => {
  it('returns 503 if the target is down', async () => {
    await start({ version: 'lxd-6' });
    await sim.control.kill('node-3');
    expect(
      (await sendRequest(at('/1.0/cluster/members/node-3/state'), { client: sim.restricted })).json,
    ).toEqual(error(503, 'Missing event connection with target cluster member'));
  });

  it('waits until a frozen target is thawed', async () => {
    await start({ version: 'incus-6' });
    await sim.control.freeze('node-3');
    const path = at('/1.0/cluster/members/node-3/state');
    await expect(sendRequest(path, { client: sim.restricted, timeoutMs: 200 })).rejects.toMatchObject({
      code: 'ETIMEDOUT',
    });
    const pending = sendRequest(path, { client: sim.restricted });
    await sim.control.thaw('node-3');
    expect((await pending).status).toBe(200);
  });
});

it('reading an operation fails while its member is down, and returns 404 afterward', async () => {
  await start();
  const { control } = sim;
  const id = await control.startOperation({ member: 'node-2', description: 'Copying it', seconds: 600 });
  const look = async () => (await sendRequest(at(`/1.0/operations/${id}`), { client: sim.admin })).status;
  expect(await look()).toBe(200);
  await control.kill('node-2');
  expect([500, 503]).toContain(await look());
  await control.start('node-2');
  await waitFor(async () => expect(await look()).toBe(404));
});

describe('an impossible control command', () => {
  it('is rejected with an error kind', async () => {
    await start();
    const { control } = sim;
    await expect(control.kill('nobody')).rejects.toMatchObject({ kind: 'unknown-member' });
    await control.kill('node-2');
    await expect(control.freeze('node-2')).rejects.toMatchObject({ kind: 'not-possible' });
    await expect(control.rename('node-2', 'node-3')).rejects.toMatchObject({ kind: 'not-possible' });
    await expect(control.add('node-3')).rejects.toMatchObject({ kind: 'not-possible' });
    await expect(control.changeLeader('node-2')).rejects.toMatchObject({ kind: 'not-possible' });
  });
});
