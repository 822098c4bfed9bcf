import type { FastifyInstance } from 'fastify';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { MINUTE, NOW_MS, SECOND, pendingPart } from '#core/domain/testing/snapshots.ts';
import { formatRfc3339 } from '#core/domain/text/rfc3339.ts';
import { ok } from '#core/util/result.ts';
import { ApiError, ClusterResponse, ClustersResponse } from '#core/wire/api.ts';
import { HardwareResponse, InstancesResponse, MemberDetail } from '#core/wire/detail.ts';
import { Series } from '#core/wire/series.ts';
import { makeApp } from '#testing/app.ts';
import { FIRST_MS, type TestHistory, makeHistory } from '#testing/history.ts';

const empty = { part: pendingPart, value: null };
const detail: MemberDetail = { server_name: 'node-1', server: empty, state: empty, pools: empty };
const series: Series = {
  nowMs: 0,
  stepMs: 1,
  fromMs: 0,
  latencyMs: [],
  latencyMaxMs: [],
  answered: [],
  load: [],
  memoryUsedBytes: [],
  memoryUsedMaxBytes: [],
  memoryFreeMinBytes: [],
  memoryFreeBytes: [],
  pools: {},
};

let history: TestHistory;
let app: FastifyInstance;
let asked: unknown[] = [];
beforeAll(async () => {
  const recorded =
    <T>(value: T) =>
    async (...question: unknown[]) => {
      asked.push(question);
      return ok(question[0] === 'node-1' ? value : undefined);
    };
  history = await makeHistory({
    detail: recorded(detail),
    hardware: recorded(empty),
    instances: recorded(empty),
    series: recorded(series),
    usageBreakdown: async ({ atMs }) =>
      ok({
        nowMs: atMs,
        fromMs: atMs,
        stepMs: MINUTE,
        recorded: [],
        instances: [],
        others: { count: 0, usage: {}, means: {} },
        unaccountedMemoryBytes: [],
        unmeasured: [],
        load: { values: [], members: [] },
        atLimit: { count: 0, instances: [] },
        unnamedLeaders: [],
        unread: [],
        withProxy: { count: 0, instances: [] },
      }),
    storageBreakdown: async ({ atMs }) => ok({ nowMs: atMs, fromMs: atMs, stepMs: MINUTE, pools: [] }),
  });
  app = await makeApp({ history });
});
afterEach(() => {
  asked = [];
  history.fail(null);
});
afterAll(async () => {
  await app.close();
  await history.store.close();
});

const AT_MS = NOW_MS - 10 * MINUTE;
const AT = formatRfc3339(AT_MS);
const MEMBER = '/api/clusters/prod/members/node-1';
const PATHS = [
  '/api/clusters',
  '/api/clusters/prod',
  '/api/clusters/prod/instances',
  MEMBER,
  `${MEMBER}/hardware`,
  `${MEMBER}/instances`,
  `${MEMBER}/series`,
  `${MEMBER}/usage`,
  `${MEMBER}/storage`,
];

describe('a history request', () => {
  it('returns the same schema as a live request', async () => {
    const list = ClustersResponse.parse((await app.inject(`/api/clusters?at=${AT}`)).json());
    expect([list.nowMs, list.clusters.map(({ key, level }) => [key, level])]).toEqual([
      AT_MS,
      [['prod', 'ok']],
    ]);
    const cluster = ClusterResponse.parse((await app.inject(`/api/clusters/prod?at=${AT}`)).json());
    expect(cluster).toMatchObject({
      seq: 0,
      snapshot: { observedAtMs: AT_MS },
      verdict: { level: 'ok' },
      moment: { atMs: AT_MS, state: 'recorded', firstMs: FIRST_MS },
    });
  });

  it.each([
    [MEMBER, MemberDetail, detail, ['node-1', AT_MS]],
    [`${MEMBER}/hardware`, HardwareResponse, empty, ['node-1', AT_MS]],
    [`${MEMBER}/instances`, InstancesResponse, empty, ['node-1', AT_MS]],
    [`${MEMBER}/series?range=week`, Series, series, ['node-1', 'week', AT_MS]],
    [`${MEMBER}/series`, Series, series, ['node-1', 'hour', AT_MS]],
  ] as const)('passes the time to the history for %s', async (url, schema, value, question) => {
    const answer = await app.inject(`${url}${url.includes('?') ? '&' : '?'}at=${AT}`);
    expect(schema.parse(answer.json())).toEqual(value);
    expect(asked).toEqual([question]);
  });

  it('returns an empty cluster in state "before" if it predates the history', async () => {
    const answer = await app.inject(`/api/clusters/prod?at=${formatRfc3339(FIRST_MS - 1)}`);
    expect([answer.statusCode, ClusterResponse.parse(answer.json())]).toMatchObject([
      200,
      { moment: { state: 'before' }, snapshot: { members: [] } },
    ]);
  });

  it('serves the current month range without an at parameter', async () => {
    const answer = await app.inject(`${MEMBER}/series?range=month`);
    expect([answer.statusCode, answer.headers['cache-control'], asked]).toEqual([
      200,
      'no-cache',
      [['node-1', 'month', NOW_MS]],
    ]);
  });

  it('clamps a time one second in the future to now', async () => {
    const soon = formatRfc3339(NOW_MS + SECOND);
    const answer = ClusterResponse.parse((await app.inject(`/api/clusters/prod?at=${soon}`)).json());
    expect(answer.moment?.atMs).toBe(NOW_MS);
  });
});

describe.each(PATHS)('%s?at=', (url) => {
  it('is cacheable once the data is final', async () => {
    const answer = await app.inject(`${url}?at=${AT}`);
    expect([answer.statusCode, answer.headers['cache-control']]).toEqual([200, 'private, max-age=3600']);
    const again = await app.inject({
      url: `${url}?at=${AT}`,
      headers: { 'if-none-match': String(answer.headers.etag) },
    });
    expect([again.statusCode, again.body]).toEqual([304, '']);
    const recent = await app.inject(`${url}?at=${formatRfc3339(NOW_MS - MINUTE)}`);
    expect(recent.headers['cache-control']).toBe('no-cache');
  });

  it.each([
    '',
    'yesterday',
    '2026-11-20',
    '2026-11-20T03:12:07',
    '1763608327000',
    '2026-02-30T00:00:00Z',
    '%00',
  ])('rejects %j', async (at) => {
    const answer = await app.inject(`${url}?at=${at}`);
    expect(answer.statusCode).toBe(400);
    expect(ApiError.parse(answer.json())).toMatchObject({
      code: 'bad-moment',
      message: expect.stringContaining(decodeURIComponent(at)),
      remedy: expect.stringContaining('2026-11-20T03:12:07Z'),
    });
  });

  it('rejects a future time', async () => {
    const at = formatRfc3339(NOW_MS + 2 * SECOND);
    const answer = await app.inject(`${url}?at=${at}`);
    expect([answer.statusCode, ApiError.parse(answer.json())]).toMatchObject([
      400,
      { code: 'bad-moment', message: `"${at}" is in the future.` },
    ]);
  });

  it('rejects duplicate and unknown parameters', async () => {
    expect((await app.inject(`${url}?at=${AT}&at=${AT}`)).statusCode).toBe(400);
    const answer = await app.inject(`${url}?At=${AT}`);
    expect([answer.statusCode, ApiError.parse(answer.json())]).toMatchObject([
      400,
      {
        code: 'unknown-parameter',
        message: 'Unknown query parameter "At".',
        remedy: expect.stringMatching(/Use .*\bat\b/),
      },
    ]);
  });
});

it.each(['/api/clusters', '/api/clusters/prod'])(
  '%s returns 503 with the reason if the history is unreadable',
  async (url) => {
    history.fail({ kind: 'corrupt', message: 'the file is damaged' });
    const answer = await app.inject(`${url}?at=${AT}`);
    expect([answer.statusCode, answer.headers['cache-control'], ApiError.parse(answer.json())]).toMatchObject(
      [
        503,
        undefined,
        {
          code: 'history-unavailable',
          message: 'The history cannot be read: the file is damaged',
          remedy: expect.stringContaining('restore a backup'),
        },
      ],
    );
    expect((await app.inject(url)).statusCode).toBe(200);
  },
);

it('returns 404 for a member that did not exist at that time', async () => {
  const answer = await app.inject(`/api/clusters/prod/members/nobody?at=${AT}`);
  expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([404, 'unknown-member']);
});

it.each(['/api/clusters', '/api/clusters/prod'])(
  '%s is not cached while its data may still be recorded',
  async (url) => {
    const dataGaps = { fromMs: FIRST_MS, toMs: null, cause: 'not-recorded' as const };
    const view = await history.past('prod').view(AT_MS);
    if (!view.ok) throw new Error('no view');
    const failing = await makeHistory({
      view: async () =>
        ok({ ...view.value, moment: { ...view.value.moment, state: 'blind', blind: dataGaps } }),
    });
    const late = await makeApp({ history: failing });
    const answer = await late.inject(`${url}?at=${AT}`);
    expect([answer.statusCode, answer.headers['cache-control']]).toEqual([200, 'no-cache']);
    await late.close();
    await failing.store.close();
  },
);
