import { expect, it } from 'vitest';
import { assess } from '../../domain/verdict/assess.ts';
import { startCluster } from '../../testing/watch.ts';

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
