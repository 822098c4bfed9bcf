import { gunzipSync } from 'node:zlib';
import type { FastifyInstance } from 'fastify';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type * as z from 'zod/mini';
import { type MemberDetails, createMemberDetails } from '#core/cluster/state/member-details.ts';
import { NOW_MS, instance, member, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { ApiError } from '#core/wire/api.ts';
import { HardwareResponse, InstancesResponse, MemberDetail } from '#core/wire/detail.ts';
import { Hardware } from '#core/wire/hardware.ts';
import { Series } from '#core/wire/series.ts';
import { makeApp } from '#testing/app.ts';
import { makeHistory } from '#testing/history.ts';
import { serverFacts } from '#testing/server-facts.ts';

const ODD = 'rack 1/ü?';
const scene = snapshotOf({ members: [...snapshotOf().members, member(ODD)] });

let members: MemberDetails;
let app: FastifyInstance;
beforeEach(async () => {
  members = createMemberDetails();
  members.updateServer('https://node-1.example:8443', serverFacts(), NOW_MS);
  members.updateHardware('https://node-1.example:8443', { ok: true, value: Hardware.parse({}) }, NOW_MS);
  members.instances.replace([]);
  members.record(scene);
  app = await makeApp({ snapshots: [scene], partsOf: () => ({ members }) });
});
afterEach(() => app.close());

const base = '/api/clusters/prod/members/node-1';
const ENDPOINTS: readonly (readonly [url: string, schema: z.ZodMiniType, expected: () => unknown])[] = [
  [base, MemberDetail, () => members.detail('node-1')],
  [`${base}/hardware`, HardwareResponse, () => members.hardware('node-1')],
  [`${base}/instances`, InstancesResponse, () => members.instancesOn('node-1')],
  ['/api/clusters/prod/instances', InstancesResponse, () => members.allInstances()],
  [`${base}/series`, Series, () => members.series('node-1', 'hour', NOW_MS)],
  [`${base}/series?range=day`, Series, () => members.series('node-1', 'day', NOW_MS)],
];

describe.each(ENDPOINTS)('%s', (url, schema, expected) => {
  it('returns the member data in the documented schema', async () => {
    const answer = await app.inject(url);
    expect(answer.statusCode).toBe(200);
    expect(answer.headers).toMatchObject({
      'content-type': 'application/json; charset=utf-8',
      'cache-control': 'no-cache',
    });
    expect(schema.parse(answer.json())).toEqual(JSON.parse(JSON.stringify(expected())));
  });

  it('returns 304 for a matching ETag', async () => {
    const { etag } = (await app.inject(url)).headers;
    const again = await app.inject({ url, headers: { 'if-none-match': String(etag) } });
    expect([again.statusCode, again.body]).toEqual([304, '']);
  });

  it('reports an unknown cluster', async () => {
    const answer = await app.inject(url.replace('/prod/', '/nope/'));
    expect(answer.statusCode).toBe(404);
    expect(ApiError.parse(answer.json())).toMatchObject({
      code: 'unknown-cluster',
      remedy: 'Configured: prod.',
    });
  });
});

it('changes the ETag when the data changes', async () => {
  const before = (await app.inject(base)).headers.etag;
  members.updateServer('https://node-1.example:8443', serverFacts({ server_pid: 5000 }), NOW_MS);
  expect((await app.inject(base)).headers.etag).not.toBe(before);
});

it('finds a member with an unusual name', async () => {
  const answer = await app.inject(`/api/clusters/prod/members/${encodeURIComponent(ODD)}`);
  expect(MemberDetail.parse(answer.json()).server_name).toBe(ODD);
});

it.each([
  '/api/clusters/prod/members/nobody',
  '/api/clusters/prod/members/nobody/hardware',
  '/api/clusters/prod/members/nobody/instances',
  '/api/clusters/prod/members/nobody/series',
])('%s reports an unknown member', async (url) => {
  const answer = await app.inject(url);
  expect(answer.statusCode).toBe(404);
  expect(ApiError.parse(answer.json())).toEqual({
    code: 'unknown-member',
    message: 'There is no member "nobody" in prod.',
    remedy: 'Its members are at /api/clusters/prod.',
  });
});

it('does not call a member unknown whose usage the history lacks', async () => {
  await app.close();
  app = await makeApp({ snapshots: [scene], partsOf: () => ({ members }), history: await makeHistory() });
  const answer = await app.inject(`${base}/usage`);
  expect(answer.statusCode).toBe(404);
  expect(ApiError.parse(answer.json()).message).toContain('no record of node-1');
});

it.each([`${base}/series?range=year`, '/api/clusters/prod/trails?member=a&member=b'])(
  'rejects %s with the documented error schema',
  async (url) => {
    const answer = await app.inject(url);
    expect(answer.statusCode).toBe(400);
    expect(ApiError.parse(answer.json()).code).toBe('bad-request');
  },
);

describe('compression', () => {
  const LISTS = ['/api/clusters/prod/instances', `${base}/instances`];
  const get = (url: string, encodings: string, headers = {}) =>
    app.inject({ url, headers: { 'accept-encoding': encodings, ...headers } });
  beforeEach(() => {
    members.instances.replace(Array.from({ length: 50 }, (_, index) => instance(`web-${index}`, 'node-1')));
  });

  it.each(LISTS)('sends the same %s with gzip, and revalidates it', async (url) => {
    const { headers, rawPayload } = await get(url, 'br, gzip;q=0.5');
    expect(headers).toMatchObject({
      'content-encoding': 'gzip',
      vary: expect.stringContaining('accept-encoding'),
    });
    expect(gunzipSync(rawPayload).toString()).toBe((await app.inject(url)).body);
    const again = await get(url, 'gzip', { 'if-none-match': headers.etag });
    expect([again.statusCode, again.body, again.headers.etag]).toEqual([304, '', headers.etag]);
  });

  it.each(['identity', 'br', 'gzip;q=0', 'gzip; q=0.0'])(
    'is off for Accept-Encoding: %s',
    async (encodings) => {
      const response = await get(`${base}/instances`, encodings);
      expect(response.headers['content-encoding']).toBeUndefined();
      expect(InstancesResponse.parse(response.json()).value).toHaveLength(50);
    },
  );
});
