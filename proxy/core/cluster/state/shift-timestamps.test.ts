import { expect, it } from 'vitest';
import { MINUTE, NOW_MS, SECOND, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { shiftTimestamps } from './shift-timestamps.ts';

const DAY_MS = 24 * 60 * MINUTE;

it.each([
  ['was a day ahead', -DAY_MS],
  ['was 30 days behind', 30 * DAY_MS],
])("shifts only this run's timestamps if the clock %s", (_what, byMs) => {
  const wrongNowMs = NOW_MS - byMs;
  const [begun, earlier] = [wrongNowMs - 4 * SECOND, wrongNowMs - 400 * DAY_MS];
  const scene = snapshotOf({ observedAtMs: wrongNowMs, watchedSinceMs: begun });
  const since = (atMs: number) => ({ statusSince: { atMs, witnessed: false } });
  const [first, second, third] = scene.members;
  if (first === undefined || second === undefined || third === undefined) throw new Error('three members');
  const members = [
    { ...first, ...since(begun) },
    { ...second, ...since(earlier) },
    { ...third, ...since(NOW_MS) },
  ];
  const moved = shiftTimestamps({ ...scene, members }, byMs, NOW_MS);
  expect(moved.watchedSinceMs).toBe(NOW_MS - 4 * SECOND);
  expect(moved.observedAtMs).toBe(NOW_MS);
  expect(moved.members.map(({ statusSince }) => statusSince.atMs)).toEqual([
    NOW_MS - 4 * SECOND,
    earlier,
    NOW_MS,
  ]);
});
