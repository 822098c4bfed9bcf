import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { openSqlite } from '#core/history/sqlite.ts';
import { makeScratch } from '#core/history/testing/scratch.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { Alert, AlertMessage } from '#core/wire/alerts.ts';

const KILLS = 50;
/** A generous timeout, because each start takes seconds on a busy machine. */
const HANGS_MS = KILLS * 30_000;
const PROCESS = fileURLToPath(new URL('../../testing/alerting-process.ts', import.meta.url));

test(
  'delivers the start and then the end of every alert despite repeated kills',
  { timeout: HANGS_MS },
  async () => {
    const scratch = await makeScratch();
    const file = scratch.path('rollcall.db');
    const told: AlertMessage[] = [];
    const server = createServer((request, response) => {
      void text(request).then((body) => {
        told.push(AlertMessage.parse(JSON.parse(body)));
        response.end();
      });
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const address = server.address();
    const url = `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}/`;

    const startMs = String(Date.now());
    const start = (state: string): ChildProcess => {
      const child = spawn(process.execPath, [PROCESS, file, url, state, startMs], {
        stdio: ['ignore', 'ignore', 'inherit'],
      });
      onTestFinished(() => void child.kill('SIGKILL'));
      return child;
    };
    const kill = async (child: ChildProcess): Promise<void> => {
      const ended = once(child, 'close');
      child.kill('SIGKILL');
      await ended;
    };

    const countBegun = (): number =>
      new Set(told.flatMap(({ id, kind }) => (kind === 'began' ? id : []))).size;
    for (let killed = 0; killed < KILLS; killed += 1) {
      const before = countBegun();
      const child = start('flapping');
      await expect.poll(countBegun).toBeGreaterThan(before);
      // Kill the process at a random point.
      await sleep(Math.random() * 100);
      await kill(child);
    }
    const last = start('well');
    const store = valueOf(await openSqlite(file));
    const kept = async (kind: string) => valueOf(await store.records({ kinds: [kind] })).items;
    const isOver = async () =>
      (await kept('alert')).every(({ body }) => Alert.parse(body).endedAtMs !== null) &&
      (await kept('message')).length === 0;
    await expect.poll(isOver).toBe(true);
    await kill(last);

    const made = (await kept('alert')).map(({ body }) => Alert.parse(body));
    expect(made.length).toBeGreaterThanOrEqual(KILLS);
    const firstOf = (id: string): number => told.findIndex((message) => message.id === id);
    for (const { id } of made) {
      expect(firstOf(`${id}-began`)).toBeGreaterThanOrEqual(0);
      expect(firstOf(`${id}-ended`)).toBeGreaterThan(firstOf(`${id}-began`));
    }
    await store.close();
    server.close();
    server.closeAllConnections();
    await scratch.dispose();
  },
);
