import { Agent, request } from 'undici';
import { describe, expect, it } from 'vitest';
import { moveTarget } from '#core/domain/activity/operation.ts';
import type { MemberMetrics } from '#core/wire/member-metrics.ts';
import type { ClusterSnapshot, SlowPolls } from '#core/wire/snapshot.ts';
import type { PemPair, Sim } from '#sim/sim.ts';
import { startCluster } from '#testing/watch.ts';

type Options = Parameters<typeof startCluster>[0] & { alter?: (path: string, body: string) => string };

/** Starts polling a three-member cluster with one of its trusted certificates. */
async function begin({ alter = (_path, body) => body, ...options }: Options = {}) {
  const cluster = await startCluster({ who: 'restrictedWithProjects', ...options });
  const watching = cluster.watch({ alter });
  return {
    ...cluster,
    watching,
    /** Waits until a value from the latest snapshot equals `expected`. */
    until: (what: (snapshot: ClusterSnapshot) => unknown, expected: unknown): Promise<void> =>
      cluster.until(() => expect(what(watching.latest())).toEqual(expected)),
    holds: cluster.until,
  };
}
const statusesOf = ({ rings: slowPolls }: ClusterSnapshot): Record<string, string> =>
  Object.fromEntries(Object.entries(slowPolls).map(([name, { status }]) => [name, status]));
const allAre = (
  status: string,
  except: Partial<Record<keyof SlowPolls, string>> = {},
): Record<string, string> => ({
  state: status,
  resources: status,
  pools: status,
  instances: status,
  operations: status,
  warnings: status,
  events: status,
  ...except,
});
/** True if all three members are listed and match the predicate. */
const all =
  (isSo: (vitals: MemberMetrics) => boolean) =>
  ({ members }: ClusterSnapshot): boolean =>
    members.length === 3 && members.every(({ vitals }) => isSo(vitals));
const vitalsOf = (name: string) => (snapshot: ClusterSnapshot) =>
  snapshot.members.find(({ server_name }) => server_name === name)?.vitals;

describe('slow polls', () => {
  it("fetch each member's metrics at its own address", async () => {
    const { sim, watching, until } = await begin({ who: 'admin' });
    await until(statusesOf, allAre('ok'));
    await until(
      all(
        ({ stateAtMs, resourcesAtMs, poolsAtMs, instances }) =>
          ![stateAtMs, resourcesAtMs, poolsAtMs].includes(null) && instances !== null,
      ),
      true,
    );
    for (const { server_name, vitals } of watching.latest().members) {
      expect(vitals).toMatchObject({
        uptimeS: expect.any(Number),
        memory: { usedBytes: expect.any(Number), freeBytes: expect.any(Number) },
        fullestPool: { name: expect.any(String) },
        instances: { running: expect.any(Number) },
      });
      expect(watching.register.hardware(server_name)?.value?.cpu?.sockets).not.toHaveLength(0);
    }
    const states = (await sim.control.requests()).filter(({ path }) => path.endsWith('/state'));
    expect(states.filter(({ member, path }) => path !== `/1.0/cluster/members/${member}/state`)).toEqual([]);
    // A request with a target goes to that member, so that it is never forwarded.
    for (const { origin, path } of watching.asked.filter((each) => each.path.includes('target=')))
      expect(origin).toBe(watching.member(new URL(path, origin).searchParams.get('target') ?? '').url);
  });

  it('use a fallback for memory and pools without member state', async () => {
    const { watching, until } = await begin({ version: 'lxd-5.0' });
    await until(statusesOf, allAre('ok', { state: 'unsupported', warnings: 'refused' }));
    await until(
      all((vitals) => vitals.fullestPool !== null && vitals.memory !== null),
      true,
    );
    expect(vitalsOf('node-1')(watching.latest())).toMatchObject({ load: null, uptimeS: null });
    expect(watching.latest().rings.state.failure?.message).toBe(
      'needs the API extension cluster_member_state',
    );
    expect(watching.asked.some(({ path }) => path.endsWith('/state'))).toBe(false);
  });

  it('report data hidden from a restricted certificate as denied, not empty', async () => {
    const { watching, until, holds } = await begin({ version: 'incus-6', who: 'restricted' });
    await until(statusesOf, {
      ...allAre('refused'),
      state: 'ok',
      resources: 'ok',
      pools: 'ok',
    });
    expect(watching.latest().members.map(({ vitals }) => vitals.instances)).toEqual([null, null, null]);
    expect(watching.register.instancesOn('node-1')?.value).toBeNull();
    // The pool list is denied too, but individual pools are not.
    await holds(() => {
      const { value } = watching.register.detail('node-1')?.pools ?? {};
      expect(value?.map(({ pool }) => pool?.driver)).not.toContain(undefined);
    });
  });

  it.each(['lxd-5.21', 'lxd-6'] as const)(
    'report operations and events on %s as denied to a certificate without projects',
    async (version) => {
      const { until } = await begin({ version, who: 'restricted' });
      await until(
        ({ rings: slowPolls }) => [
          slowPolls.instances.status,
          slowPolls.operations.status,
          slowPolls.events.status,
        ],
        ['refused', 'refused', 'refused'],
      );
    },
  );

  it.each(['lxd-5.0', 'lxd-5.21', 'incus-6', 'incus-7'] as const)(
    "count instances only in the certificate's projects on %s",
    { tags: 'slow' },
    async (version) => {
      const { watching, until } = await begin({ version });
      await until(({ rings: slowPolls }) => slowPolls.instances.status, 'ok');
      await until(
        all(({ instances }) => instances !== null),
        true,
      );
      const projects = watching
        .latest()
        .members.flatMap(({ server_name }) => watching.register.instancesOn(server_name)?.value ?? [])
        .map(({ project }) => project);
      expect(new Set(projects)).toEqual(new Set(['default']));
    },
  );

  it('update single instances from events without reloading the list each time', async () => {
    const { sim, watching, until, holds } = await begin({ who: 'admin' });
    await until(
      ({ rings: slowPolls }) => [slowPolls.instances.status, slowPolls.events.status],
      ['ok', 'ok'],
    );
    const lists = (): number =>
      watching.asked.filter(({ path }) => path.startsWith('/1.0/instances?')).length;
    const listed = lists();
    const statusOf = (name: string): string | undefined =>
      ['node-1', 'node-2', 'node-3']
        .flatMap((member) => watching.register.instancesOn(member)?.value ?? [])
        .find((instance) => instance.name === name)?.status;
    await sim.control.createInstance({ member: 'node-2', name: 'fresh' });
    await holds(() => expect(statusOf('fresh')).toBe('Stopped'));
    await sim.control.startInstance({ name: 'fresh' });
    await holds(() => expect(statusOf('fresh')).toBe('Running'));
    await sim.control.stopInstance({ name: 'fresh' });
    await sim.control.deleteInstance({ name: 'fresh' });
    await holds(() => expect(statusOf('fresh')).toBeUndefined());
    // Opening the socket may cause one more list request, but events must not.
    expect(lists() - listed).toBeLessThanOrEqual(1);
    await holds(() => expect(watching.events.map(({ action }) => action)).toContain('instance-started'));
    expect(JSON.stringify(watching.register.instancesOn('node-1'))).not.toMatch(/config|devices|password/);
  });

  it.each(['lxd-5.0', 'lxd-6', 'incus-6'] as const)(
    'update instance counts after an evacuation and a member rename on %s',
    { tags: 'slow' },
    async (version) => {
      const { sim, watching, during, until, holds } = await begin({ who: 'admin', version, instances: 40 });
      await until(
        ({ rings: slowPolls }) => [slowPolls.instances.status, slowPolls.events.status],
        ['ok', 'ok'],
      );
      const counted = () =>
        watching
          .latest()
          .members.map(({ server_name, vitals: { instances } }) => [
            server_name,
            (instances?.containers ?? 0) + (instances?.virtualMachines ?? 0),
          ]);
      const areRight = async (): Promise<void> => {
        const instances = await sim.control.instances();
        const places = (await sim.control.members()).map(({ name }) => name);
        const right = places.map((name) => [name, instances.filter(({ member }) => member === name).length]);
        await holds(() => expect(counted()).toEqual(right), 8000);
      };
      await areRight();
      await during(sim.control.evacuate('node-2'));
      await areRight();
      await during(sim.control.rename('node-3', 'node-x'));
      await areRight();
    },
  );

  it('report each instance move and its target in an LXD 6 evacuation', { tags: 'slow' }, async () => {
    const { sim, watching, during, until } = await begin({ who: 'admin', version: 'lxd-6', instances: 40 });
    await until(({ rings: slowPolls }) => slowPolls.events.status, 'ok');
    await sim.control.startOperation({
      member: 'node-3',
      description: 'Downloading image',
      seconds: 1,
      stage: 'download',
    });
    const before = await sim.control.instances();
    await during(sim.control.evacuate('node-2'));
    const after = await sim.control.instances();
    const countOn = (list: typeof before, name: string): number =>
      list.filter(({ member }) => member === name).length;
    const targets = ['node-1', 'node-3'].filter((name) => countOn(after, name) > countOn(before, name));
    const moved = new Set(
      watching.snapshots.flatMap(({ operations }) =>
        operations
          .filter(({ description }) => description === 'Evacuating cluster member')
          .map((operation) => moveTarget(operation, operations)),
      ),
    );
    expect(targets).not.toEqual([]);
    expect(moved).toEqual(new Set([null, ...targets]));
    const classes = watching.snapshots.flatMap(({ operations }) => operations.map(({ class: kind }) => kind));
    expect(new Set(classes)).toEqual(new Set(['task', 'websocket']));
  });

  it('report operation progress and briefly retain finished operations', async () => {
    const { sim, until } = await begin();
    await until(({ rings: slowPolls }) => slowPolls.events.status, 'ok');
    await sim.control.startOperation({
      member: 'node-3',
      project: 'default',
      description: 'Downloading image',
      seconds: 10,
      stage: 'download',
      mayCancel: true,
    });
    const seen = ({ operations }: ClusterSnapshot) =>
      operations
        .filter(({ description }) => description === 'Downloading image')
        .map(({ location, status, may_cancel, progress }) => [
          location,
          status,
          may_cancel,
          progress !== null,
        ]);
    await until(seen, [['node-3', 'Running', true, true]]);
    await until((snapshot) => seen(snapshot).map(([, status]) => status), ['Success']);
  });

  it('retain no token secrets', async () => {
    const { sim, watching, until } = await begin({ version: 'lxd-5.0', who: 'restricted' });
    await until(
      ({ rings: slowPolls }) => [slowPolls.events.status, slowPolls.operations.status],
      ['ok', 'ok'],
    );
    const secret = await makeToken(sim);
    await until(({ operations }) => operations.some(({ class: kind }) => kind === 'token'), true);
    expect(JSON.stringify(watching.snapshots)).not.toContain(secret);
    expect(JSON.stringify(watching.events)).not.toContain(secret);
    // Confirm that the server did expose the secret.
    const listed = await ask(sim, sim.restricted, '/1.0/operations?recursion=1');
    expect(listed).toContain(secret);
  });

  it('report unresolved warnings, worst first, when permitted', async () => {
    const warnings = [
      {
        uuid: 'a',
        type: 'Small',
        severity: 'low',
        status: 'new',
        count: 1,
        last_seen_at: '2026-11-23T10:00:00Z',
      },
      { uuid: 'b', type: 'Over', severity: 'high', status: 'resolved', count: 1 },
      {
        uuid: 'c',
        type: 'Known',
        severity: 'low',
        status: 'acknowledged',
        count: 9,
        last_seen_at: '2026-11-23T11:00:00Z',
      },
      { uuid: 'd', type: 'Great', severity: 'high', status: 'new', count: 1 },
    ];
    const alter = (path: string, body: string): string =>
      path.startsWith('/1.0/warnings') ? JSON.stringify({ ...JSON.parse(body), metadata: warnings }) : body;
    const { until } = await begin({ who: 'admin', alter });
    await until((snapshot) => snapshot.warnings.map(({ type }) => type), ['Great', 'Known', 'Small']);
  });

  it("keep a member's other pools and the error when one pool fails", async () => {
    const failure = { type: 'error', error_code: 500, error: 'ceph df: timed out', metadata: null };
    const alter = (path: string, body: string): string =>
      path.endsWith('/state') || path.includes('/remote/resources') ? JSON.stringify(failure) : body;
    const { until } = await begin({ who: 'admin', alter });
    await until(
      all(({ fullestPool }) => fullestPool !== null),
      true,
    );
    await until(({ rings: slowPolls }) => slowPolls.state.failure?.message.includes('ceph df'), true);
  });

  it.each(['not-json', 'wrong-shape', 'html-502', 'reset'] as const)(
    'keep the last metrics of a member that returns %s, and those of the others',
    { tags: 'slow' },
    async (kind) => {
      const { sim, watching, until, holds } = await begin();
      await until(
        all((vitals) => vitals.stateAtMs !== null),
        true,
      );
      const before = vitalsOf('node-3')(watching.latest());
      await sim.control.garbage('node-3', kind);
      const probe = ({ members }: ClusterSnapshot) =>
        members.find(({ server_name }) => server_name === 'node-3')?.probe;
      await until((snapshot) => probe(snapshot)?.state !== 'answering', true);
      const later = (name: string) =>
        (vitalsOf(name)(watching.latest())?.stateAtMs ?? 0) > (before?.stateAtMs ?? 0);
      await holds(() => expect([later('node-1'), later('node-2')]).toEqual([true, true]), 20_000);
      expect(vitalsOf('node-3')(watching.latest())?.load).toEqual(before?.load);
    },
  );

  it('skip a frozen member and poll it immediately on recovery', async () => {
    const { sim, urlOf, watching, pass, until, holds } = await begin();
    await until(
      all((vitals) => vitals.stateAtMs !== null),
      true,
    );
    await sim.control.freeze('node-2');
    const probe = ({ members }: ClusterSnapshot) =>
      members.find(({ server_name }) => server_name === 'node-2')?.probe.state;
    await until(probe, 'silent');
    const before = vitalsOf('node-2')(watching.latest())?.stateAtMs ?? 0;
    const questions = (): string[] =>
      watching.asked.flatMap(({ origin, path }) => (origin === urlOf(2) && path !== '/1.0' ? path : []));
    const asked = questions();
    await pass(30_000);
    expect(questions()).toEqual(asked);
    await sim.control.thaw('node-2');
    await until(probe, 'answering');
    await holds(
      () => expect(vitalsOf('node-2')(watching.latest())?.stateAtMs ?? 0).toBeGreaterThan(before),
      2000,
    );
  });
});

/** Returns a raw response from the first member. */
async function ask(
  sim: Sim,
  { certPem, keyPem }: PemPair,
  path: string,
  method = 'GET',
  body?: object,
): Promise<string> {
  const agent = new Agent({ connect: { cert: certPem, key: keyPem, rejectUnauthorized: false } });
  try {
    const answer = await request(`${sim.endpoints[0]}${path}`, {
      method: method === 'GET' ? 'GET' : 'POST',
      dispatcher: agent,
      ...(body === undefined
        ? {}
        : { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } }),
    });
    return await answer.body.text();
  } finally {
    await agent.close();
  }
}

/** Creates a join token and returns its secret. */
async function makeToken(sim: Sim): Promise<string> {
  const made = await ask(sim, sim.admin, '/1.0/cluster/members', 'POST', { server_name: 'never-joins' });
  return /"secret":"([0-9a-f]+)"/.exec(made)?.[1] ?? 'no secret was made';
}
