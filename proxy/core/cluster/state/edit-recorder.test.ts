import { describe, expect, it } from 'vitest';
import { PROFILE_EDIT_MS } from '#core/domain/edits/edit-events.ts';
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

  it.each(['first', 'last'])('is one line if its event comes %s', (order) => {
    const { edit, editProfile, settle, lines } = start(using('1GiB'));
    if (order === 'first') editProfile('web', 'ben');
    edit('a', 'ben');
    edit('b', null);
    edit('overriding', null);
    if (order === 'last') editProfile('web', 'ben');
    settle(using('64MiB'));
    expect(lines()).toEqual(['ben web: limits.memory 1GiB → 64MiB, in 2 instances']);
  });

  it('has no effect if it was rejected', () => {
    const { editProfile, settle, lines } = start(using('1GiB'));
    editProfile('web', 'ben');
    settle(using('1GiB'));
    expect(lines()).toEqual(['ben web: no effect on any instance']);
  });

  it.each(['before', 'after'])('has no share in a saved edit if it was rejected shortly %s it', (order) => {
    const { edit, editProfile, settle, wait, lines } = start(using('1GiB'));
    if (order === 'before') editProfile('web', 'ben');
    settle(using('1GiB'));
    wait(2000);
    for (const name of ['a', 'b', 'overriding']) edit(name, null);
    editProfile('web', 'ana');
    settle(using('64MiB'));
    wait(2000);
    if (order === 'after') editProfile('web', 'ben');
    settle(using('64MiB'));
    expect(lines().toSorted()).toEqual([
      'ana web: limits.memory 1GiB → 64MiB, in 2 instances',
      'ben web: no effect on any instance',
    ]);
  });

  it.each([null, 'ana'])('has no author at the moment of a rejected one, if its echo names %s', (user) => {
    const { edit, editProfile, settle, lines } = start({ a: { inherited: memory('1GiB') } });
    editProfile('web', 'ben');
    edit('a', user);
    editProfile('web', 'ana');
    settle({ a: { inherited: memory('2GiB') } });
    expect(lines().toSorted()).toEqual([
      'ana web: ',
      'ben web: ',
      'null a: limits.memory 1GiB → 2GiB, through a profile',
    ]);
  });

  it('keeps its author if it is a PATCH without echoes, and so does the next edit', () => {
    const { edit, editProfile, settle, wait, lines } = start({ a: { inherited: memory('1GiB') } });
    editProfile('web', 'ana');
    settle({ a: { inherited: memory('64MiB') } });
    wait(5000);
    edit('a', null);
    editProfile('web', 'ben');
    settle({ a: { inherited: memory('2GiB') } });
    expect(lines()).toEqual([
      'ana web: limits.memory 1GiB → 64MiB, in 1 instance',
      'ben web: limits.memory 64MiB → 2GiB, in 1 instance',
    ]);
  });

  it("does not get another user's PATCH that a paused member hid", () => {
    const { edit, editProfile, settle, wait, lines } = start({ a: {} });
    editProfile('web', 'ana');
    wait(9000);
    edit('a', null);
    editProfile('web', 'ben');
    settle({ a: { inherited: { ...memory('64MiB'), 'user.note': 'x' } } });
    expect(lines()).toEqual([
      'ana web: ',
      'null a: limits.memory unset → 64MiB, user.note added, through a profile',
      'ben web: ',
    ]);
  });

  it('names both users whose edits share a reading', () => {
    const { edit, editProfile, settle, wait, lines, events } = start({ a: {} });
    for (const user of ['ben', 'ana']) {
      edit('a', user);
      editProfile('web', user);
      wait(100);
    }
    settle({ a: { inherited: { ...memory('64MiB'), 'limits.cpu': '2' } } });
    expect(lines()).toEqual(['ben and ana web: limits.cpu unset → 2, limits.memory unset → 64MiB']);
    const ofInstance = events().filter(({ subject, edit: own }) => subject === 'a' && !own?.merged);
    expect(ofInstance).toMatchObject([{ requestor: null, edit: { inherited: true } }]);
  });

  it('keeps its author after an edit that was made during a restart', () => {
    const { edit, editProfile, settle, restart, wait, lines } = start({ a: {} });
    restart({ a: { inherited: memory('1GiB') } });
    wait(8000);
    edit('a', null);
    editProfile('web', 'ana');
    settle({ a: { inherited: memory('2GiB') } });
    expect(lines().at(-1)).toMatch(/^ana web: limits.memory 1GiB → 2GiB/);
  });

  it('names its author at once only if the member that sent no echo is offline', () => {
    const on = (size: string) =>
      Object.fromEntries(['a', 'b', 'c'].map((member) => [member, { member, inherited: memory(size) }]));
    const linesWith = (offline: string[]): string[] => {
      const { edit, editProfile, setOffline, settle, lines } = start(on('1GiB'));
      setOffline(offline);
      for (const name of ['a', 'b']) edit(name, null);
      editProfile('web', 'ana');
      settle(on('2GiB'));
      return lines();
    };
    expect(linesWith(['c'])).toEqual(['ana web: limits.memory 1GiB → 2GiB, in 3 instances']);
    expect(linesWith([])).toContain('ana web: ');
  });

  describe('on several members, whose echoes name no user', () => {
    const MEMBERS = { a: 'h1', a2: 'h1', b: 'h2', c: 'h3' };
    type Name = keyof typeof MEMBERS;
    const on = (size: string, names: Name[]): Record<string, Spec> =>
      Object.fromEntries(names.map((name) => [name, { member: MEMBERS[name], inherited: memory(size) }]));
    const put = (rollcall: ReturnType<typeof start>, user: string, size: string, names: Name[]): void => {
      for (const name of names) rollcall.edit(name, null);
      rollcall.editProfile('web', user);
      rollcall.settle(on(size, names));
      rollcall.wait(8000);
    };

    it.each<[string, Name[], Name[]]>([
      ['created', ['a', 'b'], ['a', 'a2', 'b']],
      ['deleted', ['a', 'a2', 'b'], ['a', 'b']],
    ])('has its author at once if an instance was %s since the previous edit', (_title, before, after) => {
      const rollcall = start(on('1GiB', before));
      put(rollcall, 'ana', '2GiB', before);
      if (!after.includes('a2')) rollcall.remove('a2');
      rollcall.read(on('2GiB', after));
      rollcall.wait(8000);
      put(rollcall, 'ben', '3GiB', after);
      expect(rollcall.lines()).toEqual([
        `ana web: limits.memory 1GiB → 2GiB, in ${before.length} instances`,
        `ben web: limits.memory 2GiB → 3GiB, in ${after.length} instances`,
      ]);
    });

    it('has its author at once after an instance was saved without a change', () => {
      const names: Name[] = ['a', 'a2', 'b'];
      const rollcall = start(on('1GiB', names));
      rollcall.edit('a', null);
      rollcall.settle(on('1GiB', names));
      rollcall.wait(8000);
      put(rollcall, 'ben', '2GiB', names);
      expect(rollcall.lines().at(-1)).toBe('ben web: limits.memory 1GiB → 2GiB, in 3 instances');
    });

    it.each<[Name[], Name[]]>([
      [['c'], []],
      [['a', 'c'], ['a']],
    ])("keeps a PATCH of %j apart from a later edit's echoes", (names, echoed) => {
      const rollcall = start(on('1GiB', names));
      rollcall.editProfile('web', 'ben');
      rollcall.wait(30);
      for (const name of echoed) rollcall.edit(name, null);
      rollcall.settle(on('2GiB', names));
      rollcall.wait(20_000);
      put(rollcall, 'ana', '2GiB', names);
      const withKeys = rollcall.lines().filter((line) => line.includes('limits.memory'));
      expect(withKeys).toEqual([expect.stringMatching(/^ben web: limits.memory 1GiB → 2GiB/)]);
    });

    it('has no author and lists no echo after a gap in the events, unlike the next edit', () => {
      const rollcall = start(on('1GiB', ['a', 'b']));
      rollcall.disconnect();
      rollcall.wait(3000);
      rollcall.reconnect();
      put(rollcall, 'ana', '2GiB', ['a', 'b']);
      put(rollcall, 'ben', '3GiB', ['a', 'b']);
      rollcall.wait(PROFILE_EDIT_MS);
      rollcall.compare();
      expect(rollcall.lines()).toEqual([
        'ana web: ',
        'null a: limits.memory 1GiB → 2GiB, through a profile',
        'null b: limits.memory 1GiB → 2GiB, through a profile',
        'ben web: limits.memory 2GiB → 3GiB',
      ]);
    });
  });

  it('keeps its author after quick edits of an unrelated profile', () => {
    const other = { profiles: ['db'], inherited: memory('3GiB') };
    const { edit, editProfile, read, wait, lines } = start({ a: {}, b: { profiles: ['db'] } });
    for (const user of ['ben', 'cem']) {
      edit('b', user);
      editProfile('db', user);
    }
    read({ b: other });
    wait(7000);
    edit('a', null);
    editProfile('web', 'ana');
    read({ a: { inherited: memory('2GiB') } });
    expect(lines().at(-1)).toBe('ana web: limits.memory unset → 2GiB');
  });

  it('keeps its author if a slow member delays its event, and another user then reverts it', () => {
    const { edit, editProfile, settle, wait, lines } = start({ a: { inherited: memory('1GiB') } });
    edit('a', null);
    settle({ a: { inherited: memory('64MiB') } });
    wait(20_000);
    editProfile('web', 'ana');
    settle({ a: { inherited: memory('64MiB') } });
    wait(20_000);
    edit('a', null);
    editProfile('web', 'ben');
    settle({ a: { inherited: memory('1GiB') } });
    expect(lines()).toEqual([
      'ana web: limits.memory 1GiB → 64MiB, in 1 instance',
      'ben web: limits.memory 64MiB → 1GiB, in 1 instance',
    ]);
  });

  it('has no count while one of its instances has not been read', () => {
    const { edit, editProfile, read, lines } = start(using('1GiB'));
    edit('a', null);
    editProfile('web', 'ben');
    read({ a: { inherited: memory('64MiB') } });
    expect(lines()).toEqual(['ben web: limits.memory 1GiB → 64MiB']);
  });

  it.each([
    ['before', 1, ''],
    ['after', 60_000, ', in 1 instance'],
  ])('counts only what is certain if an unknown instance was created %s it', (_when, createdAtMs, count) => {
    const { edit, editProfile, settle, lines } = start({ a: {} });
    edit('a', null);
    editProfile('web', 'ana');
    settle({ a: { inherited: memory('1GiB') }, b: { inherited: memory('1GiB'), createdAtMs } });
    expect(lines()).toEqual([`ana web: limits.memory unset → 1GiB${count}`]);
  });

  it('has no count if the list was read before a PATCH was saved', () => {
    const { edit, editProfile, read, lines } = start(using('1GiB'));
    editProfile('web', 'ben');
    read(using('1GiB'));
    edit('a', null);
    read({ a: { inherited: memory('64MiB') } });
    expect(lines()).toEqual(['ben web: limits.memory 1GiB → 64MiB']);
  });

  it("does not take an instance's own edit", () => {
    const { edit, editProfile, settle, lines } = start({ a: { inherited: memory('1GiB') } });
    editProfile('web', 'ben');
    edit('a', null);
    edit('a', 'ana');
    settle({ a: { inherited: memory('2GiB'), own: { 'limits.cpu': '1' } } });
    expect(lines()).toEqual([
      'ben web: limits.memory 1GiB → 2GiB, in 1 instance',
      'ana a: limits.cpu unset → 1',
    ]);
  });

  it('is not guessed if two profiles of an instance were edited', () => {
    const profiles = ['web', 'small'];
    const { edit, editProfile, settle, lines } = start({ a: { profiles } });
    editProfile('web', 'ben');
    editProfile('small', 'ana');
    edit('a', null);
    settle({ a: { profiles, inherited: memory('2GiB') } });
    expect(lines()).toEqual([
      'ben web: ',
      'ana small: ',
      'null a: limits.memory unset → 2GiB, through a profile',
    ]);
  });

  it('loses none of the events of 500 instances', () => {
    const all = (size: string) =>
      Object.fromEntries(
        Array.from({ length: 500 }, (_, index) => [`c${index}`, { inherited: memory(size) }]),
      );
    const { edit, editProfile, settle, lines, events } = start(all('1GiB'));
    for (const name of Object.keys(all(''))) edit(name, null);
    editProfile('web', 'ben');
    settle(all('2GiB'));
    expect(lines()).toEqual(['ben web: limits.memory 1GiB → 2GiB, in 500 instances']);
    expect(events()).toHaveLength(501);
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
