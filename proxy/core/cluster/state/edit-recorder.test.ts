import { describe, expect, it } from 'vitest';
import { groupEntries } from '#core/domain/activity/entries/rows.ts';
import { entriesOf, storedEvents } from '#core/domain/testing/activity.ts';
import { type Config, type Spec, startEditRecording as start } from '../testing/edit-recording.ts';

const memory = (size: string): Config => ({ 'limits.memory': size });

describe("an instance's edit", () => {
  const data = { data: { type: 'disk', pool: 'local', source: 'vol', path: '/data' } };
  it.each<[Spec, Spec, string]>([
    [{ own: memory('1GiB') }, { own: memory('64MiB') }, 'limits.memory 1GiB → 64MiB'],
    [{}, { own: memory('64MiB') }, 'limits.memory unset → 64MiB'],
    [
      { inherited: memory('1GiB') },
      { inherited: memory('1GiB'), own: memory('2GiB') },
      'limits.memory 1GiB → 2GiB',
    ],
    [{ devices: data }, {}, 'disk data removed'],
    [{ devices: data }, { devices: { data: { ...data.data, source: 'other' } } }, 'disk data source changed'],
    [
      { own: { 'user.token': 'a' } },
      { own: { 'user.token': 'b', constructor: 'c' } },
      'constructor added, user.token changed',
    ],
    [
      {},
      { profiles: ['web', 'small'], inherited: memory('1GiB') },
      'limits.memory unset → 1GiB, profiles web → web small',
    ],
    [{}, { own: { 'volatile.last_state.power': 'RUNNING' } }, 'no difference found'],
  ])('from %j to %j reads "%s"', (before, after, text) => {
    const { edit, read, lines } = start({ db: before });
    edit('db', 'ben');
    read({ db: after });
    expect(lines()).toEqual([`ben db: ${text}`]);
  });

  it('and its repair are two lines', () => {
    const { edit, read, lines } = start({ db: { own: memory('1GiB') } });
    edit('db', 'ben');
    read({ db: { own: memory('64MiB') } });
    edit('db', 'ana');
    read({ db: { own: memory('1GiB') } });
    expect(lines()).toEqual(['ben db: limits.memory 1GiB → 64MiB', 'ana db: limits.memory 64MiB → 1GiB']);
  });

  it.each(['before', 'after'])(
    'names both authors if the second event arrives %s their one reading',
    (order) => {
      const { edit, read, wait, lines } = start({ db: {} });
      const both = { db: { own: { ...memory('1GiB'), 'limits.cpu': '2' } } };
      edit('db', 'ben');
      wait(10);
      if (order === 'after') read(both);
      edit('db', 'ana');
      read(both);
      expect(lines()).toEqual(['ben and ana db: limits.cpu unset → 2, limits.memory unset → 1GiB']);
    },
  );

  it('is shown at once, and gets its differences from the next reading', () => {
    const { edit, read, lines } = start({ db: {} });
    edit('db', 'ben');
    expect(lines()).toEqual(['ben db: ']);
    read({ db: { own: memory('1GiB') } });
    expect(lines()).toEqual(['ben db: limits.memory unset → 1GiB']);
  });

  it('does not get a difference from long before its event', () => {
    const { edit, read, wait, lines } = start({ db: {} });
    read({ db: { own: memory('1GiB') } });
    wait(5000);
    edit('db', 'ben');
    read({ db: { own: memory('1GiB') } });
    expect(lines()).toEqual(['null db: limits.memory unset → 1GiB', 'ben db: ']);
  });

  it('keeps its author if the event was sent in time and arrives late', () => {
    const { edit, read, wait, lines } = start({ db: {} });
    read({ db: { own: memory('1GiB') } });
    wait(20_000);
    edit('db', 'ben', 20_400);
    expect(lines()).toEqual(['ben db: limits.memory unset → 1GiB']);
  });

  it('has bounds and no author without an event', () => {
    const { read, wait, events, now } = start({ db: {} });
    const sinceMs = now();
    read({ db: {} });
    wait(60_000);
    const atMs = now();
    read({ db: { own: memory('1GiB') } });
    expect(events()).toMatchObject([{ action: 'instance-updated', requestor: null, sinceMs, atMs }]);
  });

  it('is not credited to the next editor if its own event can have been missed', () => {
    const { edit, read, reconnect, lines } = start({ db: {} });
    reconnect();
    edit('db', 'ben');
    read({ db: { own: { ...memory('1GiB'), 'limits.cpu': '2' } } });
    expect(lines()).toEqual(['ben db: ', 'null db: limits.cpu unset → 2, limits.memory unset → 1GiB']);
  });

  it('is its own if it masks an inherited device', () => {
    const { edit, read, lines } = start({ db: { inheritedDevices: data } });
    edit('db', 'ben');
    read({ db: { inheritedDevices: data, devices: { data: { type: 'none' } } } });
    expect(lines()).toEqual(['ben db: disk data removed']);
  });

  it('is not what a recreated instance shows', () => {
    const { read, lines } = start({ db: {} });
    read({ db: { own: memory('1GiB'), createdAtMs: 7 } });
    expect(lines()).toEqual([]);
  });

  it('is found right after a rename', () => {
    const { edit, read, remove, lines } = start({ db: {} });
    remove('db');
    read({});
    edit('pg', 'ben');
    read({ pg: { uuid: 'db', own: memory('1GiB') } });
    expect(lines()).toEqual(['ben pg: limits.memory unset → 1GiB']);
  });

  it('is found after a restart, apart from changes to hidden values', () => {
    const hidden = (value: string): Config => ({ 'user.token': value });
    const { restart, lines } = start({ db: { own: { ...memory('1GiB'), ...hidden('a') }, devices: data } });
    restart({ db: { own: { ...memory('1GiB'), ...hidden('a') }, devices: data } });
    expect(lines()).toEqual([]);
    restart({ db: { own: { ...memory('2GiB'), ...hidden('b'), 'raw.lxc': 'c' } } });
    expect(lines()).toEqual(['null db: disk data removed, limits.memory 1GiB → 2GiB, raw.lxc added']);
  });

  it('is found in the limits that 1.7 stored', () => {
    const { restart, lines } = start({ db: { own: memory('1GiB'), devices: data } });
    restart({ db: { own: memory('2GiB'), devices: data } }, '1.7');
    expect(lines()).toEqual(['null db: limits.memory 1GiB → 2GiB']);
  });

  it.each(['db', 'new'])('of %s claims nothing without two readings', (name) => {
    const { edit, lines } = start({ db: {} });
    edit(name, 'ben');
    expect(lines()).toEqual([`ben ${name}: `]);
  });
});

describe("a profile's edit", () => {
  const using = (size: string): Record<string, Spec> => ({
    a: { inherited: memory(size) },
    b: { inherited: memory(size) },
    overriding: { inherited: memory(size), own: memory('8GiB') },
  });

  const LOWERED = 'limits.memory 1GiB → 64MiB, through a profile';

  it.each(['first', 'last'])('is listed next to its differences if its event comes %s', (order) => {
    const { edit, editProfile, settle, lines } = start(using('1GiB'));
    if (order === 'first') editProfile('web', 'ben');
    edit('a', 'ben');
    edit('b', null);
    edit('overriding', null);
    if (order === 'last') editProfile('web', 'ben');
    settle(using('64MiB'));
    expect(lines().toSorted()).toEqual(['ben web: ', `null a: ${LOWERED}`, `null b: ${LOWERED}`]);
  });

  it('has no differences if it was rejected', () => {
    const { editProfile, settle, lines } = start(using('1GiB'));
    editProfile('web', 'ben');
    settle(using('1GiB'));
    expect(lines()).toEqual(['ben web: ']);
  });

  it.each([null, 'ana'])("gives another user's PATCH no author if the next echo names %s", (user) => {
    const { edit, editProfile, settle, wait, lines } = start({ a: { inherited: memory('1GiB') } });
    editProfile('web', 'ben');
    wait(9000);
    edit('a', user);
    editProfile('web', 'ana');
    settle({ a: { inherited: memory('64MiB') } });
    expect(lines()).toEqual(['ben web: ', `null a: ${LOWERED}`, 'ana web: ']);
  });

  it('gives the differences the time of their echo, even if a list showed them first', () => {
    const { edit, read, wait, events, now } = start({ a: { inherited: memory('1GiB') } });
    read({ a: { inherited: memory('64MiB') } });
    expect(events()).toMatchObject([{ sinceMs: expect.any(Number), edit: { inherited: true } }]);
    wait(20_000);
    edit('a', null);
    expect(events()).toMatchObject([{ atMs: now(), edit: { differences: [{ after: '64MiB' }] } }]);
  });

  it('lists no echo after a gap in the events', () => {
    const { edit, editProfile, settle, reconnect, lines } = start(using('1GiB'));
    reconnect();
    for (const name of ['a', 'b']) edit(name, null);
    editProfile('web', 'ana');
    settle(using('64MiB'));
    expect(lines()).toEqual(['ana web: ', `null a: ${LOWERED}`, `null b: ${LOWERED}`]);
  });

  it("does not take an instance's own edit", () => {
    const { edit, editProfile, settle, lines } = start({ a: { inherited: memory('1GiB') } });
    editProfile('web', 'ben');
    edit('a', null);
    edit('a', 'ana');
    settle({ a: { inherited: memory('64MiB'), own: { 'limits.cpu': '1' } } });
    expect(lines()).toEqual(['ben web: ', `null a: ${LOWERED}`, 'ana a: limits.cpu unset → 1']);
  });

  it('makes one group of 500 instances for each edit, even if one repeats another', () => {
    const all = (size: string) =>
      Object.fromEntries(
        Array.from({ length: 500 }, (_, index) => [`c${index}`, { inherited: memory(size) }]),
      );
    const { edit, editProfile, settle, events } = start(all('1GiB'));
    for (const size of ['2GiB', '1GiB', '2GiB']) {
      for (const name of Object.keys(all(''))) edit(name, null);
      editProfile('web', 'ben');
      settle(all(size));
    }
    expect(events()).toHaveLength(3 * 501);
    const inherited = entriesOf(storedEvents(events())).filter((each) => each.edit?.inherited);
    expect(groupEntries(inherited).map(({ length }) => length)).toEqual([500, 500, 500]);
  });
});

describe('the rename of a profile', () => {
  it('is not credited to the next editor of an instance', () => {
    const { edit, renameProfile, read, wait, lines } = start({ db: {}, idle: {} });
    renameProfile('www', 'ana');
    wait(10_000);
    edit('db', 'ben');
    read({ db: { profiles: ['www'], own: memory('1GiB') }, idle: { profiles: ['www'] } });
    expect(lines()).toEqual(['ana www: profiles web → www', 'ben db: limits.memory unset → 1GiB']);
  });

  it('leaves the author open if the list of profiles was edited too', () => {
    const { edit, renameProfile, read, lines } = start({ db: {} });
    renameProfile('www', 'ana');
    edit('db', 'ben');
    read({ db: { profiles: ['www', 'small'] } });
    expect(lines()).toEqual(['ana www: ', 'ben db: ', 'null db: profiles web → www small']);
  });
});

describe('the restore of a snapshot', () => {
  it.each<[Spec, string]>([
    [{}, ''],
    [{ own: memory('1GiB') }, 'limits.memory unset → 1GiB'],
  ])('to %j reads "%s"', (after, text) => {
    const { restore, read, lines } = start({ db: {} });
    restore('db', 'ana');
    read({ db: after });
    expect(lines()).toEqual([`ana db: ${text}`]);
  });

  it('stays listed if it shares a reading with a later edit', () => {
    const { restore, edit, read, lines } = start({ db: {} });
    restore('db', 'ana');
    edit('db', 'ana');
    read({ db: { own: memory('1GiB') } });
    expect(lines()).toEqual(['ana db: ', 'ana db: limits.memory unset → 1GiB']);
  });

  it("stays listed next to the edit of the instance's profile", () => {
    const { restore, editProfile, read, lines } = start({ db: {} });
    editProfile('web', 'ana');
    restore('db', 'ana');
    read({ db: { inherited: memory('1GiB') } });
    expect(lines()).toContain('ana db: ');
  });
});
