import { expect, it } from 'vitest';
import { type Use, topHolder, topUsers } from './top-user.ts';

const GIB = 2 ** 30;
const use = (amount: number, growth = 0): Use => ({ amount: amount * GIB, growth: growth * GIB });

it.each<[string, Use[], Use | undefined, grown: number | undefined, largest: number | undefined]>([
  ['only the one that grew, beside a larger one', [use(50), use(10, 8)], use(63, 8), 1, undefined],
  ['nobody if something unmeasured grew', [use(50), use(3)], use(63, 10), undefined, undefined],
  ['nobody who explains only half', [use(20, 8), use(20, 8)], use(63, 16), undefined, undefined],
  ['nobody who grew while the whole did not', [use(20, 8), use(20, -8)], use(63), undefined, undefined],
  ['nobody who holds little of the whole', [use(5), use(3)], use(63), undefined, undefined],
  ['nobody among many alike', Array.from({ length: 8 }, () => use(1)), undefined, undefined, undefined],
  ['no growth that is the usual variation', [use(50), use(10, 1)], use(63, 1), undefined, 0],
  ['no growth that is little of the whole growth', [use(5, 3)], use(63, 40), undefined, undefined],
  ['the largest, if only it grew and the whole did not', [use(50, 50), use(3)], use(63), undefined, 0],
  ['nobody who uses nothing', [use(0)], undefined, undefined, undefined],
])('names %s', (_title, users, whole, grown, largest) => {
  expect(topUsers(users, whole)).toEqual({ grown: users[grown ?? -1], largest: users[largest ?? -1] });
});

it.each([
  ['nobody if sizes on btrfs grew by more than their pool', 5, undefined],
  ['the writer if the other size on btrfs stayed', 0, 'writer'],
])('names %s', (_title, unsharedGib, name) => {
  const holder = (own: string, gib: number) => ({
    project: 'default',
    name: own,
    member: 'a',
    first: { amount: 0, atMs: 0, measure: 2 },
    between: [(gib * GIB) / 3, (2 * gib * GIB) / 3],
    last: { amount: gib * GIB, atMs: 1, measure: 2 },
  });
  const holders = [holder('archive', unsharedGib), holder('writer', 3)];
  expect(topHolder([{ first: 6 * GIB, last: 9 * GIB, holders }])?.name).toBe(name);
});

it('names nobody whose data stopped being shared in two leaps, while something else filled the pool', () => {
  const first = { amount: 0, atMs: 0, measure: 2 };
  const archive = { project: 'default', name: 'archive', member: 'a', first, between: [225 * GIB] };
  const holders = [{ ...archive, last: { ...first, amount: 450 * GIB } }];
  expect(topHolder([{ first: 460 * GIB, last: 890 * GIB, holders }])).toBeUndefined();
});
