import { describe, expect, it } from 'vitest';
import { isJoining } from '#core/domain/members/member-status.ts';
import { startStandaloneServer } from '#core/lxd/testing/servers.ts';
import { selfSigned } from '#core/util/self-signed.ts';
import { startTime } from '#testing/time.ts';
import { startCluster } from '#testing/watch.ts';

const certificateOf = (commonName: string) =>
  selfSigned({ commonName, usage: 'server', fromMs: Date.now(), years: 1 });

describe('a healthy cluster', () => {
  it('is fully discovered from one address', async () => {
    const { urlOf, watch } = await startCluster();
    const watching = watch({ endpoints: [urlOf(2)] });
    expect(watching.latest().parts.members.status).toBe('pending');
    await watching.settled();
    expect(watching.latest()).toMatchObject({
      cluster: { product: 'lxd', serverVersion: '5.21.7', clustered: true, answeringMember: 'node-2' },
      parts: {
        server: { status: 'ok' },
        cluster: { status: 'ok' },
        members: { status: 'ok' },
        groups: { status: 'ok' },
      },
      groups: [{ name: 'default' }],
      leadership: { member: 'node-1', since: { witnessed: false } },
      certificates: { clientNotAfterMs: null, serverNotAfterMs: expect.any(Number) },
    });
    expect(watching.known().endpoints.toSorted()).toEqual([urlOf(1), urlOf(3)].toSorted());
  });

  it('gets one list request and one publish per poll, including probes', async () => {
    const { sim, watch, pass } = await startCluster();
    const watching = watch();
    await watching.settled();
    await sim.control.clearRequests();
    const seen = watching.snapshots.length;
    await pass(20_000);
    const lists = (await sim.control.requests()).filter(({ path }) =>
      path.startsWith('/1.0/cluster/members?'),
    );
    expect(lists).toHaveLength(10);
    const published = watching.snapshots.slice(seen);
    const listedAtMs = new Set(
      watching.snapshots.slice(seen - 1).map(({ parts }) => parts.members.observedAtMs),
    );
    expect(listedAtMs.size).toBe(1 + lists.length);
    // Operations and warnings cause extra snapshots.
    expect(published.length).toBeLessThanOrEqual(lists.length + 3);
    const times = published.map(({ observedAtMs }) => observedAtMs);
    expect(times).toEqual([...new Set(times)].toSorted((a, b) => a - b));
  });
});

it('reports an address with a different certificate and uses others', async () => {
  const { urlOf, watch } = await startCluster();
  const stranger = await startStandaloneServer(await certificateOf('root@test'));
  const watching = watch({ endpoints: [stranger.origin, urlOf(1)] });
  await watching.settled();
  expect(new Set(watching.mismatches)).toEqual(new Set([stranger.origin]));
});

it('skips cluster groups on a server without them, and reports it', async () => {
  const { watch, until } = await startCluster();
  const watching = watch({
    alter: (path, body) => (path === '/1.0' ? body.replace('"clustering_groups"', '"other_groups"') : body),
  });
  await watching.settled();
  await until(() =>
    expect(watching.latest().parts.groups).toMatchObject({
      status: 'unsupported',
      failure: { kind: 'not-implemented' },
    }),
  );
  expect(watching.asked.map(({ path }) => path)).not.toContain('/1.0/cluster/groups?recursion=1');
});

describe('an event', () => {
  const SELDOM = { intervalMs: 60_000 };

  it('triggers an early poll, and a burst of events is coalesced', async () => {
    const { sim, watch, until } = await startCluster();
    const watching = watch(SELDOM);
    await watching.settled();
    await until(() => expect(watching.latest().rings.events.status).toBe('ok'));
    await sim.control.setDescription('node-3', 'spare parts');
    await until(() => expect(watching.member('node-3').description).toBe('spare parts'), 2000);

    await sim.control.clearRequests();
    for (let count = 1; count <= 50; count += 1) await sim.control.setDescription('node-3', `${count}`);
    await until(() => expect(watching.member('node-3').description).toBe('50'), 2000);
    const lists = (await sim.control.requests()).filter(({ path }) => path.includes('members?'));
    expect(lists.length).toBeLessThanOrEqual(3);
  });

  it('triggers an early poll after the clock is set back an hour', async () => {
    const time = startTime();
    let setBackMs = 0;
    const clock = { ...time.clock, nowMs: () => time.clock.nowMs() - setBackMs };
    const { sim, watch, until } = await startCluster({ time: { ...time, clock } });
    const watching = watch(SELDOM);
    await watching.settled();
    await until(() => expect(watching.latest().rings.events.status).toBe('ok'));
    setBackMs = 3_600_000;
    await sim.control.setDescription('node-3', 'spare parts');
    await until(() => expect(watching.member('node-3').description).toBe('spare parts'), 2000);
  });

  it('during a poll triggers another poll', async () => {
    const { sim, watch, until } = await startCluster();
    for (const name of ['node-1', 'node-2', 'node-3']) await sim.control.slow(name, 900);
    const watching = watch(SELDOM);
    await until(() => {
      expect(watching.latest().rings.events.status).toBe('ok');
      expect(watching.asked.map(({ path }) => path)).toContain('/1.0/cluster/groups?recursion=1');
    });
    expect(watching.latest().parts.groups.status).toBe('pending');
    await sim.control.setDescription('node-3', 'spare parts');
    await until(() => expect(watching.member('node-3').description).toBe('spare parts'), 10_000);
  });
});

describe('members', () => {
  it('are probed on joining and dropped on leaving', async () => {
    const { sim, watch, until, during } = await startCluster();
    const watching = watch();
    await watching.settled();
    await sim.control.add('node-4');
    await until(() => expect(watching.latest().members).toHaveLength(4));
    await until(() => expect(watching.member('node-4').probe.state).toBe('answering'), 1000);
    await during(sim.control.remove('node-2'));
    await until(() =>
      expect(watching.latest().members.map(({ server_name }) => server_name)).toEqual([
        'node-1',
        'node-3',
        'node-4',
      ]),
    );
  });

  it('are no problem while they join without a trust store', async () => {
    const { sim, watch, until } = await startCluster({ version: 'lxd-5.0' });
    const watching = watch();
    await watching.settled();
    await sim.control.add('node-4');
    await until(() => expect(watching.member('node-4').probe.state).toBe('answering'), 20_000);
    const probes = watching.snapshots.flatMap(({ members }) => members[3]?.probe ?? []);
    expect(probes.some((probe) => isJoining(probe) && probe.observedAtMs !== null)).toBe(true);
    expect(probes.map(({ state }) => state)).not.toContain('wrong');
  });

  it('keep their identity when renamed', async () => {
    const { sim, watch, until } = await startCluster();
    const watching = watch();
    await watching.settled();
    const { statusSince } = watching.member('node-1');
    await sim.control.rename('node-1', 'first');
    await until(() => expect(watching.latest().leadership?.member).toBe('first'));
    expect(watching.member('first').statusSince).toEqual(statusSince);
    expect(watching.latest().leadership).toMatchObject({ previous: null, since: { witnessed: false } });
    await watching.settled();
  });

  it('are not used as a source after leaving, even if they still respond', async () => {
    const { sim, urlOf, watch, until, during } = await startCluster();
    const watching = watch({ endpoints: [urlOf(3)] });
    await watching.settled();
    expect(watching.latest().cluster.answeringMember).toBe('node-3');
    await during(sim.control.remove('node-3'));
    await until(() => expect(watching.latest().members).toHaveLength(2));
    await watching.settled();
    expect(watching.latest()).toMatchObject({
      cluster: { clustered: true, answeringMember: expect.stringMatching(/^node-[12]$/) },
      parts: { server: { status: 'ok' }, members: { status: 'ok' } },
    });

    // A removed member's error is not reported for the cluster, even when all other members are down.
    await Promise.all([sim.control.kill('node-1'), sim.control.kill('node-2')]);
    await until(() => {
      expect(watching.latest().members.map(({ probe }) => probe.state)).toEqual(['silent', 'silent']);
      expect(watching.latest().parts.members).toMatchObject({
        status: 'failed',
        failure: { kind: 'refused' },
      });
    });
    expect(watching.snapshots.some(({ cluster }) => cluster.clustered === false)).toBe(false);
  });
});
