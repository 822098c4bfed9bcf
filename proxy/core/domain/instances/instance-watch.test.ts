import { expect, it } from 'vitest';
import type { Instance } from '#core/wire/instance.ts';
import { instance } from '../testing/snapshots.ts';
import { decideWatch, isWorkload } from './instance-watch.ts';
import { indexChoices } from './watch-choices.ts';

const db = (fields: Partial<Instance> = {}): Instance =>
  instance('db-1', 'node-1', { project: 'shop', ...fields });

it.each<[fields: Partial<Instance>, include: string[], exclude: string[], watched: boolean, by: string]>([
  [{}, [], [], false, 'default'],
  [{ autostart: true }, [], [], true, 'boot.autostart'],
  [{ watch: true }, [], [], true, 'user.rollcall.watch'],
  [{ autostart: true, watch: false }, ['*/*'], [], false, 'user.rollcall.watch'],
  [{ watch: true }, [], ['shop/*'], false, 'watch.exclude'],
  [{}, ['shop/db-?'], [], true, 'watch.include'],
  [{}, ['*/*b*1*'], [], true, 'watch.include'],
  [{}, ['shop/db', 'sho/*', 'shop/db.1', 'shop/db-1?'], [], false, 'default'],
  [{}, ['shop/*'], ['*/db-*'], false, 'watch.exclude'],
])(
  'shop/db-1 with %o, include %o and exclude %o is watched: %s, by %s',
  (fields, include, exclude, watched, decidedBy) => {
    expect(decideWatch(db(fields), { include, exclude })).toEqual({ watched, decidedBy });
  },
);

it.each([true, false])("an operator's choice of %s overrides every other setting", (watched) => {
  const choice = { by: 'ana', atMs: 5 };
  const rules = {
    include: ['*/*'],
    exclude: watched ? ['*/*'] : [],
    choices: indexChoices([{ target: db(), watched, ...choice }]),
  };
  expect(decideWatch(db({ watch: !watched }), rules)).toEqual({ watched, decidedBy: 'operator', choice });
  expect(isWorkload(db({ watch: !watched }), rules)).toBe(watched);
});
