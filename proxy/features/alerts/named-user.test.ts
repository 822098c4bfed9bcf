/** Problems about memory and pools name an instance, without any effect on who is notified and when. */

import { expect, it } from 'vitest';
import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import { GIB, vitals } from '#core/domain/testing/snapshots.ts';
import { Scenario, channel } from '#testing/incident-scenario.ts';

function lowMemory(memberCount: number, channels = [channel('slack')]) {
  const cluster = new Scenario({ channels }, memberCount);
  const gib: Record<string, number> = { 'lab/indexer': 40, 'shop/db': 19 };
  cluster.overrides.risesOf = () => [
    {
      first: 63 * GIB,
      last: 63 * GIB,
      holders: Object.entries(gib).map(([name, each]) => ({
        ...parseQualifiedName(name),
        member: 'node-1',
        last: { amount: each * GIB, atMs: cluster.nowMs },
      })),
    },
  ];
  const memory = { totalBytes: 64 * GIB, usedBytes: 63 * GIB, freeBytes: null };
  const run = (seconds: number) =>
    Array.from({ length: seconds }).flatMap(() => {
      cluster.memberOverrides['node-1'] = { vitals: vitals({ memory, resourcesAtMs: cluster.nowMs }) };
      return cluster.run(1);
    });
  return { cluster, gib, run };
}

it.each([
  [1, false],
  [3, true],
])('names the instance, and advises a move only to other members (%d)', (count, isMoveAdvised) => {
  const [message] = lowMemory(count).run(320);
  expect(message?.text).toContain('lab/indexer');
  expect(message?.text.includes('Move')).toBe(isMoveAdvised);
});

it('keeps the record while the figures only vary', () => {
  const { cluster, gib, run } = lowMemory(3);
  run(5);
  const { problems } = cluster.snapshot();
  Object.assign(gib, { 'lab/indexer': 39.5, 'shop/db': 19.8 });
  run(5);
  expect(cluster.snapshot().problems).toBe(problems);
});

it('names another instance without a message', () => {
  const { cluster, gib, run } = lowMemory(3);
  expect(run(320)).toHaveLength(1);
  Object.assign(gib, { 'lab/indexer': 5, 'shop/db': 55 });
  expect(run(320)).toEqual([]);
  expect(cluster.snapshot().problems).toMatchObject([{ params: { topInstance: 'shop/db' } }]);
});

it("does not name the instance to another project's channel", () => {
  const { cluster, run } = lowMemory(5, [channel('webhook', { projects: ['shop'] })]);
  const first = run(320);
  cluster.stop('node-2', 'node-3');
  const messages = [...first, ...run(60)];
  expect(messages).not.toEqual([]);
  expect(JSON.stringify(messages)).not.toContain('indexer');
});

it('keeps the name after a start while the instance has no figure, but not for long', () => {
  const { cluster, gib, run } = lowMemory(3);
  const named = () => cluster.snapshot().problems?.[0]?.params.topInstance;
  run(5);
  cluster.overrides.watchedSinceMs = cluster.nowMs;
  delete gib['lab/indexer'];
  run(70);
  expect(named()).toBe('lab/indexer');
  run(60);
  expect(named()).toBeUndefined();
});

it('names nobody once the instance holds half or less', () => {
  const { cluster, gib, run } = lowMemory(3);
  run(5);
  Object.assign(gib, { 'lab/indexer': 31, 'shop/db': 29 });
  run(5);
  expect(cluster.snapshot().problems?.[0]?.params).not.toHaveProperty('topInstance');
});

it('keeps the name in a snapshot that is published again without readings', () => {
  const { cluster, run } = lowMemory(3);
  run(5);
  const snapshot = cluster.snapshot();
  expect(trackProblems(snapshot, snapshot).problems).toMatchObject([
    { params: { topInstance: 'lab/indexer' } },
  ]);
});
