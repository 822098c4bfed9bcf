// Resources that clusters share when one proxy polls many of them.

import { expect, it } from 'vitest';
import { type Watching, startCluster } from '#testing/watch.ts';
import { createSpacing } from './spacing.ts';

/** The time of the first request to each server. */
const firstContacts = ({ asked }: Watching) =>
  [...Map.groupBy(asked, ({ origin }) => origin).values()].map(([first]) => first?.atMs);

it('clusters that start together connect to one server at a time', async () => {
  const { watch, clock } = await startCluster();
  const fleet = { spacing: createSpacing(clock) };
  const all = Array.from({ length: 4 }, () => watch({ fleet }));
  for (const each of all) await each.settled();
  expect(new Set(all.flatMap(firstContacts)).size).toBe(4 * 3);
});

it('staggers probes of members that stop responding together', async () => {
  const { sim, watch, pass, urlOf } = await startCluster({ members: 5 });
  const watching = watch();
  await watching.settled();
  await pass(5000);
  for (const name of ['node-4', 'node-5']) await sim.control.freeze(name);
  const before = watching.asked.length;
  await pass(3500);
  const [fourth, fifth] = [4, 5].map((number) =>
    watching.asked
      .slice(before)
      .flatMap(({ origin, path, atMs }) => (origin === urlOf(number) && path === '/1.0' ? atMs : [])),
  );
  const [probedAtMs = 0] = fourth ?? [];
  expect(fourth?.slice(0, 2)).toEqual([probedAtMs, probedAtMs + 1000]);
  expect(fifth?.slice(0, 2)).toEqual([probedAtMs, probedAtMs + 1004]);
});

it('scales the metrics interval to the fleet size and reports it', async () => {
  const { watch, pass, urlOf } = await startCluster();
  const watching = watch({ fleet: { countMembers: () => 1500 } });
  await pass(45_000);
  const states = watching.asked.filter(({ origin, path }) => origin === urlOf(2) && path.endsWith('/state'));
  expect(states).toHaveLength(2);
  expect(watching.latest().rings).toMatchObject({
    state: { everyMs: 30_000 },
    resources: { everyMs: 300_000 },
  });
});

it('checks certificates every minute for one cluster, and every two for forty', async () => {
  const { watch, pass } = await startCluster({ instances: 0 });
  const [alone, ofForty] = [watch(), watch({ fleet: { countClusters: () => 40 } })];
  await pass(130_000);
  expect([alone.lookedAtMs.length, ofForty.lookedAtMs.length]).toEqual([2, 1]);
});

it('publishes a quiet cluster once per poll despite other routine reads', async () => {
  const { watch, pass } = await startCluster({ instances: 0 });
  const watching = watch();
  await watching.settled();
  await pass(10_000);
  const [asked, published] = [watching.asked.length, watching.snapshots.length];
  await pass(70_000);
  const count = (start: string) =>
    watching.asked.slice(asked).filter(({ path }) => path.startsWith(start)).length;
  expect(count('/1.0/warnings')).toBeGreaterThan(1);
  // The previous poll may still be published during this interval.
  expect(watching.snapshots.length - published).toBeLessThanOrEqual(count('/1.0/cluster/members?') + 1);
});

it('probes the member that serves the list no more often than others', async () => {
  const { watch, pass, urlOf } = await startCluster();
  const watching = watch();
  await watching.settled();
  await pass(5000);
  const before = watching.asked.length;
  await pass(20_000);
  const asked = watching.asked.slice(before).filter(({ path }) => path === '/1.0');
  const [first, ...others] = [1, 2, 3].map(
    (number) => asked.filter(({ origin }) => origin === urlOf(number)).length,
  );
  expect(first).toBeGreaterThanOrEqual(9);
  expect(others).toEqual([first, first]);
  expect(watching.latest().parts.server.observedAtMs).toBeGreaterThan((asked.at(-1)?.atMs ?? 0) - 2500);
});
