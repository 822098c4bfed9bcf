import { expect, it } from 'vitest';
import type { Instance } from '../../wire/instance.ts';
import { isWatched } from './instance-watch.ts';
import { instance } from '../testing/snapshots.ts';

it.each<[fields: Partial<Instance>, include: string[], exclude: string[], expected: boolean]>([
  [{}, [], [], false],
  [{ autostart: true }, [], [], true],
  [{ watch: true }, [], [], true],
  [{ autostart: true, watch: false }, ['*/*'], [], false],
  [{ watch: true }, [], ['shop/*'], false],
  [{}, ['shop/db-?'], [], true],
  [{}, ['*/*b*1*'], [], true],
  [{}, ['shop/db', 'sho/*', 'shop/db.1', 'shop/db-1?'], [], false],
  [{}, ['shop/*'], ['*/db-*'], false],
])('shop/db-1 with %o, include %o and exclude %o is watched: %s', (fields, include, exclude, expected) => {
  expect(isWatched(instance('db-1', 'node-1', { project: 'shop', ...fields }), { include, exclude })).toBe(
    expected,
  );
});
