import { once } from 'node:events';
import { type Socket, connect, createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { diff } from '#core/domain/activity/diff.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Verdict } from '#core/wire/verdict.ts';
import { type Watching, startCluster } from '#testing/watch.ts';

const startServer = () => startCluster({ standalone: true, members: 1, who: 'admin' });
const verdictOf = (snapshot: ClusterSnapshot): Verdict => assess(snapshot, snapshot.observedAtMs);
const nameOf = (watching: Watching): string => watching.latest().members[0]?.server_name ?? '';

/** Opens a second address for the server at `origin`. */
async function startForwarder(origin: string): Promise<{ origin: string; close(): void }> {
  const { hostname, port } = new URL(origin);
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    const upstream = connect(Number(port), hostname);
    for (const each of [socket, upstream]) sockets.push(each.on('error', () => socket.destroy()));
    socket.pipe(upstream).pipe(socket);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the forwarder has no port');
  const close = (): void => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  onTestFinished(close);
  return { origin: `https://127.0.0.1:${address.port}`, close };
}

describe('a standalone server', () => {
  it('is one healthy member with instances and no quorum', async () => {
    const { watch, until } = await startServer();
    const watching = watch();
    await watching.settled();
    await until(() => expect(watching.register.instances.on(nameOf(watching))).toHaveLength(12));
    expect(verdictOf(watching.latest())).toMatchObject({ level: 'ok', quorum: { voters: 0 }, reasons: [] });
    const clusterPaths = /target=|^\/1\.0\/cluster(?!\/members\/none\/state)/;
    expect(watching.asked.filter(({ path }) => clusterPaths.test(path))).toEqual([]);
  });

  it.each([
    ['kill', 'critical', 'silent'],
    ['freeze', 'unknown', 'unreachable'],
  ] as const)('after %s is %s, and never reported as Online by the server', async (fault, level, code) => {
    const { sim, watch, until } = await startServer();
    const watching = watch();
    await watching.settled();
    const name = nameOf(watching);
    await sim.control[fault](name);
    await until(() =>
      expect(verdictOf(watching.latest())).toMatchObject({ level, reasons: [{ code, members: [name] }] }),
    );
    expect(watching.snapshots.map((each) => verdictOf(each).sentence).join()).not.toMatch(/reports|voter/);
  });

  it('restarts the duration of its status after an outage', async () => {
    const { sim, watch, until, during } = await startServer();
    const watching = watch();
    await watching.settled();
    const name = nameOf(watching);
    await sim.control.kill(name);
    await until(() => expect(verdictOf(watching.latest()).level).toBe('critical'));
    const downAtMs = watching.latest().observedAtMs;
    await during(sim.control.start(name));
    await watching.settled();
    expect(watching.member(name).statusSince.atMs).toBeGreaterThanOrEqual(downAtMs);
  });

  it('stays one healthy member when one of its endpoints fails', async () => {
    const { urlOf, watch, until } = await startServer();
    const forwarder = await startForwarder(urlOf(1));
    const watching = watch({ endpoints: [forwarder.origin, urlOf(1)] });
    await watching.settled();
    const from = watching.snapshots.length;
    forwarder.close();
    await until(() =>
      expect(watching.latest().members).toMatchObject([
        { url: forwarder.origin, probe: { state: 'answering', url: urlOf(1) } },
      ]),
    );
    expect(new Set(watching.snapshots.slice(from).map((each) => verdictOf(each).level))).toEqual(
      new Set(['ok']),
    );
  });

  it('is renamed without an outage when it becomes a cluster with another name, URL and certificate', async () => {
    const { sim, urlOf, watch, until, during } = await startServer();
    const forwarder = await startForwarder(urlOf(1));
    const watching = watch({ endpoints: [forwarder.origin], follows: true });
    await watching.settled();
    const [before, from] = [nameOf(watching), watching.snapshots.length];
    await during(sim.control.enableClustering({ name: 'founder' }));
    await until(() => {
      expect(watching.latest().trust.pinBy).toBe('cluster');
      expect(watching.member('founder').probe.state).toBe('answering');
      expect(watching.register.instances.on('founder')).toHaveLength(12);
    });
    const { snapshots } = watching;
    expect(snapshots.flatMap(({ instanceProblems }) => instanceProblems ?? [])).toEqual([]);
    const changes = snapshots.flatMap((after, index) =>
      index < from ? [] : diff(snapshots[index - 1] ?? after, after),
    );
    expect(changes.filter(({ kind }) => /^(?:member-|verdict|answering)/.test(kind))).toMatchObject([
      { kind: 'member-renamed', before, after: 'founder' },
    ]);
  });

  it('stays OK when it becomes a cluster while its connections are busy', async () => {
    const { sim, identity, watch, until, pass, during } = await startServer();
    const watching = watch({ follows: true });
    await watching.settled();
    await pass(5000);
    // Closes the spare connections from the start.
    watching.use(identity());
    await pass(5000);
    const from = watching.snapshots.length;
    await during(sim.control.enableClustering({ name: 'founder' }));
    await until(() => expect(watching.latest().trust.pinBy).toBe('cluster'));
    await pass(5000);
    const verdicts = watching.snapshots.slice(from).map(verdictOf);
    expect(new Set(verdicts.map(({ level }) => level))).toEqual(new Set(['ok']));
    // Cluster info and groups are requested together, so one of them finds no free connection.
    expect(verdicts.flatMap(({ reasons }) => reasons.map(({ code }) => code))).not.toContain(
      'groups-failing',
    );
  });
});

it('does not mistake a member that responds as standalone for the whole cluster', async () => {
  const { watch, until } = await startCluster();
  let hasLeft = false;
  const watching = watch({
    alter: (_path, body) =>
      hasLeft ? body.replace('"server_clustered":true', '"server_clustered":false') : body,
  });
  await watching.settled();
  hasLeft = true;
  await until(() => expect(verdictOf(watching.latest()).reasons[0]?.code).toBe('not-clustered'));
  expect(watching.latest().members).toHaveLength(3);
  expect(isStandalone(watching.latest())).toBe(false);
});
