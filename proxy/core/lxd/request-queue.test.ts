import { describe, expect, it, onTestFinished } from 'vitest';
import { startSim } from '#sim/sim.ts';
import { fakeClock } from '#sim/testing/fake-clock.ts';
import { connectAs, identityFor } from './testing/connect.ts';

const DEADLINE = { deadlineMs: 30_000 };

/** Returns a client with one open connection to a server that has since replaced its certificate. */
async function begin() {
  const clock = fakeClock();
  const sim = await startSim({ members: 1, instances: 0, clock });
  onTestFinished(() => sim.close());
  const identity = identityFor(sim);
  const client = connectAs(identity);
  const [origin = ''] = sim.endpoints;
  const get = async (options = DEADLINE): Promise<unknown> => {
    const response = await client.get(origin, '/1.0', options);
    return response.ok ? response.value.status : response.error.kind;
  };
  await get();
  const serverFingerprint = await sim.control.updateCertificate();
  const hasSeenMismatch = () => expect.poll(() => client.pinMismatches().has(origin)).toBe(true);
  // From now on, the server responds only when the clock advances.
  await sim.control.slow('node-1', 1000);
  const respond = <T>(request: Promise<T>): Promise<T> => {
    const timer = setInterval(() => clock.step(1000), 1);
    return request.finally(() => clearInterval(timer));
  };
  return { sim, client, get, respond, hasSeenMismatch, renewed: { ...identity, serverFingerprint } };
}

describe('after the server replaced its certificate, a request', () => {
  it('waits for a busy connection that passed the pin check, and the mismatch is still recorded', async () => {
    const { get, respond, hasSeenMismatch } = await begin();
    const all = Promise.all([get(), get(), get()]);
    await hasSeenMismatch();
    expect(await respond(all)).toEqual([200, 200, 200]);
  });

  it('reports the mismatch if that connection stays busy or closes', async () => {
    const { sim, client, get, hasSeenMismatch } = await begin();
    const holder = new AbortController();
    const busy = client.get(sim.endpoints[0] ?? '', '/1.0', { ...DEADLINE, signal: holder.signal });
    const waiting = get();
    await hasSeenMismatch();
    expect(await get({ deadlineMs: 20 })).toBe('pin-mismatch');
    holder.abort();
    await busy;
    expect(await waiting).toBe('pin-mismatch');
  });

  it('fails at once if it is a write', async () => {
    const { sim, client, get, respond } = await begin();
    const busy = get();
    const write = await client.send(sim.endpoints[0] ?? '', 'PATCH', '/1.0', {});
    expect(write).toMatchObject({ error: { kind: 'pin-mismatch' } });
    expect(await respond(busy)).toBe(200);
  });

  it('keeps that connection open if it gives up after the wait', async () => {
    const { sim, client, get, respond, hasSeenMismatch } = await begin();
    const [first, impatient] = [get(), new AbortController()];
    const second = client.get(sim.endpoints[0] ?? '', '/1.0', { ...DEADLINE, signal: impatient.signal });
    await hasSeenMismatch();
    await respond(first);
    impatient.abort();
    expect(await second).toMatchObject({ error: { kind: 'pin-mismatch' } });
    expect(await respond(get())).toBe(200);
  });

  it('continues on a new connection once the certificate is pinned', async () => {
    const { sim, client, get, hasSeenMismatch, renewed } = await begin();
    const both = Promise.all([get(), get()]);
    await hasSeenMismatch();
    await sim.control.slow('node-1', 0);
    client.use(renewed);
    expect(await both).toEqual([200, 200]);
  });
});
