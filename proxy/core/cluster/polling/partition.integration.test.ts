import { expect, it } from 'vitest';
import { assess } from '#core/domain/verdict/assess.ts';
import { startCluster } from '#testing/watch.ts';

const NO_LEADER = JSON.stringify({ type: 'error', error_code: 500, error: 'no available dqlite leader' });

it.each([
  { members: 3, isolated: ['node-1'], withinMs: 5000 },
  { members: 12, isolated: ['node-1', 'node-8', 'node-9', 'node-10', 'node-11'], withinMs: 40_000 },
])(
  'names the reachable members that are partitioned with the old leader, among $members',
  async ({ members, isolated, withinMs }) => {
    const { sim, clock, until, pass, during, urlOf, watch } = await startCluster({ members });
    const isolatedUrls = new Set(isolated.map((name) => urlOf(Number(name.slice('node-'.length)))));
    let phase = 'healthy';
    const watching = watch({
      alter(path, body, origin) {
        if (phase === 'healthy' || !path.startsWith('/1.0/cluster/members?')) return body;
        if (phase === 'electing' || isolatedUrls.has(origin)) return NO_LEADER;
        const list = JSON.parse(body);
        for (const member of list.metadata) if (isolatedUrls.has(member.url)) member.status = 'Offline';
        return JSON.stringify(list);
      },
    });
    const verdict = () => assess(watching.latest(), clock.nowMs());
    await watching.settled();
    await pass(4000);
    phase = 'electing';
    await during(sim.control.changeLeader('node-2'));
    await pass(8000);
    expect(watching.latest().parts.members.status).toBe('failed');

    phase = 'partitioned';
    await until(
      () => expect(verdict().reasons[0]).toMatchObject({ code: 'offline-yet-answering', members: isolated }),
      withinMs,
    );
    phase = 'healthy';
    await until(() => expect(verdict().level).toBe('ok'));
  },
);

it('keeps reporting lost quorum when a poll ends with a stale list from before the loss', async () => {
  const { sim, clock, until, pass, during, watch } = await startCluster({ members: 3, version: 'incus-6' });
  const failing = ['node-2', 'node-3'];
  let isArmed = false;
  const watching = watch({
    alter(path, body) {
      if (!isArmed || !path.startsWith('/1.0/cluster/members?')) return body;
      isArmed = false;
      for (const name of failing) void sim.control.freeze(name);
      return body.replaceAll('"Online"', '"Offline"');
    },
  });
  const verdict = () => assess(watching.latest(), clock.nowMs());
  await watching.settled();
  await pass(4000);
  isArmed = true;
  await until(() => expect(verdict().quorum.state).toBe('lost'));
  for (let elapsedMs = 0; elapsedMs < 15_000; elapsedMs += 500) {
    await pass(500);
    expect(verdict().quorum.state).toBe('lost');
  }
  for (const name of failing) await during(sim.control.thaw(name));
  await until(() => expect(verdict().level).toBe('ok'));
});

it('finds the partition of an evacuated member, with one request open at a time', async () => {
  const { sim, until, pass, during, urlOf, watch } = await startCluster({ members: 3 });
  const watching = watch();
  const reading = () => watching.latest().members[2]?.probe.database?.state;
  const requests = () =>
    watching.asked.filter(
      ({ origin, path }) => origin === urlOf(3) && path.startsWith('/1.0/cluster/members?'),
    ).length;
  await watching.settled();
  expect(reading()).toBeUndefined();
  await during(sim.control.evacuate('node-3'));
  await until(() => expect(reading()).toBe('served'));

  await during(sim.control.partition('node-3', true));
  const before = requests();
  await until(() => expect(reading()).toBe('failed'), 20_000);
  await pass(40_000);
  expect(requests() - before).toBeLessThanOrEqual(3);

  await during(sim.control.partition('node-3', false));
  await until(() => expect(reading()).toBe('served'), 15_000);
});

it('does not blame an evacuated member while no member can read the database', async () => {
  const { sim, until, pass, during, watch } = await startCluster({ members: 3 });
  const watching = watch();
  const reading = () => watching.latest().members[2]?.probe.database?.state;
  await watching.settled();
  await during(sim.control.evacuate('node-3'));
  await until(() => expect(reading()).toBe('served'));
  for (const name of ['node-1', 'node-2']) await during(sim.control.freeze(name));
  for (let second = 0; second < 60; second += 2) {
    await pass(2000);
    expect(reading()).toBe('served');
  }
});
