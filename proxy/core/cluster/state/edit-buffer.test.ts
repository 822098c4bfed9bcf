import { describe, expect, it } from 'vitest';
import { actorOf } from '#core/domain/activity/operator.ts';
import { describeEdit } from '#core/domain/edits/differences.ts';
import { withoutEchoes } from '#core/domain/edits/echoes.ts';
import { instance, lifecycle } from '#core/domain/testing/snapshots.ts';
import { reduceSettings, withSettings } from '#core/lxd/read/instance-settings.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { createEditBuffer } from './edit-buffer.ts';
import { createInstances } from './instances.ts';

type Config = Record<string, string>;
type Spec = { own?: Config; inherited?: Config; devices?: Record<string, Config>; profiles?: string[] };

const readingOf = (name: string, { own = {}, inherited = {}, devices = {}, profiles = ['web'] }: Spec) => ({
  ...instance(name, 'node-1', { profiles }),
  ...withSettings(
    reduceSettings({
      profiles,
      config: own,
      expanded_config: { ...inherited, ...own },
      devices,
      expanded_devices: devices,
    }),
  ),
});
const memory = (size: string): Config => ({ 'limits.memory': size });

function start(first: Record<string, Spec>) {
  const instances = createInstances();
  const buffer = createEditBuffer(instances);
  const released: LifecycleEvent[] = [];
  let nowMs = 1000;
  const wait = (ms: number): void => {
    for (const endMs = nowMs + ms; nowMs < endMs; nowMs += 100)
      released.push(...buffer.release(nowMs, (each) => each));
  };
  const send = (action: string, path: string, username: string | null): void => {
    const requestor = username === null ? null : { username, protocol: 'tls', address: '' };
    const subject = path.split('/')[1] ?? '';
    buffer.add(lifecycle(1, { atMs: nowMs, action, source: `/1.0/${path}`, subject, requestor }), nowMs);
  };
  instances.replace(
    Object.entries(first).map(([name, spec]) => readingOf(name, spec)),
    nowMs,
  );
  wait(100);
  return {
    released,
    wait,
    close: buffer.close,
    edit: (name: string, username: string | null) => send('instance-updated', `instances/${name}`, username),
    restore: (name: string, username: string | null) =>
      send('instance-restored', `instances/${name}`, username),
    editProfile: (name: string, username: string) => send('profile-updated', `profiles/${name}`, username),
    read(specs: Record<string, Spec>) {
      for (const [name, spec] of Object.entries(specs)) instances.put(readingOf(name, spec), nowMs);
      wait(400);
    },
    lines() {
      wait(35_000);
      return withoutEchoes(released).map(
        (each) => `${actorOf(each)} ${each.subject}: ${describeEdit(each.edit)}`,
      );
    },
  };
}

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
      const { edit, read, lines } = start({ db: {} });
      const both = { db: { own: { ...memory('1GiB'), 'limits.cpu': '2' } } };
      edit('db', 'ben');
      if (order === 'after') read(both);
      edit('db', 'ana');
      read(both);
      expect(lines()).toEqual(['ben and ana db: limits.cpu unset → 2, limits.memory unset → 1GiB']);
    },
  );

  it('does not wait for a script that keeps editing another instance', () => {
    const { edit, read, released } = start({ db: {}, job: {} });
    edit('db', 'ben');
    read({ db: { own: memory('1GiB') } });
    for (let count = 1; count < 8; count += 1) {
      edit('job', 'ci');
      read({ job: { own: memory(`${count}GiB`) } });
    }
    expect(released.map(({ subject }) => subject)).toEqual(['db']);
  });

  it('is released at once when polling ends', () => {
    const { edit, close, wait, released } = start({ db: {} });
    edit('db', 'ben');
    close();
    wait(100);
    expect(released).toHaveLength(1);
  });

  it('does not get a difference from long before its event', () => {
    const { edit, read, wait, lines } = start({ db: {} });
    read({ db: { own: memory('1GiB') } });
    wait(5000);
    edit('db', 'ben');
    read({ db: { own: memory('1GiB') } });
    expect(lines()).toEqual(['ben db: no difference found']);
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
    const { edit, editProfile, read, lines } = start(using('1GiB'));
    if (order === 'first') editProfile('web', 'ben');
    edit('a', 'ben');
    edit('b', null);
    edit('overriding', null);
    read(using('64MiB'));
    if (order === 'last') editProfile('web', 'ben');
    read(using('64MiB'));
    expect(lines()).toEqual(['ben web: limits.memory 1GiB → 64MiB, in 2 instances']);
  });

  it('has no effect if it was rejected', () => {
    const { editProfile, read, lines } = start(using('1GiB'));
    editProfile('web', 'ben');
    read(using('1GiB'));
    expect(lines()).toEqual(['ben web: no effect on any instance']);
  });

  it.each(['before', 'after'])('has no share in a saved edit if it was rejected just %s it', (order) => {
    const { edit, editProfile, read, wait, lines } = start(using('1GiB'));
    if (order === 'before') editProfile('web', 'ben');
    wait(1000);
    edit('a', null);
    editProfile('web', 'ana');
    read(using('64MiB'));
    if (order === 'after') editProfile('web', 'ben');
    read(using('64MiB'));
    expect(lines().toSorted()).toEqual([
      'ana web: limits.memory 1GiB → 64MiB, in 2 instances',
      'ben web: no effect on any instance',
    ]);
  });

  it("does not take an instance's own edit", () => {
    const { edit, editProfile, read, lines } = start({ a: { inherited: memory('1GiB') } });
    editProfile('web', 'ben');
    edit('a', null);
    edit('a', 'ana');
    read({ a: { inherited: memory('2GiB'), own: { 'limits.cpu': '1' } } });
    expect(lines()).toEqual([
      'ben web: limits.memory 1GiB → 2GiB, in 1 instance',
      'ana a: limits.cpu unset → 1',
    ]);
  });

  it('is not guessed if two profiles of an instance were edited', () => {
    const profiles = ['web', 'small'];
    const { edit, editProfile, read, lines } = start({ a: { profiles } });
    editProfile('web', 'ben');
    editProfile('small', 'ana');
    edit('a', null);
    read({ a: { profiles, inherited: memory('2GiB') } });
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
    const { edit, editProfile, read, lines, released } = start(all('1GiB'));
    for (const name of Object.keys(all(''))) edit(name, null);
    editProfile('web', 'ben');
    read(all('2GiB'));
    expect(lines()).toEqual(['ben web: limits.memory 1GiB → 2GiB, in 500 instances']);
    expect(released).toHaveLength(501);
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
