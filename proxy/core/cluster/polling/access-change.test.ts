import { expect, it } from 'vitest';
import { snapshotOf } from '#core/domain/testing/snapshots.ts';
import type { PartState } from '#core/wire/snapshot.ts';
import { detectAccessChange } from './access-change.ts';

it.each<[PartState['status'][], number]>([
  [['pending', 'ok', 'failed', 'ok'], 0],
  [['pending', 'refused', 'refused'], 0],
  [['refused', 'failed', 'ok', 'ok'], 1],
  [['ok', 'refused', 'ok'], 2],
])('counts the changes of access in %j', (statuses, expected) => {
  let count = 0;
  const check = detectAccessChange(() => (count += 1));
  const { rings: slowPolls, ...rest } = snapshotOf();
  for (const status of statuses)
    check({ ...rest, rings: { ...slowPolls, instances: { ...slowPolls.instances, status } } });
  expect(count).toBe(expected);
});
