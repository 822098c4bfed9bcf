import { expect, it, onTestFinished } from 'vitest';
import { instance } from '#core/domain/testing/snapshots.ts';
import { instanceKind, instanceName, memberLane } from '../facts.ts';
import type { Batch, HistoryStore } from '../store.ts';
import { DAY_0, MINUTE, SECOND, batch, change, fact, sample } from '../testing/batches.ts';
import { openMemory } from '../testing/memory-store.ts';
import { readLastNames } from './instance-names.ts';
import { readFollowedSamples } from './member-names.ts';
import { unwrap } from './store-reads.ts';

const at = (seconds: number): number => DAY_0 + seconds * SECOND;
const RANGE = { cluster: 'prod', fromMs: at(0), toMs: at(180) };

/** Member `a` becomes `b` after 90 s. */
async function storeWith(records: Partial<Batch>): Promise<HistoryStore> {
  const store = openMemory();
  onTestFinished(() => store.close());
  const changes = [change(1, at(90), { kind: 'member-renamed', member: 'b', before: 'a', after: 'b' })];
  await unwrap(store.write(batch(1, at(180), { changes, ...records })));
  return store;
}

it.each([
  ['a member by its new name', 'b', 180, [1, 6, 8]],
  ['a member by its name before the rename', 'a', 0, [1, 6, 8]],
  ['a new machine with the old name', 'a', 180, [16]],
])('reads only the samples of %s', async (_title, name, namedAtS, sums) => {
  const rows = [
    ['a', 0, 1],
    ['a', 60, 2],
    ['b', 100, 4],
    ['b', 120, 8],
    ['a', 130, 16],
  ] as const;
  const store = await storeWith({
    samples: rows.map(([member, seconds, sum]) => sample(at(seconds), { member, sum, min: sum, max: sum })),
  });
  const found = await readFollowedSamples(store, { ...RANGE, members: [name], stepMs: MINUTE }, at(namedAtS));
  expect(found.map(({ sum }) => sum)).toEqual(sums);
});

it('follows an instance through renames that precede the rename of its member', async () => {
  const facts = (
    [
      ['second', 'a', 'first', 20],
      ['third', 'b', 'second', 40],
    ] as const
  ).map(([name, member, former, seconds]) => {
    const value = instance(name, member, {
      formerly: { project: 'default', name: former, atMs: at(seconds) },
    });
    return fact(instanceName(value), at(seconds), value, instanceKind(member));
  });
  const gone = fact(instanceName(instance('second', 'a')), at(40), null, instanceKind('a'));
  const lane = fact(memberLane('b'), at(90), { status: 'Online', ours: 'answering' }, 'lane');
  const lastNameOf = await readLastNames(await storeWith({ facts: [...facts, gone, lane] }), RANGE);
  expect(
    [10, 50].map((seconds) => lastNameOf({ project: 'default', name: 'first' }, at(seconds)).name),
  ).toEqual(['third', 'first']);
});

it.each([
  ['its renamed replacement', 'b', 180, [2]],
  ['the removed machine', 'a', 180, [1]],
])('keeps the samples of a reused name apart for %s', async (_title, name, namedAtS, sums) => {
  const store = await storeWith({
    changes: [
      change(1, at(30), { kind: 'member-removed', member: 'a' }),
      change(2, at(130), { kind: 'member-renamed', member: 'b', before: 'a', after: 'b' }),
    ],
    samples: [1, 2].map((sum) => sample(at((sum - 1) * 60), { member: 'a', sum, min: sum, max: sum })),
  });
  const found = await readFollowedSamples(store, { ...RANGE, members: [name], stepMs: MINUTE }, at(namedAtS));
  expect(found.map(({ sum }) => sum)).toEqual(sums);
});
