import { expect, it } from 'vitest';
import { instanceId } from '#core/domain/instances/instance.ts';
import { instance } from '#core/domain/testing/snapshots.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { trackRenames } from './instance-renames.ts';

type Lists = MonitoredInstance[][];

const WEB = { ...instance('web', 'node-1', { status: 'Stopped', createdAtMs: 1 }), uuid: 'a' };
const TWIN = { ...WEB, name: 'new', createdAtMs: 2 };
const IMPORTED = { ...WEB, name: 'imported' };
const COPY = { ...TWIN, uuid: 'b' };
const running = (each: MonitoredInstance): MonitoredInstance => ({ ...each, status: 'Running' });

function renamesIn(lists: Lists, isMigrating = true): string[] {
  const renames = trackRenames(() => isMigrating);
  const maps = lists.map((list) => new Map(list.map((each) => [instanceId(each), each])));
  return maps
    .flatMap((current, index) =>
      renames.compare({ byId: maps[index - 1] ?? new Map(), readAtMs: () => 0 }, current, index),
    )
    .map(({ from, to }) => `${from.name} to ${to.name}`);
}

it.each<[string, Lists]>([
  ['between two lists', [[WEB], [TWIN]]],
  ['that lasts for several lists', [[WEB], [WEB, TWIN], [WEB, TWIN], [TWIN]]],
  [
    'with a start before the deletion is confirmed',
    [[WEB], [WEB, TWIN], [{ ...WEB, status: 'Unknown' }, running(TWIN)], [running(TWIN)]],
  ],
  ['next to an imported backup', [[WEB, IMPORTED], [WEB, IMPORTED, TWIN], [IMPORTED, TWIN], [TWIN]]],
])('follows a move to another pool %s', (_title, lists) => {
  expect(renamesIn(lists)).toEqual(['web to new']);
});

it.each<[string, Lists]>([
  ['a copy', [[WEB], [WEB, COPY], [COPY]]],
  ['an imported backup', [[WEB], [WEB, IMPORTED], [IMPORTED]]],
  ['a copy that got the UUID from a snapshot', [[WEB], [WEB, COPY], [WEB, TWIN], [TWIN]]],
  ['a refreshed copy of a running instance', [[running(WEB)], [running(WEB), TWIN], [WEB, TWIN], [TWIN]]],
  ['a refreshed copy that has run', [[WEB], [WEB, TWIN], [WEB, running(TWIN)], [WEB, TWIN], [TWIN]]],
  ['a twin of unknown origin', [[WEB, TWIN], [TWIN]]],
])('does not take %s for its deleted original', (_title, lists) => {
  expect(renamesIn(lists)).toEqual([]);
});

it('does not take an unused refreshed copy for an original that is deleted without a migration', () => {
  expect(renamesIn([[WEB], [WEB, TWIN], [TWIN]], false)).toEqual([]);
});

it.each([false, true])('follows a rename next to a refreshed copy (migrating: %s)', (isMigrating) => {
  const lists = [[WEB], [WEB, TWIN], [{ ...WEB, name: 'shop' }, TWIN]];
  expect(renamesIn(lists, isMigrating)).toEqual(['web to shop']);
});
