import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { type Sim, startSim } from '#sim/sim.ts';
import type { LxdClient } from './client.ts';
import type { EventSocket } from './event-socket.ts';
import { connectAs, identityFor } from './testing/connect.ts';
import { startSilentServer } from './testing/servers.ts';

let sim: Sim;
let client: LxdClient;

beforeEach(async () => {
  const started = await startSim({ members: 1, speed: 10 });
  onTestFinished(() => started.close());
  sim = started;
  client = connectAs(identityFor(sim));
});

/** Opens a socket and records its events. */
function open(origin: string): EventSocket & { seen: string[] } {
  const stream = client.openEvents(origin, '/1.0/events?type=lifecycle');
  onTestFinished(stream.end);
  const seen: string[] = [];
  stream.socket.addEventListener('error', () => {});
  for (const name of ['open', 'message', 'close'] as const) {
    stream.socket.addEventListener(name, () => seen.push(name));
  }
  return { ...stream, seen };
}

describe('an event socket', () => {
  it('receives cluster events', async () => {
    const { seen } = open(sim.endpoints[0] ?? '');
    await expect.poll(() => seen).toEqual(['open']);
    await sim.control.setDescription('node-1', 'spare parts');
    await expect.poll(() => seen).toEqual(['open', 'message']);
  });

  it('responds to each ping after the events that were sent before it', async () => {
    const { seen, ping } = open(sim.endpoints[0] ?? '');
    await expect.poll(() => seen).toEqual(['open']);
    await sim.control.setDescription('node-1', 'spare parts');
    for (const name of ['first', 'second']) ping(() => seen.push(name));
    await expect.poll(() => seen).toEqual(['open', 'message', 'first', 'second']);
  });

  it('closes immediately even if the server is frozen', async () => {
    const { seen, end } = open(sim.endpoints[0] ?? '');
    await expect.poll(() => seen).toEqual(['open']);
    await sim.control.freeze('node-1');
    end();
    await expect.poll(() => seen).toEqual(['open', 'close']);
  });

  it('closes immediately during the TLS handshake', async () => {
    const { seen, end } = open(await startSilentServer());
    end();
    await expect.poll(() => seen).toEqual(['close']);
  });

  it('closes immediately while the upgrade is pending', async () => {
    const { seen, end } = open(sim.endpoints[0] ?? '');
    await sim.control.freeze('node-1');
    end();
    await expect.poll(() => seen).toEqual(['close']);
  });

  it('can be closed repeatedly', async () => {
    const { seen, end } = open(sim.endpoints[0] ?? '');
    await expect.poll(() => seen).toEqual(['open']);
    end();
    end();
    await expect.poll(() => seen).toEqual(['open', 'close']);
    end();
    expect(seen).toEqual(['open', 'close']);
  });
});
