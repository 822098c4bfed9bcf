import type { FastifyInstance } from 'fastify';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { NOW_MS, offline, online, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import { summariesOf } from '#core/domain/verdict/cluster-summary.ts';
import { ApiError, ClusterResponse, ClustersResponse } from '#core/wire/api.ts';
import { RUN, makeApp } from '#testing/app.ts';
import { createTestClusters, type TestClusters } from '#testing/clusters.ts';

let clusters: TestClusters;
let app: FastifyInstance;
beforeEach(async () => {
  const lab = snapshotOf({ cluster: { ...snapshotOf().cluster, key: 'lab', name: 'lab' } });
  clusters = createTestClusters([snapshotOf(), lab]);
  app = await makeApp({ clusters });
});
afterEach(() => app.close());

describe('/api/clusters', () => {
  it('lists all clusters in configuration order, with the current time', async () => {
    const answer = await app.inject('/api/clusters');
    const list = ClustersResponse.parse(answer.json());
    expect(list).toEqual({ nowMs: NOW_MS, clusters: summariesOf(clusters.all(), NOW_MS) });
    expect(list.clusters.map(({ key, level, memberCount }) => [key, level, memberCount])).toEqual([
      ['prod', 'ok', 3],
      ['lab', 'ok', 3],
    ]);
    expect(answer.headers['cache-control']).toBe('no-store');
  });
});

describe('/api/clusters/:cluster', () => {
  const get = (ifNoneMatch?: string, url = '/api/clusters/prod') =>
    app.inject({ url, headers: ifNoneMatch === undefined ? {} : { 'if-none-match': ifNoneMatch } });

  it('returns the cluster view with its verdict', async () => {
    const answer = await get();
    expect(ClusterResponse.parse(answer.json())).toEqual({
      ...clusters.view('prod'),
      verdict: assess(snapshotOf(), NOW_MS),
      briefing: [expect.objectContaining({ level: 'ok', problems: [] })],
      moment: null,
    });
    expect(answer.headers).toMatchObject({
      'content-type': 'application/json; charset=utf-8',
      'cache-control': 'no-cache',
      etag: `"${RUN}-0"`,
    });
  });

  it.each([`"${RUN}-0"`, `W/"${RUN}-0"`, `"other", W/"${RUN}-0"`, `"a" ,"${RUN}-0"`])(
    'returns 304 for If-None-Match: %s',
    async (tag) => {
      const answer = await get(tag);
      expect([answer.statusCode, answer.body, answer.headers.etag]).toEqual([304, '', `"${RUN}-0"`]);
    },
  );

  it.each([`"${RUN}-1"`, '"run-0-0"', `${RUN}-0`, '""', ''])(
    'returns 200 for If-None-Match: %s',
    async (tag) => {
      expect((await get(tag)).statusCode).toBe(200);
    },
  );

  it('changes the ETag with each snapshot of this cluster only', async () => {
    clusters.publish(snapshotOf({ members: [online('node-1'), offline('node-2')] }));
    const answer = await get(`"${RUN}-0"`);
    expect([answer.statusCode, answer.headers.etag]).toEqual([200, `"${RUN}-1"`]);
    expect(answer.json()).toMatchObject({ seq: 1, snapshot: { members: [{}, { status: 'Offline' }] } });
    expect((await get(`"${RUN}-0"`, '/api/clusters/lab')).statusCode).toBe(304);
  });

  it('changes the ETag after a proxy restart', async () => {
    const next = await makeApp({ clusters, run: 'run-2' });
    const answer = await next.inject({
      url: '/api/clusters/prod',
      headers: { 'if-none-match': `"${RUN}-0"` },
    });
    expect([answer.statusCode, answer.headers.etag]).toEqual([200, '"run-2-0"']);
    await next.close();
  });

  it('supports HEAD with and without If-None-Match', async () => {
    const head = await app.inject({ method: 'HEAD', url: '/api/clusters/prod' });
    expect([head.statusCode, head.body, head.headers.etag]).toEqual([200, '', `"${RUN}-0"`]);
    const same = await app.inject({
      method: 'HEAD',
      url: '/api/clusters/prod',
      headers: { 'if-none-match': `"${RUN}-0"` },
    });
    expect(same.statusCode).toBe(304);
  });

  it.each(['nope', 'Prod', 'prod%20', 'a%2fb', '__proto__', 'constructor'])(
    'returns 404 for %s',
    async (key) => {
      const answer = await get(undefined, `/api/clusters/${key}`);
      expect(answer.statusCode).toBe(404);
      expect(ApiError.parse(answer.json())).toEqual({
        code: 'unknown-cluster',
        message: `There is no cluster "${decodeURIComponent(key)}".`,
        remedy: 'Configured: prod, lab.',
      });
    },
  );
});
