/** Every request settles by its deadline, regardless of the server's behavior. */

import { once } from 'node:events';
import { performance } from 'node:perf_hooks';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Sim, startSim } from '#sim/sim.ts';
import { selfSigned } from '../util/self-signed.ts';
import type { FailureKind } from '../wire/snapshot.ts';
import type { LxdClient } from './client.ts';
import { connectAs, identityFor } from './testing/connect.ts';
import {
  type HeldRelay,
  CLOSED_ORIGIN,
  httpResponse,
  startSilentServer,
  startHeldRelay,
  startTlsServer,
} from './testing/servers.ts';

/** Can be generous, because these servers would otherwise hang forever. */
const TOLERANCE_MS = 400;
/** For requests whose deadline is not under test. */
const LONG_MS = 60_000;

const serverCertificate = () =>
  selfSigned({ commonName: 'root@test', usage: 'server', fromMs: Date.now(), years: 1 });

let sim: Sim;
let member: string;
let client: LxdClient;

beforeEach(async () => {
  const started = await startSim({ members: 1, speed: 10 });
  onTestFinished(() => started.close());
  sim = started;
  member = sim.endpoints[0] ?? '';
  client = connectAs(identityFor(sim));
});

/** `awakeMs` is `afterMs` minus the time that a busy machine did not schedule this process. */
type Ended = { kind: FailureKind | 'ok'; afterMs: number; awakeMs: number };

const TICK_MS = 10;

async function ask(origin: string, deadlineMs: number, signal?: AbortSignal): Promise<Ended> {
  const startedMs = performance.now();
  let awakeMs = 0;
  // A late tick still counts only once.
  const ticking = setInterval(() => {
    awakeMs += TICK_MS;
  }, TICK_MS);
  const options = signal === undefined ? { deadlineMs } : { deadlineMs, signal };
  const answer = await client.get(origin, '/1.0', options);
  clearInterval(ticking);
  const afterMs = performance.now() - startedMs;
  return { kind: answer.ok ? 'ok' : answer.error.kind, afterMs, awakeMs };
}

function expectAt(ended: Ended, kind: FailureKind, dueMs: number): void {
  expect(ended.kind).toBe(kind);
  expect(ended.afterMs).toBeGreaterThan(dueMs - 20);
  expect(ended.awakeMs).toBeLessThan(dueMs + TOLERANCE_MS);
}

describe('a stalled TLS handshake', () => {
  it('fails with tls-timeout if the deadline is long enough', async () => {
    expectAt(await ask(await startSilentServer(), 3000), 'tls-timeout', 1500);
  });

  it('fails with tls-timeout if the event loop is blocked past both deadlines', async () => {
    const deadlineMs = 1600;
    const answer = ask(await startSilentServer(), deadlineMs);
    await nextTurn();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, deadlineMs + 100);
    expect((await answer).kind).toBe('tls-timeout');
  });

  it('fails with timeout at a shorter deadline', async () => {
    expectAt(await ask(await startSilentServer(), 200), 'timeout', 200);
  });
});

describe('a slow connection attempt', () => {
  let relay: HeldRelay;

  beforeEach(async () => {
    const certificate = await serverCertificate();
    const server = await startTlsServer(certificate, (socket) => void socket.write(httpResponse('{}')));
    relay = await startHeldRelay(server.origin);
    client = connectAs({ ...identityFor(sim), serverFingerprint: certificate.fingerprint });
  });

  it('is reused by the next request after a TLS timeout', async () => {
    expect((await ask(relay.origin, LONG_MS)).kind).toBe('tls-timeout');
    const next = ask(relay.origin, LONG_MS);
    relay.release();
    expect((await next).kind).toBe('ok');
    expect(relay.connections()).toBe(1);
  });

  it('is reused by the next request after a missed deadline', async () => {
    expect((await ask(relay.origin, 100)).kind).toBe('timeout');
    relay.release();
    await vi.waitUntil(() => client.serverNotAfterMs() !== null, LONG_MS);
    expect((await ask(relay.origin, LONG_MS)).kind).toBe('ok');
    expect(relay.connections()).toBe(1);
  });
});

it('fails immediately on a closed port', async () => {
  expectAt(await ask(CLOSED_ORIGIN, LONG_MS), 'refused', 0);
});

it('times out at the deadline if a connected server freezes', async () => {
  expect((await ask(member, LONG_MS)).kind).toBe('ok');
  await sim.control.freeze('node-1');
  expectAt(await ask(member, 300), 'timeout', 300);
});

it('times out at the deadline if the body stalls', async () => {
  await sim.control.garbage('node-1', 'stall');
  expectAt(await ask(member, 300), 'timeout', 300);
});

it('limits a retry to the remaining time', async () => {
  const certificate = await serverCertificate();
  const { origin, received } = await startTlsServer(certificate, (socket, request) => {
    if (request === 1) setTimeout(() => socket.destroy(), 600);
  });
  client = connectAs({ ...identityFor(sim), serverFingerprint: certificate.fingerprint });
  expectAt(await ask(origin, 1100), 'timeout', 1100);
  expect(received).toHaveLength(2);
});

describe('an aborted request', () => {
  it('returns immediately', async () => {
    await sim.control.freeze('node-1');
    const abort = new AbortController();
    const pending = ask(member, LONG_MS, abort.signal);
    abort.abort();
    expectAt(await pending, 'timeout', 0);
  });

  it('is not sent if it was aborted beforehand', async () => {
    expect((await ask(member, LONG_MS)).kind).toBe('ok');
    expectAt(await ask(member, LONG_MS, AbortSignal.abort()), 'timeout', 0);
    expect(await sim.control.requests()).toHaveLength(1);
  });

  it('does not affect the next request', async () => {
    await sim.control.freeze('node-1');
    expect((await ask(member, 100)).kind).toBe('timeout');
    await sim.control.thaw('node-1');
    expect((await ask(member, LONG_MS)).kind).toBe('ok');
  });
});

it('accepts a response that arrived in time while the event loop was blocked', async () => {
  const certificate = await serverCertificate();
  const step = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(new URL('testing/delayed-response.ts', import.meta.url), {
    workerData: { ...certificate, step },
  });
  onTestFinished(async () => {
    await worker.terminate();
  });
  const [{ port }] = await once(worker, 'message');
  const origin = `https://127.0.0.1:${port}`;
  const own = connectAs({ ...identityFor(sim), serverFingerprint: certificate.fingerprint });
  expect(await own.get(origin, '/1.0', { deadlineMs: LONG_MS })).toMatchObject({ ok: true });

  Atomics.store(step, 0, 1);
  const isAsked = once(worker, 'message');
  const deadlineMs = 500;
  const startedMs = performance.now();
  const answer = own.get(origin, '/1.0', { deadlineMs });
  await isAsked;
  // Blocks this thread until the response has arrived and the deadline has long passed.
  Atomics.store(step, 0, 2);
  Atomics.notify(step, 0);
  Atomics.wait(step, 0, 2);
  while (performance.now() < startedMs + deadlineMs + 100);
  expect(await answer).toMatchObject({ ok: true, value: { status: 200 } });
});

describe('a read that spans a pause of this process', () => {
  /** The pause occurs while the server has the first request. */
  async function read(deadlineMs: number, respond: (request: number) => string | null) {
    const certificate = await serverCertificate();
    const now = performance.now.bind(performance);
    const { origin, received } = await startTlsServer(certificate, (socket, request) => {
      if (request === 1) vi.spyOn(performance, 'now').mockImplementation(() => now() + 8000);
      const body = respond(request);
      if (body !== null) socket.write(httpResponse(body));
    });
    onTestFinished(() => void vi.restoreAllMocks());
    const own = connectAs({ ...identityFor(sim), serverFingerprint: certificate.fingerprint });
    return { result: await own.get(origin, '/1.0', { deadlineMs }), received };
  }

  it('is repeated, and the pause does not count as latency', async () => {
    const { result } = await read(LONG_MS, String);
    expect(result).toMatchObject({ value: { body: Buffer.from('2') } });
    expect(result.ok && result.value.ms).toBeLessThan(8000);
  });

  it('times out without a second request if the server hangs', { tags: 'slow' }, async () => {
    const { result, received } = await read(1000, () => null);
    expect(result).toMatchObject({ error: { kind: 'timeout' } });
    expect(received).toHaveLength(1);
  });
});
