import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import { err, ok } from '../util/result.ts';
import { shareSessionKeys } from './session-keys.ts';

type Key = { id: string; key: Buffer };

it('proxies share session keys, also after a rotation or a database outage', async () => {
  const table: Key[] = [];
  const listeners: (() => unknown)[] = [];
  let isAway = false;
  const news = async (): Promise<void> => {
    for (const listener of listeners) await listener();
  };
  const peers = {
    listen: (_table: string, listener: () => unknown) => void listeners.push(listener),
    sessionKeys: {
      read: async () => (isAway ? err({ kind: 'failed' as const, message: '' }) : ok([...table])),
      async add(key: Key) {
        if (isAway) return err({ kind: 'failed' as const, message: 'it is away' });
        table.push(key);
        return ok(undefined);
      },
    },
  };
  const troubles: string[] = [];
  const open = async (...ids: string[]) => {
    const keys = ids.map((id): Key => ({ id, key: randomBytes(32) }));
    const current = (): Key => keys[0] ?? { id: 'none', key: randomBytes(32) };
    const shared = await shareSessionKeys({ current, all: () => keys }, peers, 1000, (reason) =>
      troubles.push(reason),
    );
    return { keys, shared, ids: () => shared.all().map(({ id }) => id) };
  };
  const one = await open('a');
  isAway = true;
  const two = await open('b');
  expect([one.ids(), two.ids(), troubles]).toEqual([['a'], ['b'], ['it is away']]);
  isAway = false;
  await news();
  await news();
  expect([one.ids(), two.ids()]).toEqual([
    expect.arrayContaining(['a', 'b']),
    expect.arrayContaining(['a', 'b']),
  ]);

  one.keys.unshift({ id: 'c', key: randomBytes(32) });
  expect(one.shared.current(0).id).toBe('c');
  await news();
  expect(two.ids()).toContain('c');
});
