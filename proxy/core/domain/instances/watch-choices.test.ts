import { expect, it } from 'vitest';
import { type WatchTarget, createTargetLocator, indexChoices } from './watch-choices.ts';

const UNREAD = { project: 'shop', name: 'db', createdAtMs: null };
const DB = { ...UNREAD, uuid: 'u-1', createdAtMs: 7 };
const TWIN = { ...DB, name: 'db-test' };

const applies = (target: WatchTarget, instance: WatchTarget): boolean =>
  indexChoices([{ target, watched: false, by: null, atMs: 1 }])(instance).length === 1;
const locate = (target: WatchTarget, list: WatchTarget[], nowMs = 100): WatchTarget =>
  createTargetLocator(list, nowMs)(target);

it.each<[string, WatchTarget, boolean]>([
  ['after a rename', { ...DB, name: 'pg' }, true],
  ['after a move that changed the creation time', { ...DB, createdAtMs: 8 }, true],
  ['after a rename without a UUID', { ...UNREAD, name: 'pg', createdAtMs: 7 }, true],
  ['while its member is unreachable', UNREAD, true],
  ['after the restore of a snapshot with another UUID', { ...DB, uuid: 'u-2' }, true],
  ['to a new instance of that name', { ...DB, uuid: 'u-2', createdAtMs: 8 }, false],
  ['to a new instance of that name without a UUID', { ...UNREAD, createdAtMs: 8 }, false],
  ['to another unread instance', { ...UNREAD, name: 'web' }, false],
])('a choice applies %s: %o, %s', (_case, instance, expected) => {
  expect(applies(DB, instance)).toBe(expected);
});

it('binds the choice for an unread instance to its identity once that is known', () => {
  expect(locate(UNREAD, [DB])).toEqual(DB);
});

it('keeps the time at which an instance left the list until it returns', () => {
  const missing = locate(DB, []);
  expect(locate(missing, [], 200)).toEqual({ ...DB, missingSinceMs: 100 });
  expect(locate(missing, [DB])).toEqual(DB);
});

it('does not apply the choice for a deleted instance to an unread one of that name', () => {
  expect(applies(locate(DB, []), UNREAD)).toBe(false);
});

it('does not pass the choice for an imported backup to its original', () => {
  const target = locate(TWIN, [DB, TWIN]);
  expect([applies(target, TWIN), applies(target, DB)]).toEqual([true, false]);
  expect(applies(locate(target, [DB]), DB)).toBe(false);
});

it('follows an instance that moves to another project under a new name', () => {
  const moved = { ...DB, project: 'lab', name: 'shop-db', createdAtMs: 9 };
  expect(locate(locate(DB, [DB, moved]), [moved])).toEqual(moved);
});

it('does not pass the choice for a deleted instance to a copy that gets its UUID', () => {
  const copy = { ...DB, name: 'db-2', createdAtMs: 9 };
  expect(applies(locate(locate(DB, []), [copy]), copy)).toBe(false);
});

it('follows a twin in the same project only if it was seen to replace the instance', () => {
  const twin = { ...DB, name: 'db-tmp', createdAtMs: 9 };
  const moved = { ...twin, formerly: { project: 'shop', name: 'db', atMs: 100 } };
  const during = locate(DB, [DB, twin]);
  expect(applies(locate(during, [twin]), twin)).toBe(false);
  expect(locate(during, [moved])).toEqual(twin);
  expect(locate(locate(during, [twin]), [moved])).toEqual(twin);
});
