/** Tests what a display link receives, by every route that carries a cluster's state. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { FastifyInstance } from 'fastify';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { VIEWERS, VIEWER_HEADER, namedAccess } from '#core/auth/testing/named-authenticator.ts';
import {
  NOW_MS,
  lifecycle,
  offline,
  online,
  operation,
  snapshotOf,
  warning,
} from '#core/domain/testing/snapshots.ts';
import { ActionRun } from '#core/wire/action.ts';
import { ClusterResponse } from '#core/wire/api.ts';
import { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { RUN, makeApp } from '#testing/app.ts';
import { type TestClusters, createTestClusters } from '#testing/clusters.ts';
import { type Dist, makeDist } from '#testing/dist.ts';
import { parseEvents } from '#testing/sse.ts';

const action = (id: string, endedAtMs: number | null, by: string, value: string) =>
  ActionRun.parse({
    ...{ id, by, startedAtMs: 0, endedAtMs, state: endedAtMs === null ? 'running' : 'failed' },
    ...{ operation: null, progress: null, message: null },
    action: { kind: 'edit-member', member: 'node-1', config: { 'user.note': value } },
  });

const scene = (step: number) =>
  snapshotOf({
    cluster: { ...snapshotOf().cluster, key: 'lab', name: 'lab' },
    members: [
      online('node-1', undefined, {
        config: { 'user.bmc': `private-config-${step}` },
        description: 'private-description',
      }),
      online('node-2'),
      offline('node-3'),
    ],
    operations: [operation(`op-${step}`, { requestor: 'private-operation' })],
    warnings: [warning(`warning-${step}`, { last_message: 'private-warning' })],
    actions: [action('a', null, 'ana', 'private-edit'), action('b', NOW_MS - 600_000, 'private-action', '')],
  });
const publish = (step: number) =>
  clusters.publish(scene(step), [lifecycle(step, { requestorName: 'private-event' })]);

let dist: Dist;
let clusters: TestClusters;
let app: FastifyInstance;
beforeEach(async () => {
  dist = await makeDist();
  await writeFile(
    join(dist.dir, 'index.html'),
    '<html lang="en"><head></head><body><div id="root"></div><!-- first page --></body></html>',
  );
  await writeFile(
    join(dist.dir, 'render.js'),
    "export const renderPage = async () => ({ html: '', css: '' }), attributesOf = () => ({});",
  );
  clusters = createTestClusters([scene(0)]);
  app = await makeApp({ clusters, staticDir: dist.dir, access: namedAccess(VIEWERS).access });
  publish(1);
});
afterEach(async () => {
  await app.close();
  await dist.remove();
});

const get = (viewer: keyof typeof VIEWERS, url: string, headers = {}) =>
  app.inject({ url, headers: { [VIEWER_HEADER]: viewer, ...headers } });
const privateIn = (text: string): string[] => [...new Set(text.match(/(?<=private-)[a-z]+/g))].toSorted();
const ALL = ['action', 'config', 'description', 'edit', 'event', 'operation', 'warning'];
const STREAM = '/api/stream?cluster=lab&once=1';

it.each(['/api/clusters/lab', STREAM, '/wall/lab'])(
  '%s has activity and configuration only for a user',
  async (url) => {
    expect(privateIn((await get('ben', url)).body)).toEqual(ALL);
    const { body } = await get('wall', url);
    expect(body).toContain('node-3 is offline');
    expect(privateIn(body)).toEqual([]);
    expect(privateIn((await get('ben', url)).body)).toEqual(ALL);
  },
);

it('updates have activity and configuration only for a user', async () => {
  await Promise.all([get('ben', STREAM), get('wall', STREAM)]);
  const headers = { 'last-event-id': `${RUN}/lab/${clusters.view('lab')?.seq}` };
  publish(2);
  expect(privateIn((await get('ben', STREAM, headers)).body)).toEqual(ALL);
  const { body } = await get('wall', STREAM, headers);
  expect(parseEvents(body).map(({ event }) => event)).toEqual(['hello', 'clusters', 'delta']);
  expect(privateIn(body)).toEqual([]);
});

it('a display keeps the headline, the current action and the time of the last change', async () => {
  const read = async (viewer: 'ben' | 'wall') =>
    ClusterResponse.parse((await get(viewer, '/api/clusters/lab')).json());
  const [full, shown] = [await read('ben'), await read('wall')];
  expect(shown.briefing[0]).toEqual({ ...full.briefing[0], evidence: [] });
  expect(shown.snapshot.actions).toMatchObject([{ by: 'ana', action: { member: 'node-1' } }]);
  expect(shown.changes.map(({ atMs }) => atMs)).toEqual([full.changes[0]?.atMs]);
});

it("a display cannot revalidate a user's cached response", async () => {
  const { etag } = (await get('ben', '/api/clusters/lab')).headers;
  expect((await get('wall', '/api/clusters/lab', { 'if-none-match': etag })).statusCode).toBe(200);
});

it.each(['/', '/clusters/lab', '/clusters/lab?at=2026-11-23T03:00:00Z', '/incidents', '/nothing'])(
  '%s leads a display to the wall',
  async (url) => {
    const { statusCode, headers, body } = await get('wall', url);
    expect([statusCode, headers.location, body]).toEqual([302, '/wall', '']);
  },
);

it('has no field that was not reviewed for displays in domain/access/audience.ts', () => {
  expect([ClusterSnapshot, Member].map(({ shape }) => Object.keys(shape).toSorted().join(' ')))
    .toMatchInlineSnapshot(`
      [
        "actions certificates cluster endedMaintenanceRun groups incident instanceProblems lastRunning leadership maintenanceRun members observedAtMs operations parked parts pools probeIntervalMs problems recording rings rollCallIntervalMs silences thresholds trust upgrade warnings watchedSinceMs",
        "architecture awaitsCheck config database description disruption evacuatedAtShutdown evacuatedBy failure_domain groups host leftRunning maintenance message pendingReboot probe roles server_name status statusSince unavailable upgrade url vitals",
      ]
    `);
});
