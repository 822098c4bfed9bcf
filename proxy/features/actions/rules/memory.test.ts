import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { memoryNeededBy } from '#core/domain/placement/memory.ts';
import { GIB, instance, member, members, stateOf } from '#core/domain/placement/testing/state.ts';
import { planEvacuation } from './evacuation.ts';

const limited = (name: string, limit: string, options = {}) =>
  instance(name, { config: { 'limits.memory': limit }, ...options });
const free = (gib: number) => ({ memory: { totalBytes: 128 * GIB, usedBytes: (128 - gib) * GIB } });
const filler = (location: string, count: number) =>
  Array.from({ length: count }, (_, index) => instance(`${location}-${index}`, { location }));

it.each([
  [limited('a', '2GiB'), 2 * GIB],
  [limited('a', '512MB'), 512e6],
  [limited('a', '1024'), 1024],
  [limited('a', '50%'), 32 * GIB],
  [instance('a', { type: 'virtual-machine' }), GIB],
  [instance('a', { memoryUsageBytes: 123 }), 123],
])('sizes instance %# by its limit, the VM default or its usage', (one, bytes) => {
  expect(memoryNeededBy(one, 64 * GIB)).toBe(bytes);
});

it('adds up the instances that go to the member with the fewest, although another has room', () => {
  const instances = [limited('a', '16GiB'), limited('b', '16GiB'), ...filler('node-2', 5)];
  const plan = planEvacuation(
    stateOf('LXD 6.9', instances, { members: members(free(20), free(100)) }),
    'node-3',
    'auto',
  );
  expect(plan.memoryShortfalls).toEqual([
    { member: 'node-1', neededBytes: 32 * GIB, freeBytes: 20 * GIB, isCertain: true },
  ]);
});

it('ignores a full member that receives nothing, and instances that stay stopped', () => {
  const instances = [
    limited('a', '16GiB'),
    limited('b', '500GiB', { status: 'Stopped' }),
    ...filler('node-2', 5),
  ];
  const plan = planEvacuation(
    stateOf('LXD 6.9', instances, { members: members(free(20), free(1)) }),
    'node-3',
    'auto',
  );
  expect(plan.memoryShortfalls).toEqual([]);
});

it('shows the worst case of a tie, which is not that one member receives everything', () => {
  const instances = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => limited(name, '16GiB'));
  const plan = planEvacuation(
    stateOf('LXD 6.9', instances, { members: members(free(20), free(100)) }),
    'node-3',
    'auto',
  );
  expect(plan.memoryShortfalls).toEqual([
    { member: 'node-1', neededBytes: 64 * GIB, freeBytes: 20 * GIB, isCertain: false },
  ]);
});

it('reports what the check had to leave out', () => {
  const { memoryUsageBytes: _usage, ...unmeasured } = instance('a');
  const plan = planEvacuation(
    stateOf('LXD 6.9', [unmeasured], { members: members({ memory: null }) }),
    'node-3',
    'auto',
  );
  expect(plan.limits.map(({ kind }) => kind)).toEqual(['free-memory', 'memory-usage']);
});

it('covers every way in which a server can break ties', async () => {
  const names = ['node-1', 'node-2', 'node-4'];
  const mover = fc.record({
    gib: fc.integer({ min: 1, max: 9 }),
    pinned: fc.boolean(),
    project: fc.constantFrom('default', 'a', 'b'),
    tieBreak: fc.nat(),
  });
  await fc.assert(
    fc.property(
      fc.array(fc.nat(4), { minLength: 3, maxLength: 3 }),
      fc.array(mover, { maxLength: 10 }),
      fc.boolean(),
      (initial, movers, isReversed) => {
        const instances = movers.map(({ gib, pinned, project }, index) =>
          instance(`i${index}`, {
            project,
            config: { 'limits.memory': `${gib}GiB`, 'volatile.cluster.group': pinned ? 'pair' : '' },
          }),
        );
        const targets = names.map((name, index) =>
          member(name, { ...free(0), groups: index < 2 ? ['pair'] : [] }),
        );
        const others = names.flatMap((name, index) => filler(name, initial[index] ?? 0));
        const plan = planEvacuation(
          stateOf('Incus 7', [...instances, ...others], { members: [...targets, member('node-3')] }),
          'node-3',
          'auto',
        );

        const loads = names.map((name, index) => ({ name, count: initial[index] ?? 0, gib: 0 }));
        for (const project of isReversed ? ['default', 'b', 'a'] : ['default', 'a', 'b'])
          for (const [index, each] of movers.entries()) {
            if (each.project !== project) continue;
            const candidates = loads.slice(0, each.pinned ? 2 : 3);
            const tied = candidates.filter(({ count }) => candidates.every((other) => count <= other.count));
            const chosen = tied[each.tieBreak % tied.length];
            expect(
              plan.instances.find((row) => row.instance.name === `i${index}`)?.possibleTargets,
            ).toContain(chosen?.name);
            if (chosen) Object.assign(chosen, { count: chosen.count + 1, gib: chosen.gib + each.gib });
          }
        for (const { name, gib } of loads)
          expect(
            plan.memoryShortfalls.find((each) => each.member === name)?.neededBytes ?? 0,
          ).toBeGreaterThanOrEqual(gib * GIB);
      },
    ),
    { numRuns: 500 },
  );
});

it.each([
  [50, []],
  [8, [{ member: 'node-1', neededBytes: 16 * GIB, freeBytes: 8 * GIB, isCertain: true, hugePages: true }]],
])('compares a VM that uses huge pages with the %i GiB of free huge pages', (gib, shortfalls) => {
  const config = { 'limits.memory': '16GiB', 'limits.memory.hugepages': 'true' };
  const instances = [instance('db', { type: 'virtual-machine', config }), ...filler('node-2', 5)];
  const memory = { ...free(1).memory, hugePages: { totalBytes: 50 * GIB, usedBytes: (50 - gib) * GIB } };
  const state = stateOf('LXD 6.9', instances, { members: members({ memory }, free(100)) });
  expect(planEvacuation(state, 'node-3', 'auto').memoryShortfalls).toEqual(shortfalls);
});
