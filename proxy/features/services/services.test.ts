import { expect, test } from 'vitest';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { hasMissedRuns } from '#core/domain/instances/replicator.ts';
import { DAY, NOW_MS, instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { ok } from '#core/util/result.ts';
import type { Grant } from '#core/wire/grant.ts';
import { Services } from '#core/wire/services.ts';
import { makeApp } from '#testing/app.ts';
import { serverFacts } from '#testing/server-facts.ts';
import { policyViolation } from './placement.ts';

/** Responses from an LXD 6.9 server with all services configured. */
const ANSWERS: Readonly<Record<string, unknown>> = {
  '/1.0/cluster/links?recursion=1': [{ name: 'site-b', description: 'Second site', type: 'bidirectional' }],
  '/1.0/cluster/links/site-b/state': {
    cluster_link_members: [{ server_name: '', address: '192.0.2.1:8443', status: 'Unreachable' }],
  },
  '/1.0/placement-groups?recursion=1&all-projects=true': [
    {
      name: 'apart',
      project: 'default',
      config: { policy: 'spread', rigor: 'strict' },
      used_by: ['/1.0/instances/s1', '/1.0/instances/s2'],
    },
  ],
};

const NIGHTLY = {
  name: 'nightly',
  project: 'dr',
  link: 'site-b',
  schedule: '@daily',
  lastRunAtMs: NOW_MS - 3 * DAY,
  lastRunStatus: 'Completed',
  copyAtMs: NOW_MS - 3 * DAY,
  succeededAtMs: null,
  isStandby: false,
  expectedSinceMs: 0,
};

async function servicesOf(
  extensions: string[],
  kind: Grant['kind'],
  answers = ANSWERS,
  replicators = [NIGHTLY],
) {
  const asked: string[] = [];
  const { cluster } = snapshotOf();
  const snapshot = snapshotOf({
    cluster: { ...cluster, serverVersion: extensions.includes('cluster_links') ? '6.9' : '5.0.2' },
    trust: { pin: null, others: [], grant: { kind, projects: [], groups: [] } },
  });
  const members = createMemberDetails();
  members.record(snapshot);
  members.replicators.list = extensions.includes('replicators')
    ? { state: 'ok', value: replicators }
    : { state: 'unsupported', value: [] };
  members.instances.replace([instance('s1', 'node-1'), instance('s2', 'node-1')]);
  const [first] = snapshot.members;
  members.updateServer(first?.url ?? '', { ...serverFacts(), api_extensions: extensions }, NOW_MS);
  const app = await makeApp({
    snapshots: [snapshot],
    partsOf: () => ({
      members,
      async get(path) {
        asked.push(path);
        const metadata = answers[path];
        const found = metadata !== undefined;
        const body = found
          ? { type: 'sync', metadata }
          : { type: 'error', error_code: 404, error: 'Not found' };
        const answer = { contentType: 'application/json', etag: null, date: null, ms: 1 };
        return ok({ ...answer, status: found ? 200 : 404, body: Buffer.from(JSON.stringify(body)) });
      },
    }),
  });
  const ask = async () => Services.parse((await app.inject('/api/clusters/prod/services')).json());
  const services = await ask();
  expect(await ask()).toEqual(services);
  await app.close();
  return { services, asked };
}

test('reports cluster links, violated placement groups and overdue replicators', async () => {
  const { services, asked } = await servicesOf(['cluster_links', 'replicators'], 'unrestricted');
  expect(services).toMatchObject({
    links: {
      state: 'ok',
      value: [{ name: 'site-b', type: 'bidirectional', members: [{ status: 'Unreachable' }] }],
    },
    placementGroups: { value: [{ name: 'apart', instances: 2, broken: 's1, s2 are all on node-1.' }] },
    replicators: { value: [{ name: 'nightly', link: 'site-b', overdue: true }] },
    rebalancing: { state: 'unsupported', value: [] },
  });
  // The second request is served from the cache.
  expect(new Set(asked).size).toBe(asked.length);
});

test.each([
  ['0 6,18 * * *', { overdue: true }],
  ['0 0 30 2 *', { overdue: false, unmonitored: true }],
  ['often', { overdue: false, unmonitored: true }],
])('judges a replicator with the schedule %s only if it has run times', async (schedule, expected) => {
  const { services } = await servicesOf(['replicators'], 'unrestricted', {}, [{ ...NIGHTLY, schedule }]);
  expect(services.replicators.value).toMatchObject([expected]);
});

test('reports empty lists as refused for a restricted certificate', async () => {
  const none = { '/1.0/cluster/links?recursion=1': [] };
  const { services } = await servicesOf(['cluster_links', 'replicators'], 'restricted', none, []);
  expect([services.links.state, services.replicators.state]).toEqual(['refused', 'refused']);
});

test('sends no requests to a server without the extensions', async () => {
  const { services, asked } = await servicesOf([], 'unrestricted');
  expect(Object.values(services)).toContainEqual({ state: 'unsupported', value: [] });
  expect(asked).toEqual([]);
});

test('reports Incus rebalancing if it is enabled', async () => {
  const config = { 'cluster.rebalance.interval': '180', 'cluster.rebalance.threshold': '30' };
  const on_ = await servicesOf(['cluster_rebalance'], 'unrestricted', { '/1.0': { config } });
  expect(on_.services.rebalancing.value).toEqual([{ everyMin: 180, thresholdPercent: 30 }]);
  const off = await servicesOf(['cluster_rebalance'], 'unrestricted', { '/1.0': { config: {} } });
  expect(off.services.rebalancing).toEqual({ state: 'ok', value: [] });
});

test.each([
  ['spread', ['a', 'b', 'c'], null],
  ['spread', ['a', 'a', 'b'], 'i0, i1 are all on a.'],
  ['spread', ['a', 'a', 'b', 'c'], null],
  ['compact', ['a', 'a'], null],
  ['compact', ['a', 'b'], 'The instances are on 2 members: a, b.'],
  ['later', ['a', 'b'], null],
])('policyViolation for %s with instances on %j returns %s', (policy, members, broken) => {
  const instances = members.map((member, index) => instance(`i${index}`, member));
  expect(policyViolation(policy, instances, 3)).toBe(broken);
});

test.each([
  ['@daily', 0.9, false],
  ['@daily', 2.9, true],
  ['@midnight', 2.9, true],
  ['0 3 * * *', 2.9, true],
  ['@weekly, @hourly', 0.2, true],
  ['0 6,18 * * *', 1.1, true],
  ['@never', 99, false],
  ['', 99, false],
])('with the schedule %j a last run %d days ago is overdue: %s', (schedule, days, overdue) => {
  expect(hasMissedRuns(schedule, NOW_MS - days * DAY, NOW_MS)).toBe(overdue);
});
