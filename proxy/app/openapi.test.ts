import type { FastifyInstance } from 'fastify';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { firstSnapshot } from '../core/cluster/state/snapshot.ts';
import { failed, offline, online, silent, snapshotOf } from '../core/domain/testing/snapshots.ts';
import { ApiError, ClusterResponse, ClustersResponse } from '../core/wire/api.ts';
import { AuditResponse } from '../core/wire/audit.ts';
import { ChangesResponse, EventsResponse, NotesResponse, SamplesResponse } from '../core/wire/history.ts';
import { SessionResponse } from '../core/wire/login.ts';
import { StatusHistory } from '../core/wire/series.ts';
import { SettingsResponse } from '../core/wire/settings.ts';
import { ExportResponse } from '../features/review/wire/export.ts';
import { makeApp } from '../testing/app.ts';
import { createTestClusters } from '../testing/clusters.ts';
import { type TestHistory, makeHistory } from '../testing/history.ts';

const Schema = z.record(z.string(), z.unknown());
const Content = z.record(z.string(), z.strictObject({ schema: Schema }));
const Operation = z.strictObject({
  summary: z.string().min(1),
  description: z.string().optional(),
  tags: z.array(z.string()).min(1),
  requestBody: z.strictObject({ required: z.literal(true), content: Content }).optional(),
  parameters: z
    .array(
      z.strictObject({
        in: z.enum(['path', 'query']),
        name: z.string(),
        required: z.boolean().optional(),
        schema: Schema,
      }),
    )
    .optional(),
  responses: z.record(
    z.string().regex(/^[1-5]\d\d$/),
    z.strictObject({ description: z.string().min(1), content: Content.optional() }),
  ),
});
const Document = z.strictObject({
  openapi: z.string().regex(/^3\.1\.\d+$/),
  info: z.looseObject({
    title: z.string(),
    version: z.string(),
    license: z.strictObject({ name: z.string(), identifier: z.string() }),
  }),
  paths: z.record(
    z.string().startsWith('/'),
    z.strictObject({
      get: Operation.optional(),
      post: Operation.optional(),
      put: Operation.optional(),
      delete: Operation.optional(),
    }),
  ),
  components: z.strictObject({ schemas: Schema }),
});

let history: TestHistory;
let app: FastifyInstance;
let document: z.infer<typeof Document>;
beforeAll(async () => {
  const troubled = snapshotOf({
    members: [
      online('node-1', ['database-leader', 'database']),
      offline('node-2'),
      online('node-3', [], { probe: silent() }),
    ],
    parts: { groups: failed('forbidden', null) },
  });
  const cold = { key: 'cold', name: 'cold', demo: true, rollCallIntervalMs: 2000, probeIntervalMs: 2000 };
  history = await makeHistory();
  const clusters = createTestClusters([snapshotOf(), firstSnapshot(cold, 0)], (key) => ({
    ...(key === 'prod' && { history: history.past(key) }),
  }));
  clusters.publish(troubled);
  app = await makeApp({ clusters, store: history.store });
  document = Document.parse((await app.inject('/api/openapi.json')).json());
});
afterAll(async () => {
  await app.close();
  await history.store.close();
});

/** Returns the documented schema of a response. */
function published(path: string, status: number, type = 'application/json'): z.ZodType {
  const schema = document.paths[path]?.get?.responses[status]?.content?.[type]?.schema;
  if (schema === undefined) throw new Error(`no schema is documented for ${path} ${status} ${type}`);
  return z.fromJSONSchema(schema);
}

const operations = (): [path: string, method: string, operation: z.infer<typeof Operation>][] =>
  Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, operation]): [string, string, z.infer<typeof Operation>][] =>
      operation === undefined ? [] : [[path, method, operation]],
    ),
  );

const TABLE = ['application/json', 'text/csv'];
/** Content types of the endpoints that return formats other than JSON. */
const OTHER_TYPES: Readonly<Record<string, string[]>> = {
  '/metrics': ['text/plain', 'application/openmetrics-text'],
  '/api/stream': ['text/event-stream'],
  '/api/activity': TABLE,
  '/api/changes': TABLE,
  '/api/clusters/{cluster}/changes': TABLE,
  '/api/clusters/{cluster}/events': TABLE,
  '/api/clusters/{cluster}/samples': TABLE,
  '/api/clusters/{cluster}/trails': TABLE,
  '/api/clusters/{cluster}/export': ['text/markdown', 'text/csv', 'application/json'],
};

describe('the OpenAPI document', () => {
  it('lists every endpoint with its inputs and responses', () => {
    const endpoints = operations().map(([path, method, { responses }]) => [
      method === 'get' ? path : `${method} ${path}`,
      Object.keys(responses).map(Number),
    ]);
    const past = [200, 304, 400, 401, 403, 404, 503];
    expect(Object.fromEntries(endpoints)).toEqual({
      '/api/activity': past,
      '/api/alerts': [200, 401, 403],
      '/api/audit': [200, 400, 401, 403, 503],
      '/api/changes': past,
      '/api/clusters': [200, 304, 400, 401, 403, 503],
      '/api/clusters/{cluster}': past,
      '/api/clusters/{cluster}/actions': [200, 401, 403, 404],
      '/api/clusters/{cluster}/actions/join-tokens': [200, 401, 403, 404, 503],
      '/api/clusters/{cluster}/changes': past,
      '/api/clusters/{cluster}/events': past,
      '/api/clusters/{cluster}/export': [200, 400, 401, 403, 404, 503],
      '/api/clusters/{cluster}/lead-up': [200, 400, 401, 403, 404, 503],
      '/api/clusters/{cluster}/review': [200, 400, 401, 403, 404, 503],
      '/api/clusters/{cluster}/instance-matches': [200, 400, 401, 403, 404, 429],
      '/api/clusters/{cluster}/instance-spans': past,
      '/api/clusters/{cluster}/instance-states': [200, 304, 401, 403, 404],
      '/api/clusters/{cluster}/last-incident': [200, 304, 401, 403, 404, 503],
      '/api/clusters/{cluster}/load-trends': [200, 304, 401, 403, 404, 503],
      '/api/clusters/{cluster}/instance-usage': past,
      '/api/clusters/{cluster}/instances': past,
      '/api/clusters/{cluster}/usage': past,
      '/api/clusters/{cluster}/projects/{project}/instances/{instance}': past,
      '/api/clusters/{cluster}/projects/{project}/instances/{instance}/series': past,
      '/api/clusters/{cluster}/member-config': [200, 400, 401, 403, 404],
      '/api/clusters/{cluster}/members/{member}': past,
      '/api/clusters/{cluster}/members/{member}/hardware': past,
      '/api/clusters/{cluster}/members/{member}/instances': past,
      '/api/clusters/{cluster}/members/{member}/series': past,
      '/api/clusters/{cluster}/members/{member}/storage': past,
      '/api/clusters/{cluster}/members/{member}/usage': past,
      '/api/clusters/{cluster}/notes': past,
      '/api/clusters/{cluster}/notes/{id}/revisions': [200, 304, 401, 403, 404, 503],
      '/api/clusters/{cluster}/resilience': past,
      '/api/clusters/{cluster}/resilience/scenario': past,
      '/api/clusters/{cluster}/resilience/summary': past,
      '/api/clusters/{cluster}/samples': past,
      '/api/clusters/{cluster}/thresholds': past,
      '/api/clusters/{cluster}/trails': past,
      '/api/clusters/{cluster}/trends': past,
      '/api/clusters/{cluster}/services': [200, 401, 403, 404],
      '/api/clusters/{cluster}/uptime': past,
      '/api/digest': [200, 400, 401, 403, 503],
      '/api/displays': [200, 401, 403, 404, 503],
      '/api/tokens': [200, 401, 403, 404, 503],
      '/api/enrolment': [200, 401, 403, 404],
      '/api/installation': [200, 401, 403],
      '/api/login/oidc': [303, 404],
      '/api/login/oidc/callback': [303, 404],
      '/api/search': [200, 400, 401, 403],
      '/api/search/deleted': [200, 400, 401, 403, 503],
      '/api/session': [200],
      '/api/settings': [200, 401, 403],
      '/api/stream': [200, 400, 401, 403, 404, 429, 503],
      '/healthz': [200],
      '/metrics': [200, 401, 403],
      '/readyz': [200, 503],
      'delete /api/clusters/{cluster}/notes/{id}': [200, 400, 401, 403, 404, 409, 413, 415, 503],
      'delete /api/clusters/{cluster}/projects/{project}/instances/{instance}/problem': [
        200, 400, 401, 403, 404, 413, 415, 503,
      ],
      'delete /api/clusters/{cluster}/projects/{project}/instances/{instance}/backup-failure': [
        200, 400, 401, 403, 404, 413, 415, 503,
      ],
      'put /api/clusters/{cluster}/instance-watch': [200, 400, 401, 403, 404, 413, 415, 503],
      'delete /api/clusters/{cluster}/members/{member}/problem': [200, 400, 401, 403, 404, 413, 415, 503],
      'delete /api/alerts/silences/{id}': [200, 400, 401, 403, 404, 503],
      'post /api/alerts/silences': [201, 400, 401, 403, 413, 415, 503],
      '/api/incident-subjects': [200, 400, 401, 403, 503],
      '/api/incident-totals': [200, 400, 401, 403, 503],
      '/api/incidents': [200, 304, 400, 401, 403, 503],
      '/api/incidents/{id}': [200, 304, 401, 403, 404, 503],
      '/api/incidents/{id}/earlier': [200, 304, 401, 403, 404, 503],
      'post /api/incidents/{id}/acknowledge': [200, 400, 401, 403, 404, 409, 413, 415, 503],
      'post /api/alerts/test': [200, 400, 401, 403],
      'delete /api/displays/{id}': [200, 400, 401, 403, 404, 503],
      'delete /api/tokens/{id}': [200, 400, 401, 403, 404, 503],
      'delete /api/session': [200, 400, 403],
      'delete /api/sessions': [200, 400, 401, 403, 409],
      'post /api/clusters/{cluster}/actions': [202, 400, 401, 403, 404, 409, 413, 415, 503],
      'post /api/clusters/{cluster}/actions/preview': [200, 400, 401, 403, 404, 413, 415, 503],
      '/api/clusters/{cluster}/maintenance': [200, 400, 401, 403, 404, 503],
      '/api/clusters/{cluster}/maintenance/{id}': [200, 401, 403, 404, 503],
      'post /api/clusters/{cluster}/maintenance': [202, 400, 401, 403, 404, 409, 413, 415, 503],
      'post /api/clusters/{cluster}/maintenance/plan': [200, 400, 401, 403, 404, 413, 415, 503],
      'post /api/clusters/{cluster}/maintenance/{id}/commands': [200, 400, 401, 403, 404, 409, 413, 415, 503],
      'post /api/clusters/{cluster}/notes': [201, 400, 401, 403, 404, 413, 415, 503],
      'post /api/displays': [201, 400, 401, 403, 404, 409, 413, 415, 503],
      'post /api/tokens': [201, 400, 401, 403, 404, 409, 413, 415, 503],
      'post /api/displays/session': [200, 400, 401, 403, 404, 413, 415, 429, 503],
      'post /api/enrolment': [201, 400, 401, 403, 404, 409, 413, 415, 502],
      'post /api/session': [200, 400, 401, 403, 404, 413, 415, 429, 503],
      'put /api/clusters/{cluster}/notes/{id}': [200, 400, 401, 403, 404, 409, 413, 415, 503],
    });
    expect(document.paths['/api/clusters/{cluster}']?.get?.parameters).toMatchObject([
      { in: 'query', name: 'at', required: false },
      { in: 'path', name: 'cluster', required: true },
    ]);
    expect(document.paths['/api/stream']?.get?.parameters).toMatchObject([
      { in: 'query', name: 'cluster' },
      { in: 'query', name: 'once' },
      { in: 'query', name: 'compress' },
    ]);
  });

  it('has a schema for every response body', () => {
    for (const [path, , { responses }] of operations()) {
      for (const [status, { content }] of Object.entries(responses)) {
        const types = status === '200' ? OTHER_TYPES[path] : undefined;
        if (['303', '304'].includes(status)) expect(content).toBeUndefined();
        else
          expect([path, status, Object.keys(content ?? {})]).toEqual([
            path,
            status,
            types ?? ['application/json'],
          ]);
      }
    }
  });

  it.each([
    ['/api/incidents/{id}', 'account.properties.spareVoters', 'voters may fail'],
    ['/api/incidents/{id}', 'account.properties.open.items.properties.endedAfterMs', 'did not observe'],
    ['/api/clusters/{cluster}/maintenance/{id}', 'hold', 'must not be rebooted'],
    ['/api/clusters/{cluster}/trends', 'load', 'per logical CPU'],
    ['/api/clusters/{cluster}/trends', 'memory', 'all memory'],
  ])('describes the fields of %s, such as %s', (path, field, text) => {
    expect(document.paths[path]?.get?.responses[200]?.content?.['application/json']?.schema).toHaveProperty(
      `properties.${field}.description`,
      expect.stringContaining(text),
    );
  });

  it('has only these endpoints with compression, because they return no secret', async () => {
    const compressed = [];
    for (const [path, method] of operations()) {
      if (method !== 'get' || path === '/api/stream') continue;
      const { headers } = await app.inject(path.replace('{cluster}', 'prod').replaceAll(/[{}]/g, ''));
      if (headers.vary?.includes('accept-encoding'))
        compressed.push(path.replace('/api/clusters/{cluster}/', '').replace(/projects.*\}/, 'INSTANCE'));
    }
    expect(compressed.toSorted()).toEqual(
      `/api/activity /api/changes /api/clusters /api/clusters/{cluster} /api/incident-subjects /api/incident-totals /api/incidents
      INSTANCE INSTANCE/series changes events instance-spans instance-states instance-usage instances lead-up load-trends
      members/{member} members/{member}/hardware members/{member}/instances members/{member}/series
      members/{member}/storage members/{member}/usage resilience resilience/scenario samples trails trends uptime
      usage`.split(/\s+/),
    );
  });

  it('states its version', () => {
    expect(document.info).toMatchObject({ title: 'Rollcall', version: '1.2.3' });
  });
});

const AT = '2026-11-23T03:00:00Z';

describe('response conformance to OpenAPI and the contract', () => {
  it.each([
    ['/api/clusters', '/api/clusters', 200, ClustersResponse],
    ['/api/clusters/prod', '/api/clusters/{cluster}', 200, ClusterResponse],
    ['/api/clusters/cold', '/api/clusters/{cluster}', 200, ClusterResponse],
    ['/api/clusters/nope', '/api/clusters/{cluster}', 404, ApiError],
    [`/api/clusters/prod?at=${AT}`, '/api/clusters/{cluster}', 200, ClusterResponse],
    [`/api/clusters/cold?at=${AT}`, '/api/clusters/{cluster}', 503, ApiError],
    ['/api/clusters/prod?at=then', '/api/clusters/{cluster}', 400, ApiError],
    ['/api/clusters/prod/changes', '/api/clusters/{cluster}/changes', 200, ChangesResponse],
    ['/api/clusters/prod/events', '/api/clusters/{cluster}/events', 200, EventsResponse],
    ['/api/clusters/prod/samples', '/api/clusters/{cluster}/samples', 200, SamplesResponse],
    ['/api/clusters/prod/trails', '/api/clusters/{cluster}/trails', 200, StatusHistory],
    ['/api/clusters/prod/notes', '/api/clusters/{cluster}/notes', 200, NotesResponse],
    ['/api/clusters/prod/export?format=json', '/api/clusters/{cluster}/export', 200, ExportResponse],
    ['/api/stream?cluster=nope', '/api/stream', 404, ApiError],
    [`/api/stream?${'cluster=prod&'.repeat(20)}`, '/api/stream', 400, ApiError],
    ['/api/session', '/api/session', 200, SessionResponse],
    ['/api/settings', '/api/settings', 200, SettingsResponse],
    ['/api/audit', '/api/audit', 200, AuditResponse],
    ['/api/displays', '/api/displays', 404, ApiError],
    ['/api/audit?from=x', '/api/audit', 400, ApiError],
    ['/healthz', '/healthz', 200, z.strictObject({ status: z.literal('ok') })],
    [
      '/readyz',
      '/readyz',
      503,
      z.strictObject({ status: z.literal('unready'), reasons: z.array(z.string()) }),
    ],
  ] as const)('GET %s matches both schemas', async (url, path, status, contract) => {
    const answer = await app.inject(url);
    expect([answer.statusCode, answer.headers['content-type']]).toEqual([
      status,
      'application/json; charset=utf-8',
    ]);
    const json: unknown = answer.json();
    expect(contract.parse(json)).toEqual(json);
    expect(published(path, status).parse(json)).toEqual(json);
  });

  it('rejects nonconforming responses', () => {
    expect(published('/api/clusters', 200).safeParse({ nowMs: 'soon', clusters: [] }).success).toBe(false);
    expect(published('/api/clusters/{cluster}', 200).safeParse({ seq: 1 }).success).toBe(false);
  });
});
