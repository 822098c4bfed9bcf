/** OK has to be earned: whichever request keeps failing, the verdict says so. */

import { expect, it } from 'vitest';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { Verdict } from '#core/wire/verdict.ts';
import { type WatchOptions, type Watching, startCluster } from '#testing/watch.ts';

const MINUTE_MS = 60_000;
/** Fewer probes make the minutes pass faster. */
const intervalMs = 10_000;
const STATE = /\/members\/[^/]+\/state$/;

/** `reported` is the code of a problem, or the name of a poll that is listed as not monitored. */
const POLLS: readonly { path: RegExp; reported: string; version?: 'lxd-5.0' | 'lxd-6.10' }[] = [
  { path: /^\/1\.0$/, reported: 'unreachable' },
  { path: /^\/1\.0\/cluster$/, reported: 'cluster' },
  { path: /^\/1\.0\/cluster\/members\?/, reported: 'database-silent' },
  { path: /^\/1\.0\/cluster\/groups\?/, reported: 'groups-failing' },
  { path: STATE, reported: 'state' },
  { path: /^\/1\.0\/storage-pools\/[^/]+\/resources$/, reported: 'pool-unreadable', version: 'lxd-5.0' },
  { path: /^\/1\.0\/resources$/, reported: 'hardware' },
  { path: /^\/1\.0\/metrics$/, reported: 'metrics' },
  { path: /^\/1\.0\/instances(?:\/[^/]+)?\?/, reported: 'Instances are not monitored.' },
  { path: /^\/1\.0\/instances\/[^/]+\/state\?/, reported: 'addresses' },
  { path: /^\/1\.0\/instances\/[^/]+\/snapshots/, reported: 'snapshots' },
  { path: /^\/1\.0\/operations\?/, reported: 'operations' },
  { path: /^\/1\.0\/warnings\?/, reported: 'warnings' },
  { path: /^\/1\.0\/storage-pools(?:\?|\/[^/?]+$)/, reported: 'pools' },
  { path: /^\/1\.0\/storage-pools\/[^/]+\?target=/, reported: 'pool-status' },
  { path: /^\/1\.0\/storage-pools\/[^/]+\/volumes\/custom\?/, reported: 'volumes' },
  { path: /^\/1\.0\/networks\?/, reported: 'networks' },
  { path: /^\/1\.0\/networks\/[^/]+\?/, reported: 'network-status' },
  { path: /^\/1\.0\/replicators\?/, reported: 'replicators', version: 'lxd-6.10' },
  { path: /^\/1\.0\/(?:certificates|auth\/identities)\?/, reported: 'clients' },
  { path: /^\/1\.0\/projects$/, reported: 'projects' },
  { path: /^\/1\.0\/(?:projects|placement-groups)\?/, reported: 'placement' },
  { path: /^\/1\.0\/(?:auth\/identities\/current|certificates\/|projects\/rollcall-)/, reported: 'grant' },
];

/** Without this list, an instance's newest copy is unknown. */
const BACKUPS = /^\/1\.0\/instances\/[^/]+\/backups\?/;

async function poll(options: Parameters<typeof startCluster>[0], fails?: WatchOptions['fails']) {
  const cluster = await startCluster({ instances: 0, ...options });
  const config = { 'snapshots.schedule': '@daily' };
  await cluster.sim.control.createInstance({
    name: 'db',
    member: 'node-2',
    status: 'Running',
    pool: 'remote',
    config,
  });
  return { ...cluster, watching: cluster.watch({ intervalMs, ...(fails && { fails }) }) };
}

function conclusionOf({ snapshots }: Watching) {
  const snapshot = snapshots.reduce((before, next) => trackProblems(before, next));
  const verdict: Verdict = assess(snapshot, snapshot.observedAtMs);
  const open = (snapshot.problems ?? []).filter(({ end }) => end === undefined);
  return {
    verdict,
    open,
    reported: open.map(({ code, params }) => (code === 'not-monitored' ? params['id'] : code)),
  };
}

it.each(POLLS)(
  'reports $reported if $path keeps failing',
  { tags: 'slow' },
  async ({ path, reported, version }) => {
    const { watching, pass } = await poll({ ...(version && { version }) }, (asked) => path.test(asked));
    await pass(3 * MINUTE_MS);
    const conclusion = conclusionOf(watching);
    const statements = [...conclusion.reported, ...conclusion.verdict.sentence.split(/(?<=\.) /)];
    expect(statements).toContain(reported);
  },
);

it.each([
  ['lxd-5.0', 'restricted'],
  ['lxd-6', 'viewer'],
  ['incus-6', 'restricted'],
  ['incus-7', 'restrictedWithProjects'],
] as const)(
  'lists every poll of %s, and the denials of a %s certificate are no fault',
  async (version, who) => {
    const { watching, pass } = await poll({ version, who });
    await pass(2.5 * MINUTE_MS);
    const paths = watching.asked.map(({ path }) => path).filter((path) => !BACKUPS.test(path));
    expect(paths.filter((asked) => !POLLS.some(({ path }) => path.test(asked)))).toEqual([]);
    expect(conclusionOf(watching).reported).toEqual([]);
  },
);

it('reports a shared pool that hangs once, keeps its figures and piles up no work', async () => {
  const { watching, sim, pass, until, clock } = await poll({});
  await pass(30_000);
  const before = watching.latest().pools.find(({ name }) => name === 'remote');
  await sim.control.hangPool('node-1', 'remote', true);
  const hungAtMs = clock.nowMs();
  await pass(100_000);
  expect(conclusionOf(watching).verdict.level).toBe('ok');
  await pass(50_000);
  const { verdict, open } = conclusionOf(watching);
  expect(verdict.level).toBe('degraded');
  expect(open.filter(({ level }) => level !== 'notice')).toMatchObject([
    {
      code: 'pool-unreadable',
      subject: { name: 'remote', member: null },
      members: ['node-1', 'node-2', 'node-3'],
      params: { users: ['db'] },
    },
  ]);
  const [local, remote] = watching.latest().pools;
  expect(local).not.toHaveProperty('lastReadAtMs');
  expect(remote?.totalBytes).toBe(before?.totalBytes);
  expect(remote?.lastReadAtMs).toBeLessThanOrEqual(hungAtMs);

  await pass(2 * MINUTE_MS);
  const started = watching.asked.filter(
    ({ path, origin, atMs }) =>
      atMs >= hungAtMs &&
      origin === sim.endpoints[0] &&
      (STATE.test(path) || path.endsWith('remote/resources')),
  );
  expect(started).toHaveLength(2);
  const { pools, world } = sim.control.state();
  expect(world.members().map((member) => pools.outstandingWork(member))).toEqual([2, 2, 2]);

  await sim.control.hangPool('node-1', 'remote', false);
  await until(() => expect(watching.latest().pools[1]).not.toHaveProperty('lastReadAtMs'), 5000);
  await pass(intervalMs);
  expect(conclusionOf(watching).open).toEqual([]);
});

it.each([
  ['incus-7', ['metrics', 'state']],
  ['incus-6', ['state']],
] as const)('on %s, attributes %j to a pool that hangs', { tags: 'slow' }, async (version, polls) => {
  const { watching, sim, pass, clock } = await poll({ version, who: 'admin' });
  await pass(30_000);
  await sim.control.hangPool('node-2', 'local', true);
  const hungAtMs = clock.nowMs();
  // Longer than a request stays open.
  await pass(8 * MINUTE_MS);
  const { open, verdict } = conclusionOf(watching);
  const notices = open.filter(({ code }) => code === 'not-monitored');
  expect(new Set(notices.map(({ params }) => params.id))).toEqual(new Set(polls));
  for (const notice of notices)
    expect(notice).toMatchObject({ members: ['node-2'], params: { hungPool: 'local' } });
  expect(verdict.reasons.filter(({ text }) => !text.includes('pool local'))).toEqual([]);
  const requests = watching.asked.filter(
    ({ path, origin, atMs }) => atMs >= hungAtMs && origin === sim.endpoints[1] && path === '/1.0/metrics',
  );
  expect(requests.length <= 1).toBe(version === 'incus-7');

  await sim.control.hangPool('node-2', 'local', false);
  await pass(2 * MINUTE_MS);
  expect(conclusionOf(watching).open).toEqual([]);
});

it('reads a member less often whose state takes as long as with Ceph', async () => {
  const { sim, watch, pass } = await startCluster({ instances: 0 });
  const watching = watch({ intervalMs, slowMs: (path) => (STATE.test(path) ? 650 : 0) });
  await pass(5 * MINUTE_MS);
  const asked = watching.asked.filter(({ path, origin }) => origin === sim.endpoints[0] && STATE.test(path));
  expect(asked.length).toBeLessThanOrEqual(1.5 * 5);
  expect(watching.latest().rings.pools.everyMs).toBeGreaterThan(MINUTE_MS);
});

it('does not blame the pools of a member that cannot reach the database', async () => {
  let isCutOff = false;
  const { watching, pass } = await poll(
    {},
    (path) => isCutOff && /\/(?:state|resources|cluster)$/.test(path),
  );
  await pass(30_000);
  isCutOff = true;
  await pass(2.5 * MINUTE_MS);
  expect(conclusionOf(watching).reported).toContain('state');
  expect(conclusionOf(watching).reported).not.toContain('pool-unreadable');
});
