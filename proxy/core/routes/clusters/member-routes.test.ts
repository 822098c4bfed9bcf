import type { FastifyInstance } from 'fastify';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type * as z from 'zod/mini';
import { makeApp } from '../../../testing/app.ts';
import { serverFacts } from '../../../testing/server-facts.ts';
import { type MemberDetails, createMemberDetails } from '../../cluster/state/member-details.ts';
import { NOW_MS, member, snapshotOf } from '../../domain/testing/snapshots.ts';
import { ApiError } from '../../wire/api.ts';
import { HardwareResponse, InstancesResponse, MemberDetail } from '../../wire/detail.ts';
import { Hardware } from '../../wire/hardware.ts';
import { Series } from '../../wire/series.ts';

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

it.each([`${base}/series?range=year`, '/api/clusters/prod/trails?member=a&member=b'])(
  'rejects %s with the documented error schema',
  async (url) => {
    const answer = await app.inject(url);
    expect(answer.statusCode).toBe(400);
    expect(ApiError.parse(answer.json()).code).toBe('bad-request');
  },
);
