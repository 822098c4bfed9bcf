import { expect, test } from 'vitest';
import { createPool } from './pool.ts';

function setUp(waitTimeoutMs = 60_000) {
  const server = { isDown: false };
  const open = async () => {
    if (server.isDown) throw new Error('down');
    const state = { isBroken: false, isClosed: false };
    return { state, isUsable: () => !state.isBroken, close: async () => void (state.isClosed = true) };
  };
  return { server, pool: createPool({ max: 1, waitTimeoutMs, idleTimeoutMs: null, open }) };
}

test('passes a released connection to the next caller', async () => {
  const { pool } = setUp();
  const first = await pool.acquire();
  const second = pool.acquire();
  pool.release(first);
  expect(await second).toBe(first);
});

test('replaces a connection that broke while it was idle', async () => {
  const { pool } = setUp();
  const first = await pool.acquire();
  pool.release(first);
  first.state.isBroken = true;
  expect(await pool.acquire()).not.toBe(first);
  expect(first.state.isClosed).toBe(true);
});

test('stays usable after a failed connection attempt and after a wait timeout', async () => {
  const { pool, server } = setUp(1);
  server.isDown = true;
  await expect(pool.acquire()).rejects.toThrow('down');
  server.isDown = false;
  const first = await pool.acquire();
  await expect(pool.acquire()).rejects.toMatchObject({ kind: 'cannot-open' });
  pool.release(first);
  expect(await pool.acquire()).toBe(first);
});

test('closes a connection in use only after its release', async () => {
  const { pool } = setUp();
  const first = await pool.acquire();
  const closed = pool.close();
  await expect(pool.acquire()).rejects.toMatchObject({ kind: 'cannot-open' });
  expect(first.state.isClosed).toBe(false);
  pool.release(first);
  await closed;
  expect(first.state.isClosed).toBe(true);
});
