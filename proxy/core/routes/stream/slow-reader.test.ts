/** Tests stalled clients on real sockets, so that kernel and process buffering are both real. */

import { type ServerResponse, createServer } from 'node:http';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { USER } from '#core/domain/access/audience.ts';
import { NOW_MS, memberRow, online, snapshotOf } from '#core/domain/testing/snapshots.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { createTestClusters, type TestClusters } from '#testing/clusters.ts';
import { viewAfter } from '#testing/sse.ts';
import { type StreamClient, openStream } from '#testing/stream-client.ts';
import { type Hub, createHub } from './hub.ts';

/** A view of about 1 MB that changes completely at every step. */
const bigScene = (step: number): ClusterSnapshot =>
  snapshotOf({
    members: memberRow(500, (name) =>
      online(name, ['database'], { description: `${step} `.padEnd(1500, 'x') }),
    ),
  });

let clusters: TestClusters;
let hub: Hub;
let nowMs = NOW_MS;
let port = 0;
const responses: ServerResponse[] = [];
const server = createServer((_request, response) => {
  response.writeHead(200);
  hub.join(response, { keys: ['prod'], visibleClusters: 'all', lastEventId: undefined });
  responses.push(response);
});
beforeEach(async () => {
  nowMs = NOW_MS;
  step = 0;
  mostBytes = 0;
  clusters = createTestClusters([bigScene(0)]);
  hub = createHub({
    audience: USER,
    clusters,
    run: 'run-1',
    version: '1',
    build: null,
    beatMs: 20,
    now: () => nowMs,
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  port = typeof address === 'object' && address !== null ? address.port : 0;
});
afterEach(async () => {
  hub.close();
  responses.length = 0;
  await new Promise((resolve) => server.close(resolve));
});

const until = (condition: () => boolean) =>
  expect.poll(condition, { timeout: 60_000, interval: 20 }).toBe(true);
let step = 0;
async function publishNext(): Promise<void> {
  step += 1;
  clusters.publish(bigScene(step));
  await setImmediate();
  mostBytes = Math.max(mostBytes, waitingBytes());
}
/** Bytes buffered in this process for the first client. */
const waitingBytes = (): number => responses[0]?.writableLength ?? 0;
let mostBytes = 0;
/** Whether the kernel has stopped accepting data. */
async function isStuck(): Promise<boolean> {
  const before = waitingBytes();
  for (let turn = 0; turn < 20; turn += 1) await setImmediate();
  return before > 0 && waitingBytes() === before;
}
/** Publishes until the client's socket is full, which can take many megabytes. */
async function fillSocket(): Promise<void> {
  while (!(await isStuck())) await publishNext();
}
const viewsHeard = (client: StreamClient): number =>
  client.events().filter(({ event }) => event === 'view').length;

it(
  'buffers at most one view for a stalled reader, and sends the latest on resume',
  { tags: 'slow' },
  async () => {
    const viewBytes = JSON.stringify(clusters.view('prod')).length;
    expect(viewBytes).toBeGreaterThan(800_000);
    const client = openStream(port);
    client.socket.pause();
    await until(() => hub.readers() === 1);
    await fillSocket();
    for (let more = 0; more < 5; more += 1) await publishNext();
    expect(mostBytes).toBeGreaterThan(0);
    expect(mostBytes).toBeLessThan(viewBytes * 2);
    client.socket.resume();
    const isLatest = (): boolean =>
      client.events().some(({ id, event }) => event === 'view' && id === `run-1/prod/${step}`);
    await until(isLatest);
    expect(viewAfter(client.events(), 'prod')).toEqual(clusters.view('prod'));
    // No more views are sent while the state is unchanged.
    const heard = viewsHeard(client);
    const beats = (): number => client.events().filter(({ event }) => event === 'beat').length;
    const before = beats();
    await until(() => beats() > before + 5);
    expect(viewsHeard(client)).toBe(heard);
    await publishNext();
    await until(() =>
      client.events().some(({ id, event }) => event === 'delta' && id === `run-1/prod/${step}`),
    );
    expect(viewAfter(client.events(), 'prod')).toEqual(clusters.view('prod'));
    client.socket.destroy();
    await until(() => hub.readers() === 0);
  },
);

it('a stalled reader does not delay other readers', async () => {
  const stuck = openStream(port);
  stuck.socket.pause();
  await until(() => hub.readers() === 1);
  const quick = openStream(port);
  await until(() => hub.readers() === 2 && viewsHeard(quick) === 1);
  await fillSocket();
  await publishNext();
  await until(() => quick.events().some(({ id }) => id === `run-1/prod/${step}`));
  expect(viewAfter(quick.events(), 'prod')).toEqual(clusters.view('prod'));
  for (const { socket } of [stuck, quick]) socket.destroy();
  await until(() => hub.readers() === 0);
});

it('disconnects a reader that stalls for a minute', async () => {
  const client = openStream(port);
  client.socket.pause();
  await until(() => hub.readers() === 1);
  await fillSocket();
  nowMs += 61_000;
  await until(() => hub.readers() === 0);
  client.socket.resume();
  await until(() => client.ended());
});
