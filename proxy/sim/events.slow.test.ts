import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import type { RawData } from 'ws';
import { waitFor } from '../testing/wait-for.ts';
import { startSim } from './sim.ts';
import type { PemPair, Sim } from './sim.ts';
import { sendRequest, error } from './testing/client.ts';
import type { VersionName } from './versions.ts';

let sim: Sim;
let sockets: WebSocket[] = [];

const start = async (version: VersionName): Promise<void> => {
  sim = await startSim({ members: 3, speed: 50, version, instances: 0 });
};
afterEach(async () => {
  for (const socket of sockets) socket.terminate();
  sockets = [];
  await sim.close();
});

function connect(query: string, client?: PemPair, member = 1): WebSocket {
  const url = `${sim.endpoints[member - 1]}/1.0/events${query}`.replace('https:', 'wss:');
  const socket = new WebSocket(url, {
    rejectUnauthorized: false,
    ...(client ? { cert: client.certPem, key: client.keyPem } : {}),
  });
  socket.on('error', () => {});
  sockets.push(socket);
  return socket;
}

const parsed = (data: RawData): unknown => JSON.parse(Buffer.isBuffer(data) ? data.toString() : '');

const opened = (socket: WebSocket): Promise<void> =>
  new Promise((resolve, reject) => {
    socket.once('open', resolve);
    socket.once('error', reject);
  });

describe('cluster events', () => {
  beforeEach(() => start('lxd-5.21'));

  it('are delivered through other members', async () => {
    const socket = connect('?type=lifecycle,operation', sim.viewer, 3);
    const frames: unknown[] = [];
    socket.on('message', (data) => frames.push(parsed(data)));
    await opened(socket);
    await sim.control.evacuate('node-2');
    await waitFor(() => expect(frames).toHaveLength(4));
    expect(frames).toMatchObject([
      { type: 'operation', location: 'node-2', metadata: { status: 'Pending', status_code: 105 } },
      { type: 'operation', metadata: { status: 'Running', description: 'Evacuating cluster member' } },
      { type: 'lifecycle', project: 'default', metadata: { action: 'cluster-member-evacuated' } },
      { type: 'operation', metadata: { status: 'Success', status_code: 200 } },
    ]);
  });

  it('are filtered by the requested types', async () => {
    const socket = connect('?type=lifecycle', sim.viewer);
    const frames: unknown[] = [];
    socket.on('message', (data) => frames.push(parsed(data)));
    await opened(socket);
    await sim.control.evacuate('node-2');
    await waitFor(() => expect(frames).toMatchObject([{ type: 'lifecycle' }]));
  });

  it('are accompanied by repeated pings', async () => {
    const socket = connect('?type=lifecycle', sim.viewer);
    const pinged = vi.fn();
    socket.on('ping', pinged);
    await opened(socket);
    await waitFor(() => expect(pinged.mock.calls.length).toBeGreaterThan(2));
  });

  it.each([
    ['no certificate', '?type=lifecycle', false, 403],
    ['a privileged type for a restricted client', '?type=lifecycle,logging', true, 403],
    ['an unknown type', '?type=weather&all-projects=true', true, 400],
    ['both project and all-projects', '?project=default&all-projects=true', true, 400],
  ])('are denied for %s', async (_why, query, trusted, status) => {
    await expect(opened(connect(query, trusted ? sim.restricted : undefined))).rejects.toThrow(
      String(status),
    );
  });
});

it('LXD 5.0 rejects a privileged event type with 500', async () => {
  await start('lxd-5.0');
  await expect(opened(connect('?type=logging', sim.restricted))).rejects.toThrow('500');
});

describe('GET /1.0/events without an upgrade', () => {
  const project = (name: string) => `User does not have permission for project "${name}"`;
  it.each([
    ['lxd-5.0', '?type=logging', 500, 'Forbidden'],
    ['lxd-5.0', '?type=weather', 500, '"weather" isn\'t a supported event type'],
    ['incus-6', '', 403, project('default')],
    ['incus-6', '?type=logging', 403, project('default')],
    ['incus-6', '?type=weather', 403, project('default')],
    ['incus-6', '?type=logging&all-projects=true', 403, 'Forbidden'],
  ] as const)('on %s with %j is rejected with %i', async (version, query, status, text) => {
    await start(version);
    const reply = await sendRequest(`${sim.endpoints[0]}/1.0/events${query}`, { client: sim.restricted });
    expect([reply.status, reply.json]).toEqual([status, error(status, text)]);
  });
});

describe('a socket', () => {
  beforeEach(() => start('lxd-5.21'));

  it('stays open and silent while its member is frozen', async () => {
    const socket = connect('?type=lifecycle', sim.viewer, 2);
    await new Promise((resolve) => socket.once('ping', resolve));
    await sim.control.freeze('node-2');
    const heard = vi.fn();
    socket.on('ping', heard).on('pong', heard).on('message', heard).on('close', heard);
    const other = connect('?type=lifecycle', sim.viewer, 1);
    const pingedElsewhere = vi.fn();
    other.on('ping', pingedElsewhere);
    await opened(other);
    socket.ping();
    await sim.control.setDescription('node-1', 'changed');
    await waitFor(() => expect(pingedElsewhere.mock.calls.length).toBeGreaterThan(2));
    expect(heard).not.toHaveBeenCalled();
    await sim.control.thaw('node-2');
    await waitFor(() => expect(heard).toHaveBeenCalled());
  });

  it('ends without a close frame when its member is killed', async () => {
    const socket = connect('?type=lifecycle', sim.viewer, 2);
    await opened(socket);
    const closed = new Promise((resolve) => socket.once('close', resolve));
    await sim.control.kill('node-2');
    expect(await closed).toBe(1006);
  });
});
