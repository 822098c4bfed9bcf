/** End-to-end alert delivery to real receivers on the loopback address, including failures and restarts. */
import { once } from 'node:events';
import { type ServerResponse, createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { SMTPServer } from 'smtp-server';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { NOW_MS, offline, silent, snapshotOf, threeHealthy } from '../../domain/testing/snapshots.ts';
import { openSqlite } from '../../history/sqlite.ts';
import type { HistoryStore } from '../../history/store.ts';
import { valueOf } from '../../history/testing/store-suite.ts';
import { AlertMessage } from '../../wire/alerts.ts';
import { type Alerts, type AlertsDeps, startAlerts } from './alerts.ts';
import type { AlertChannel } from '../../config/config.ts';
import { startSharedAlerts } from './shared-alerts.ts';
import { type Send, send } from './send.ts';

const HOUR = 3_600_000;
const startedMs = performance.now();
let skippedMs = 0;
const now = (): number => Math.round(NOW_MS + performance.now() - startedMs + skippedMs);
const LONG = { rollCallIntervalMs: 1000 * HOUR, probeIntervalMs: 1000 * HOUR };

let isDown: boolean;
let store: HistoryStore;
let running: Alerts[];
let closing: (() => unknown)[];
beforeEach(async () => {
  isDown = false;
  skippedMs = 0;
  store = valueOf(await openSqlite(':memory:'));
  running = [];
  closing = [];
});
afterEach(async () => {
  for (const alerts of running) alerts.stop();
  for (const close of closing) close();
  await store.close();
});

const cluster = {
  key: 'prod',
  view: () => {
    const members = threeHealthy().map((each) =>
      isDown && each.server_name === 'node-2'
        ? offline('node-2', 0, { roles: each.roles, probe: silent() })
        : each,
    );
    return { snapshot: snapshotOf({ members, ...LONG }) };
  },
};

const channel = (name: string, url: string, differs: Partial<AlertChannel> = {}): AlertChannel => ({
  name,
  type: 'webhook',
  url,
  to: '',
  from: '',
  secret: null,
  levels: null,
  clusters: null,
  members: null,
  ...differs,
});

const depsOf = (channels: AlertChannel[], differs: Partial<AlertsDeps> = {}): AlertsDeps => ({
  settings: { channels, afterMs: 30, aliveUrl: null },
  clusters: { all: () => [cluster] },
  store,
  publicUrl: 'https://rollcall.example.org',
  send: (to, message, stopping) => send(to, message, stopping, 200),
  log: { error: () => {}, warn: () => {} },
  now,
  checkIntervalMs: 5,
  retryDelayMs: 5,
  ...differs,
});

async function start(channels: AlertChannel[], differs: Partial<AlertsDeps> = {}): Promise<Alerts> {
  const alerts = await startAlerts(depsOf(channels, differs));
  running.push(alerts);
  return alerts;
}

/** Starts a webhook receiver that uses the given handlers for its first requests, then accepts all others. */
async function receive(...answers: ((response: ServerResponse) => unknown)[]) {
  const messages: AlertMessage[] = [];
  const server = createServer((request, response) => {
    let body = '';
    request.on('data', (part: Buffer) => (body += part.toString()));
    request.on('end', () => {
      const answer = answers.shift();
      if (answer === undefined) {
        messages.push(AlertMessage.parse(JSON.parse(body)));
        response.end();
      } else answer(response);
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  closing.push(
    () => server.close(),
    () => server.closeAllConnections(),
  );
  return { url: `http://127.0.0.1:${portOf(server.address())}/hook`, messages };
}
const portOf = (address: AddressInfo | string | null): number =>
  typeof address === 'object' ? (address?.port ?? 0) : 0;
const told = (messages: readonly AlertMessage[]) => messages.map(({ kind }) => kind);

it('tells a mailbox and a webhook what began and what is over', async () => {
  const mails: string[] = [];
  const smtp = new SMTPServer({
    authOptional: true,
    disabledCommands: ['STARTTLS'],
    onData(stream, _session, done) {
      let mail = '';
      stream.on('data', (part: Buffer) => (mail += part.toString()));
      stream.on('end', () => {
        // Undo quoted-printable line folding.
        mails.push(mail.replaceAll('=\r\n', ''));
        done();
      });
    },
  });
  const server = smtp.listen(0, '127.0.0.1');
  await once(server, 'listening');
  closing.push(() => smtp.close(() => {}));
  const hook = await receive();
  const mail = { type: 'email', to: 'ops@example.org', from: 'rollcall@example.org' } as const;
  const alerts = await start(
    [channel('mail', `smtp://127.0.0.1:${portOf(server.address())}`, mail), channel('hook', hook.url)],
    { send },
  );
  isDown = true;
  await expect.poll(() => told(hook.messages)).toEqual(['began']);
  await expect.poll(() => mails.length).toBe(1);
  expect(mails[0]).toMatch(/^To: ops@example\.org\r$/m);
  expect(mails[0]).toMatch(/^Subject: prod is degraded\r$/m);
  expect(mails[0]).toContain('https://rollcall.example.org/clusters/prod?');
  expect(hook.messages[0]?.text).toContain(
    'Quorum holds, 2 of 3 voters up: losing one more stops the cluster database.',
  );
  isDown = false;
  await expect.poll(() => told(hook.messages)).toEqual(['began', 'ended']);
  await expect.poll(() => mails[1]).toMatch(/^Subject: prod: resolved after/m);
  expect(alerts.state().alerts).toMatchObject([{ members: ['node-2'], endedAtMs: expect.any(Number) }]);
});

it('tries again until it is taken, and keeps the order', async () => {
  const hook = await receive(
    (response) => response.writeHead(500).end(),
    (response) => response.writeHead(429, { 'retry-after': '1' }).end(),
    (response) => response.socket?.destroy(),
    (response) => response.writeHead(302, { location: '/elsewhere' }).end(),
    () => 'it hangs',
  );
  await start([channel('hook', hook.url)]);
  isDown = true;
  await expect.poll(async () => valueOf(await store.records()).length).toBe(2);
  isDown = false;
  await expect.poll(() => told(hook.messages)).toEqual(['began', 'ended']);
  await expect.poll(async () => valueOf(await store.records()).map(({ kind }) => kind)).toEqual(['alert']);
});

it('says by the others what has not arrived for an hour', async () => {
  const hook = await receive();
  const away = await receive();
  const alerts = await start([
    channel('away', 'http://127.0.0.1:1/'),
    channel('hook', hook.url),
    channel('third', away.url),
  ]);
  isDown = true;
  await expect.poll(() => alerts.state().channels[0]?.problem).toBe('connection failed: ECONNREFUSED');
  await expect
    .poll(() => alerts.state().channels)
    .toMatchObject([{ waiting: 1 }, { waiting: 0, problem: null }, {}]);
  skippedMs = HOUR;
  await expect
    .poll(() => hook.messages.find(({ kind }) => kind === 'undelivered')?.title)
    .toBe('Alerts cannot be delivered to away');
});

it.each([0, 1, 2, 3, 4])('loses nothing when it is killed after step %i', async (steps) => {
  const received: AlertMessage[] = [];
  const take: Send = async (_channel, message) => {
    received.push(message);
    return { ok: true, value: undefined };
  };
  let taken = 0;
  /** Simulates a killed process: after the given number of steps, no operation completes. */
  const unlessKilled = <T>(work: () => Promise<T>): Promise<T> =>
    taken++ < steps ? work() : new Promise(() => {});
  const channels = [channel('hook', 'http://127.0.0.1:1/')];
  const first = await start(channels, {
    store: { ...store, putRecords: (...args) => unlessKilled(() => store.putRecords(...args)) },
    send: (...args) => unlessKilled(() => take(...args)),
  });
  isDown = true;
  await expect.poll(() => taken).toBeGreaterThan(Math.min(steps, 2));
  first.stop();
  await start(channels, { send: take });
  await expect.poll(() => received.length).toBeGreaterThan(0);
  isDown = false;
  await expect.poll(() => told(received).at(-1)).toBe('ended');
  // A redelivered message has the same ID.
  expect(new Set(received.map(({ id }) => id)).size).toBe(2);
});

it('tells nothing that is silenced, and tells it when the silence is ended', async () => {
  const hook = await receive();
  const alerts = await start([channel('hook', hook.url)]);
  const silence = alerts.silence(
    { cluster: 'prod', member: 'node-2', fromMs: now(), toMs: now() + HOUR, why: 'new disk' },
    'ana',
  );
  isDown = true;
  const seen = now();
  await expect.poll(() => now() - seen).toBeGreaterThan(200);
  expect(hook.messages).toEqual([]);
  expect(alerts.state().silences).toEqual([{ ...silence, by: 'ana' }]);
  alerts.unsilence(silence);
  await expect.poll(() => told(hook.messages)).toEqual(['began']);
});

it('asks the address that waits for it each minute, while everybody can be told', async () => {
  let asked = 0;
  const server = createServer((_request, response) => {
    asked += 1;
    response.end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  closing.push(() => server.close());
  const settings = {
    channels: [channel('away', 'http://127.0.0.1:1/')],
    afterMs: 30,
    aliveUrl: `http://127.0.0.1:${portOf(server.address())}/`,
  };
  const alerts = await start([], { settings });
  await expect.poll(() => asked).toBe(1);
  skippedMs += 60_000;
  await expect.poll(() => asked).toBe(2);
  // Pings continue after the clock is set back by a day.
  skippedMs -= 24 * HOUR;
  await expect.poll(() => asked).toBe(3);
  isDown = true;
  await expect.poll(() => alerts.state().channels[0]?.problem).not.toBeNull();
  skippedMs += 60_000;
  const seenMs = now();
  await expect.poll(() => now() - seenMs).toBeGreaterThan(100);
  expect(asked).toBe(3);
});

it('lets go of what went on in a cluster that the settings no longer name', async () => {
  const hook = await receive();
  let clusters = [cluster];
  const alerts = await start([channel('hook', hook.url)], { clusters: { all: () => clusters } });
  isDown = true;
  await expect.poll(() => told(hook.messages)).toEqual(['began']);
  clusters = [];
  await expect.poll(() => alerts.state().alerts[0]?.endedAtMs).not.toBeNull();
});

describe('of two Rollcalls on one database', () => {
  const startTwo = async (url: string) => {
    const turns: ((polls: boolean) => void)[] = [];
    const news: (() => unknown)[] = [];
    const others = {
      listen: (_table: 'records', listener: () => unknown) => void news.push(listener),
      onRoleChange: (listener: (polls: boolean) => void) => void turns.push(listener),
    };
    const open = () => startSharedAlerts(depsOf([channel('hook', url)]), others);
    const both = [await open(), await open()];
    running.push(...both);
    return {
      both,
      turn: (which: number) => turns.forEach((listener, index) => listener(index === which)),
      hear: () => Promise.all(news.map((listener) => listener())),
    };
  };

  it('one tells, and the other goes on with what that one has kept', async () => {
    const hook = await receive();
    const { both, turn, hear } = await startTwo(hook.url);
    turn(0);
    isDown = true;
    await expect.poll(() => told(hook.messages)).toEqual(['began']);
    await hear();
    expect(both.map((alerts) => alerts.state().alerts.length)).toEqual([1, 1]);
    // Wait until delivery is recorded, or the message would be sent again.
    const waiting = async () => valueOf(await store.records()).filter(({ kind }) => kind === 'message');
    await expect.poll(waiting).toEqual([]);
    turn(1);
    isDown = false;
    await expect.poll(() => told(hook.messages)).toEqual(['began', 'ended']);
  });

  it('a silence holds wherever it was made', async () => {
    const hook = await receive();
    const { both, turn, hear } = await startTwo(hook.url);
    turn(0);
    both[1]?.silence({ cluster: null, member: null, fromMs: now(), toMs: now() + HOUR, why: '' }, 'ana');
    await expect
      .poll(async () => {
        await hear();
        return both[0]?.state().silences.length;
      })
      .toBe(1);
  });
});
