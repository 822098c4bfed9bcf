// Members on a cluster-internal network, whose listed addresses are unreachable from the proxy.

import { once } from 'node:events';
import { type AddressInfo, type Socket, connect, createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { assess } from '#core/domain/verdict/assess.ts';
import { NO_ADDRESSES } from '#core/lxd/endpoints.ts';
import type { Verdict } from '#core/wire/verdict.ts';
import type { SimOptions } from '#sim/sim.ts';
import { type Watching, type WatchOptions, startCluster } from '#testing/watch.ts';

async function begin(simulated: SimOptions = {}) {
  const cluster = await startCluster({ version: 'lxd-6', clusterNetwork: true, ...simulated });
  /** Uses a single endpoint by default. */
  const watch = (differs: Partial<WatchOptions> = {}): Watching =>
    cluster.watch({ endpoints: [cluster.urlOf(1)], ...differs });
  return { ...cluster, watch };
}

/** Starts a round-robin load balancer in front of these origins. */
async function sharedAddress(origins: readonly string[]): Promise<string> {
  const sockets = new Set<Socket>();
  let turn = 0;
  const server = createServer((client) => {
    const { hostname, port } = new URL(origins[turn++ % origins.length] ?? '');
    const member = connect(Number(port), hostname);
    for (const [from, to] of [
      [client, member],
      [member, client],
    ] as const) {
      sockets.add(from);
      from.pipe(to);
      from.on('error', () => to.destroy());
    }
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  const own = server.address();
  if (own === null || typeof own === 'string') throw new Error('it listens on no port');
  return `https://127.0.0.1:${(own satisfies AddressInfo).port}`;
}

const withoutAddresses = (_path: string, body: string): string =>
  body.replace(/"addresses":\["[^"]*"\]/, '"addresses":["[::]:8443","0.0.0.0:8443"]');

const states = ({ snapshots }: Watching): string[] =>
  (snapshots.at(-1)?.members ?? []).map(({ probe }) => probe.state);
const verdictOf = ({ latest }: Watching): Verdict => assess(latest(), latest().observedAtMs);
const ALL = ['answering', 'answering', 'answering'];
const TWO = ['answering', 'answering', 'pending'];

describe('members on a separate cluster network', () => {
  it('are found at their advertised addresses, with metrics, and never marked unreachable', async () => {
    const { sim, watch, until } = await begin();
    const watching = watch();
    await watching.settled();
    expect(watching.latest().members.map(({ probe }) => probe.url)).toEqual(sim.endpoints);
    await until(() => expect(watching.latest().members.map(({ vitals }) => vitals.load)).not.toContain(null));
    expect(verdictOf(watching)).toMatchObject({
      level: 'ok',
      sentence: 'All 3 members are online and reachable.',
    });
    const seen = watching.snapshots.flatMap(({ members }) => members.map(({ probe }) => probe.state));
    expect(seen).not.toContain('silent');
  });

  it('become unreachable when they stop responding, and recover', async () => {
    const { sim, watch, until, during } = await begin();
    const watching = watch();
    await watching.settled();
    await sim.control.kill('node-3');
    await until(() => expect(states(watching)).toEqual(['answering', 'answering', 'silent']));
    await during(sim.control.start('node-3'));
    await until(() => expect(states(watching)).toEqual(ALL));
  });

  it('stay reachable after a rename', async () => {
    const { sim, watch, until } = await begin();
    const watching = watch();
    await watching.settled();
    await sim.control.rename('node-2', 'second');
    await until(() => expect(watching.latest().members[1]?.server_name).toBe('second'));
    const renamedAtMs = watching.latest().observedAtMs;
    await until(() => expect(watching.latest().members[1]?.probe.observedAtMs).toBeGreaterThan(renamedAtMs));
    expect(states(watching)).toEqual(ALL);
  });

  it('are found by an endpoint with their name if no advertised address works', async () => {
    const { sim, watch } = await begin();
    const watching = watch({
      endpoints: sim.endpoints,
      alter: withoutAddresses,
    });
    await watching.settled();
  });

  it('are contacted at the configured address', async () => {
    const { urlOf, watch } = await begin();
    const watching = watch({ members: new Map([['node-2', urlOf(2)]]) });
    await watching.settled();
    expect(watching.asked.map(({ path }) => path)).not.toContain('/1.0?target=node-2');
  });
});

describe('members behind one forwarded port', () => {
  const ONE = ['answering', 'pending', 'pending'];
  const blamed = ({ snapshots }: Watching): string[] =>
    snapshots.flatMap(({ members }) =>
      members.slice(1).flatMap(({ probe }) => (probe.state === 'silent' ? probe.state : [])),
    );

  it(
    'are not called unreachable while the member at that port is down, also after a restart',
    { tags: 'slow' },
    async () => {
      const { sim, watch, until, pass, during } = await begin({ unreachable: ['node-2', 'node-3'] });
      const first = watch();
      await until(() => expect(Object.keys(first.known().routes)).toHaveLength(3));
      await until(() => expect(states(first)).toEqual(ONE));
      await sim.control.kill('node-1');
      await pass(70_000);
      expect(states(first)).toEqual(['silent', 'pending', 'pending']);
      expect(blamed(first)).toEqual([]);

      await during(sim.control.start('node-1'));
      const second = watch({ saved: first.known(), fails: (path) => path.startsWith('/1.0?target=') });
      await until(() => expect(verdictOf(second).reasons.map(({ code }) => code)).toContain('out-of-reach'));
      expect(states(second)).toEqual(ONE);
      expect(blamed(second)).toEqual([]);
    },
  );
});

describe('an address that has led to several members', () => {
  const marked = (origin: string): Partial<WatchOptions> => ({
    endpoints: [origin],
    saved: { ...NO_ADDRESSES, shared: [origin] },
    alter: withoutAddresses,
  });

  it('becomes a route again once it leads to one', async () => {
    const { urlOf, watch, until } = await begin();
    const watching = watch(marked(urlOf(1)));
    await until(() => expect(states(watching)).toEqual(['answering', 'pending', 'pending']));
    expect(watching.known().shared).toEqual([]);
  });

  it('stays shared if only one connection in 16 reaches another member', async () => {
    const { urlOf, watch, until } = await begin();
    const origin = await sharedAddress([...Array<string>(15).fill(urlOf(1)), urlOf(2)]);
    const watching = watch(marked(origin));
    await until(() => expect(Object.keys(watching.known().routes)).toHaveLength(3));
    expect(watching.known().shared).toEqual([origin]);
    expect(states(watching)).not.toContain('answering');
  });

  it('stays shared while a member is down', async () => {
    const { sim, urlOf, watch, until } = await begin();
    const direct = watch();
    await sim.control.kill('node-3');
    await until(() => expect(direct.latest().members[2]?.status).toBe('Offline'));
    const watching = watch(marked(urlOf(1)));
    await until(() => expect(Object.keys(watching.known().routes)).toHaveLength(2));
    expect(watching.known().shared).toEqual([urlOf(1)]);
  });
});

describe('a running member with no route from Rollcall', () => {
  it('is reported as impossible to probe, not as a fault', async () => {
    const { watch, until } = await begin({ unreachable: ['node-3'] });
    const watching = watch();
    await until(() => {
      expect(states(watching)).toEqual(TWO);
      expect(verdictOf(watching).reasons.map(({ code }) => code)).toContain('out-of-reach');
    });
    expect(verdictOf(watching)).toMatchObject({
      level: 'ok',
      sentence: 'All 3 members are online.',
      quorum: { present: 3 },
    });
    expect(verdictOf(watching).reasons.find(({ code }) => code === 'out-of-reach')).toMatchObject({
      level: 'notice',
      members: ['node-3'],
      text: 'No route from here to node-3: only LXD reports its status, so a failure is noticed later.',
    });
  });

  it('is unaffected by an address that rotates between members', async () => {
    const { sim, watch, until, pass } = await begin();
    const watching = watch({ endpoints: [await sharedAddress(sim.endpoints)], alter: withoutAddresses });
    await until(() => expect(watching.latest().parts.members.status).toBe('ok'));
    await pass(90_000);
    const seen = watching.snapshots.flatMap(({ members }) => members.map(({ probe }) => probe.state));
    expect(new Set(seen)).toEqual(new Set(['pending', 'answering']));
    expect(verdictOf(watching).level).toBe('ok');
  });

  it('has its own figures, which are read through another member, also after a rename', async () => {
    const { sim, watch, until } = await begin({ unreachable: ['node-3'] });
    const watching = watch();
    await until(() => expect(watching.member('node-3').vitals.memory).not.toBeNull());
    await sim.control.rename('node-3', 'third');
    await until(() => expect(watching.member('third').probe.state).toBe('pending'));
    const renamedAtMs = watching.latest().observedAtMs;
    await until(() => expect(watching.member('third').vitals.stateAtMs).toBeGreaterThan(renamedAtMs));
    const pids = ['node-1', 'third'].map((name) => watching.member(name).host?.pid);
    expect(new Set(pids).size).toBe(2);
  });

  it('gets few requests while it is frozen, because the server never gives them up', async () => {
    const { sim, watch, until, pass } = await begin({ unreachable: ['node-3'] });
    const watching = watch({ alter: (_path, body) => body.replaceAll('"Offline"', '"Evacuated"') });
    await until(() => expect(watching.member('node-3').vitals.memory).not.toBeNull());
    await sim.control.freeze('node-3');
    await pass(40_000);
    const before = watching.asked.length;
    await pass(120_000);
    const relayed = watching.asked.slice(before).filter(({ origin }) => origin.endsWith('node-3'));
    expect(new Set(relayed.map(({ path }) => path))).toEqual(new Set(['/1.0']));
    expect(relayed.length).toBeLessThanOrEqual(12);
  });

  it('is named as not monitored if no request can be forwarded to it', async () => {
    const { watch, until, pass } = await begin({ unreachable: ['node-3'] });
    const watching = watch({ fails: (_path, origin) => origin.endsWith('node-3') });
    await pass(130_000);
    await until(() =>
      expect(verdictOf(watching).reasons.find(({ code }) => code === 'not-monitored')?.members).toEqual([
        'node-3',
      ]),
    );
  });

  it('is offline when LXD reports it Offline', async () => {
    const { sim, watch, until } = await begin({ unreachable: ['node-3'] });
    const watching = watch();
    await until(() => expect(states(watching)).toEqual(TWO));
    await sim.control.kill('node-3');
    await until(() => expect(verdictOf(watching).reasons.map(({ code }) => code)).toContain('offline'));
  });
});
