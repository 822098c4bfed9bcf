import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { LxdClient } from '#core/lxd/client.ts';
import { toEvent } from '#core/lxd/read/events.ts';
import { connectAs, identityFor } from '#core/lxd/testing/connect.ts';
import { startSilentServer, startTlsServer } from '#core/lxd/testing/servers.ts';
import { type CertifiedKey, selfSigned } from '#core/util/self-signed.ts';
import { startSim } from '#sim/sim.ts';
import { startTime } from '#testing/time.ts';
import { type EventScope, type EventStream, listenToEvents } from './event-socket.ts';
import { frame, upgradeResponse } from './testing/websocket.ts';

const PING_INTERVAL_MS = 10_000;

/** Starts a three-member cluster and a listener that connects to `target`, or to no server if it is null. */
async function begin() {
  const time = startTime();
  const sim = await startSim({ members: 3, instances: 0, clock: time.clock });
  onTestFinished(() => sim.close());
  time.include(sim);
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const target: { origin: string | null } = { origin: sim.endpoints[0] ?? null };
  const heard: string[] = [];
  let isListening = false;
  const scopes: (EventScope | null)[] = [];
  let tries = 0;
  let bytesRead = () => 0;
  const startedMs = time.clock.nowMs();
  const eventRequests = async () =>
    (await sim.control.requests()).filter(({ path }) => path.startsWith('/1.0/events'));
  return {
    ...time,
    sim,
    stop,
    target,
    heard,
    scopes,
    /** Number of connection attempts so far. */
    tries: () => tries,
    listen(client: LxdClient = connectAs(identityFor(sim))): EventStream {
      const timed = time.through(client);
      return listenToEvents({
        client: {
          openEvents(origin, path) {
            tries += 1;
            const socket = timed.openEvents(origin, path);
            bytesRead = () => socket.bytesRead();
            return socket;
          },
        },
        pickOrigin: () => target.origin,
        isFiltered: () => true,
        onFrame(raw) {
          const event = toEvent(raw, 0);
          if (event?.type === 'lifecycle') heard.push(event.event.action);
        },
        onListening(scope) {
          isListening = scope !== null;
          scopes.push(scope);
        },
        clock: time.clock,
        random: () => 0,
        signal: stop.signal,
      });
    },
    eventRequests,
    /** The members that received an events request, in order. */
    listenedTo: async (): Promise<string[]> => (await eventRequests()).map(({ member }) => member),
    lost: (): Promise<void> => time.until(() => expect(isListening).toBe(false)),
    /** Advances the clock just past the server's next ping and waits in real time until the ping arrives. */
    async nextPing(): Promise<void> {
      const before = bytesRead();
      await time.pass(PING_INTERVAL_MS - ((time.clock.nowMs() - startedMs) % PING_INTERVAL_MS) + 1);
      await vi.waitFor(() => expect(bytesRead()).toBeGreaterThan(before), { timeout: 10_000, interval: 1 });
    },
    /** Waits for the socket to open, triggers an event and expects to receive it. */
    async expectHearing(): Promise<void> {
      await time.until(() => expect(isListening).toBe(true), 10_000);
      heard.length = 0;
      await sim.control.setDescription('node-3', `${time.clock.nowMs()}`);
      await time.until(() => expect(heard).toEqual(['cluster-member-updated']));
    },
  };
}

describe('events', () => {
  it('are received through any member', async () => {
    const { listen, eventRequests, listenedTo, expectHearing } = await begin();
    listen();
    await expectHearing();
    expect(await listenedTo()).toEqual(['node-1']);
    const paths = (await eventRequests()).map(({ path }) => path);
    expect(paths).toEqual(['/1.0/events?type=lifecycle,operation&all-projects=true']);
  });

  it('resume through another member after one dies', async () => {
    const { sim, target, listen, lost, listenedTo, expectHearing } = await begin();
    listen();
    await expectHearing();
    await sim.control.kill('node-1');
    target.origin = sim.endpoints[1] ?? null;
    await lost();
    await expectHearing();
    expect(await listenedTo()).toEqual(['node-1', 'node-2']);
  });

  it('resume through another member after disconnecting from a frozen one', async () => {
    const { sim, target, pass, listen, lost, listenedTo, expectHearing } = await begin();
    const events = listen();
    await expectHearing();
    await sim.control.freeze('node-1');
    target.origin = sim.endpoints[1] ?? null;
    events.disconnectFrom(sim.endpoints[2] ?? '');
    await pass(10_000);
    expect(await listenedTo()).toEqual(['node-1']);
    events.disconnectFrom(sim.endpoints[0] ?? '');
    await lost();
    await expectHearing();
    expect(await listenedTo()).toEqual(['node-1', 'node-2']);
  });

  it('switch members on a silent socket, but not while it pings', async () => {
    const { sim, target, pass, listen, lost, listenedTo, expectHearing, nextPing } = await begin();
    listen();
    await expectHearing();
    for (let pings = 0; pings < 30; pings += 1) await nextPing();
    expect(await listenedTo()).toEqual(['node-1']);
    await sim.control.freeze('node-1');
    target.origin = sim.endpoints[1] ?? null;
    await pass(20_000);
    expect(await listenedTo()).toEqual(['node-1']);
    await lost();
    await expectHearing();
    expect(await listenedTo()).toEqual(['node-1', 'node-2']);
  });

  it('are subscribed to as soon as a member is available', async () => {
    const { sim, target, pass, listen, expectHearing } = await begin();
    target.origin = null;
    listen();
    await pass(60_000);
    expect(await sim.control.requests()).toEqual([]);
    target.origin = sim.endpoints[1] ?? null;
    await expectHearing();
  });

  it('are received after a server rejects the upgrade', async () => {
    const { sim, pass, listen, eventRequests, expectHearing } = await begin();
    await sim.control.refuseCertificate(true);
    listen();
    await pass(5000);
    const paths = (await eventRequests()).slice(0, 2).map(({ path }) => path);
    expect(paths).toEqual([
      '/1.0/events?type=lifecycle,operation&all-projects=true',
      '/1.0/events?type=lifecycle,operation',
    ]);
    await sim.control.refuseCertificate(false);
    await expectHearing();
  });

  it('are received after a server stalls the TLS handshake', async () => {
    const { sim, target, include, listen, expectHearing } = await begin();
    const deaf = await startSilentServer();
    include({ unanswered: (origin) => (origin === deaf ? 1 : 0) });
    target.origin = deaf;
    listen();
    target.origin = sim.endpoints[0] ?? null;
    await expectHearing();
  });
});

describe('with a mock server', () => {
  let certificate: CertifiedKey;
  beforeAll(async () => {
    certificate = await selfSigned({
      commonName: 'root@test',
      usage: 'server',
      fromMs: Date.now(),
      years: 1,
    });
  });
  const connect = (): LxdClient =>
    connectAs({
      clientCertPem: certificate.certPem,
      clientKeyPem: certificate.keyPem,
      serverFingerprint: certificate.fingerprint,
    });

  /** Fails the first requests for all projects with these statuses. Null drops the connection. */
  async function listenAfter(failures: readonly (number | null)[]) {
    const test = await begin();
    const remaining = [...failures];
    const server = await startTlsServer(certificate, (socket) => {
      const request = server.received.at(-1) ?? '';
      const status = request.includes('all-projects') ? remaining.shift() : undefined;
      if (status === undefined) socket.write(upgradeResponse(request));
      else if (status === null) socket.destroy();
      else socket.write(`HTTP/1.1 ${status} Error\r\nContent-Length: 0\r\n\r\n`);
    });
    test.target.origin = server.origin;
    test.listen(connect());
    await test.until(() => expect(test.scopes).toContain('all-projects'), 20_000);
    return test.scopes;
  }

  it.each([[[null]], [[500]], [[503, 503, 503]]])(
    'keeps all projects after the failures %j',
    async (failures) => {
      expect(await listenAfter(failures)).not.toContain('default-project');
    },
  );

  it.each([400, 403, 500])(
    'falls back while it returns %i, and restores all projects without a gap',
    async (status) => {
      const scopes = await listenAfter([status, status, status]);
      expect(scopes.slice(scopes.indexOf('default-project'))).toEqual(['default-project', 'all-projects']);
    },
  );

  it('times out if the upgrade gets no response', async () => {
    const { target, include, until, tries, listen } = await begin();
    const mute = await startTlsServer(certificate, () => {});
    include({ unanswered: () => (mute.received.length === tries() ? 1 : 0) });
    target.origin = mute.origin;
    listen(connect());
    await until(() => expect(mute.received).toHaveLength(1), 0);
    await until(() => expect(mute.received).toHaveLength(2), 8000);
  });

  it('keeps listening after invalid messages', async () => {
    const { target, until, heard, listen } = await begin();
    const nonsense = [
      'not json',
      '',
      'null',
      '[]',
      '{"type":"lifecycle"}',
      '{"type":"lifecycle","metadata":{"action":5}}',
      '{"type":"operation","metadata":{"action":"cluster-member-added"}}',
      '{"type":"lifecycle","metadata":{"action":"instance-started"}}',
    ].map((text) => frame('text', text));
    const event = '{"type":"lifecycle","metadata":{"action":"cluster-member-added"},"more":[1]}';
    const server = await startTlsServer(certificate, (socket, number) => {
      socket.write(upgradeResponse(server.received[number - 1] ?? ''));
      socket.write(Buffer.concat([...nonsense, frame('binary', event), frame('text', event)]));
    });
    target.origin = server.origin;
    listen(connect());
    await until(() => expect(heard).toEqual(['instance-started', 'cluster-member-added']));
    expect(server.connections()).toBe(1);
  });

  it('reconnects after an oversized message', async () => {
    const { target, include, until, listen } = await begin();
    const server = await startTlsServer(certificate, (socket, number) => {
      // The second chunk is the end of the first connection.
      if (number > 2) return;
      socket.write(upgradeResponse(server.received[0] ?? ''));
      const endless = Buffer.alloc(10);
      endless.writeUInt8(0x81, 0);
      endless.writeUInt8(127, 1);
      endless.writeBigUInt64BE(2n ** 40n, 2);
      socket.write(endless);
    });
    include({ unanswered: () => (server.connections() > 1 ? 1 : 0) });
    target.origin = server.origin;
    listen(connect());
    await until(() => expect(server.connections()).toBe(2));
  });
});

async function beginSlowly() {
  const started = await begin();
  await started.sim.control.freeze('node-1');
  started.listen();
  await started.pass(3500);
  await started.sim.control.thaw('node-1');
  await started.until(() => expect(started.scopes).toEqual(['all-projects']));
  return started;
}

it('replaces a socket that opened too slowly to cover all projects, and keeps a prompt one', async () => {
  const { pass, scopes, expectHearing } = await beginSlowly();
  await pass(20_000);
  expect(scopes).toEqual(['all-projects', 'all-projects']);
  await expectHearing();
});

it('keeps a slowly opened socket until its replacement is open', async () => {
  const { sim, pass, scopes, tries, expectHearing } = await beginSlowly();
  await sim.control.refuseCertificate(true);
  await pass(6000);
  expect([tries(), scopes]).toEqual([2, ['all-projects']]);
  await expectHearing();
  await sim.control.refuseCertificate(false);
  await pass(11_000);
  expect(scopes).toEqual(['all-projects', 'all-projects']);
});

it('closes everything and receives no events once stopped', async () => {
  const { sim, pass, stop, heard, listen, listenedTo, expectHearing } = await begin();
  listen();
  await expectHearing();
  stop.abort();
  heard.length = 0;
  await sim.control.setDescription('node-1', 'too late');
  await sim.control.kill('node-1');
  await pass(60_000);
  expect(heard).toEqual([]);
  expect(await listenedTo()).toEqual(['node-1']);
});
