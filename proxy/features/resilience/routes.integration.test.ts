import { expect, onTestFinished, test, vi } from 'vitest';
import * as z from 'zod/mini';
import type { ClusterConfig } from '#core/config/config.ts';
import { makeScratch } from '#core/history/testing/scratch.ts';
import { type Sim, startSim } from '#sim/sim.ts';
import { clusterOf, startService } from '#testing/service.ts';
import { Resilience, ResilienceSummary, ScenarioDetail } from './wire/resilience.ts';

const WAIT = { timeout: 30_000, interval: 100 };
const HEALING = { 'cluster.healing_threshold': '30' };

type Setup = {
  version?: 'lxd-5.0' | 'lxd-5.21' | 'lxd-6' | 'lxd-6.10' | 'incus-7' | 'incus-7.8';
  certificate: 'admin' | 'viewer' | 'restricted' | 'restrictedWithProjects';
  monitoring?: ClusterConfig['monitoring'];
  config?: Record<string, string>;
};

/** Starts three members with healing on. Only node-2 has instances. */
async function start({ version = 'lxd-6', certificate, monitoring, config = HEALING }: Setup) {
  const [scratch, sim] = await Promise.all([makeScratch(), startSim({ members: 3, instances: 0, version })]);
  await sim.control.setServerConfig(config);
  await createInstances(sim);
  const cluster = { ...clusterOf(sim, 'prod', sim[certificate]), ...(monitoring && { monitoring }) };
  const service = await startService({ dataDir: scratch.path('.'), clusters: [cluster] });
  onTestFinished(async () => {
    await service.close();
    await sim.close();
    await scratch.dispose();
  });
  const request = (path: string) => fetch(`${service.url}/api/clusters/prod/${path}`);
  const get = async <T>(schema: z.ZodMiniType<T>, path: string): Promise<T> =>
    z.parse(schema, await (await request(path)).json());
  /** Waits until the settings are read and `matcher` matches. */
  const waitFor = (matcher: object, query = (): string => ''): Promise<Resilience> =>
    vi.waitFor(async () => {
      const resilience = await get(Resilience, `resilience${query()}`);
      expect(resilience.observedAtMs).not.toBeNull();
      expect(resilience.limits.join()).not.toContain('had not been read');
      expect(resilience).toMatchObject(matcher);
      return resilience;
    }, WAIT);
  const metrics = async () => (await fetch(`${service.url}/metrics`)).text();
  return { sim, request, get, waitFor, metrics };
}

async function createInstances({ control }: Sim): Promise<void> {
  const config = { 'limits.memory': '1GiB', 'boot.autostart': '' };
  const base = { member: 'node-2', status: 'Running', pool: 'remote', config } as const;
  await control.createInstance({ ...base, name: 'movable' });
  await control.createInstance({ ...base, name: 'local', pool: 'local' });
  await control.createInstance({ ...base, name: 'manual', config: { ...config, 'boot.autostart': 'false' } });
  const share = { type: 'disk', source: '/srv/private', path: '/mnt' };
  await control.createInstance({ ...base, name: 'shared', devices: { share } });
}

const atNow = (): string => `?at=${new Date().toISOString()}`;
const resultsOf = ({ outcomes }: ScenarioDetail) =>
  outcomes.map(({ instances }) =>
    Object.fromEntries(instances.map((each) => [each.name, each.cause ?? each.outcome])),
  );
const HEALED = {
  movable: 'restarts',
  local: 'local-storage',
  manual: 'no-autostart',
  shared: 'local-device',
};

test('uses the healing setting of the server, and keeps the earlier one in history', async () => {
  const { sim, get, request, waitFor, metrics } = await start({
    certificate: 'admin',
    monitoring: { healing: false },
  });
  const expected = {
    instancesReadable: true,
    healing: { state: 'on', source: 'server', thresholdMs: 30_000 },
  };
  await waitFor(expected);
  await vi.waitFor(async () => {
    expect(resultsOf(await get(ScenarioDetail, 'resilience/scenario?member=node-2'))).toEqual([HEALED]);
  }, WAIT);
  const labels = 'cluster="prod",kind="member",name="node-2"';
  await vi.waitFor(async () => {
    expect((await metrics()).match(/^rollcall_resilience.*/gm)).toEqual(
      expect.arrayContaining([
        `rollcall_resilience_quorum_survives{${labels}} 1`,
        `rollcall_resilience_instances_down{${labels},healing="on"} 3`,
        `rollcall_resilience_instances_restarted{${labels},healing="on"} 1`,
        `rollcall_resilience_committed_memory_bytes{cluster="prod",member="node-2"} ${4 * 2 ** 30}`,
        'rollcall_resilience_findings{cluster="prod",code="mixed-versions"} 0',
      ]),
    );
  }, WAIT);

  let earlier = '';
  await vi.waitFor(async () => {
    earlier = atNow();
    expect(resultsOf(await get(ScenarioDetail, `resilience/scenario${earlier}&member=node-2`))).toEqual([
      HEALED,
    ]);
  }, WAIT);
  await sim.control.setServerConfig({});
  await sim.control.sendLifecycle({ member: 'node-1', action: 'config-updated', source: '/1.0' });
  await waitFor({ healing: { state: 'off', source: 'server' } });
  await waitFor({ healing: { state: 'off' } }, atNow);
  expect(await get(Resilience, `resilience${earlier}`)).toMatchObject(expected);

  for (const path of ['instances', `instances${earlier}`, 'projects/default/instances/shared'])
    expect(await (await request(path)).text()).not.toMatch(/placement|srv\/private/);
});

test('shows both outcomes to a viewer, who cannot read the setting', async () => {
  const { get, waitFor } = await start({ certificate: 'viewer' });
  await waitFor({ instancesReadable: true, healing: { state: 'unknown' } });
  await vi.waitFor(async () => {
    const single = await get(ScenarioDetail, 'resilience/scenario?member=node-2&member=node-2');
    expect(resultsOf(single)).toEqual([HEALED, expect.objectContaining({ movable: 'healing-off' })]);
    const { summary, findingCount } = await get(Resilience, 'resilience');
    expect(await get(ResilienceSummary, 'resilience/summary')).toMatchObject({ summary, findingCount });
  }, WAIT);
  expect(await get(ScenarioDetail, 'resilience/scenario?member=node-2&member=node-3')).toMatchObject({
    kind: 'selection',
    quorum: { state: 'lost', remaining: 1 },
  });
});

test('takes a healing as evidence that the setting is on', { tags: 'slow' }, async () => {
  const { sim, waitFor, metrics } = await start({ certificate: 'viewer' });
  await waitFor({ healing: { state: 'unknown' } });
  await sim.control.kill('node-2');
  await vi.waitFor(async () => {
    expect(await metrics()).toMatch(/^rollcall_member_online\{.*member="node-2".*\} 0/m);
  }, WAIT);
  await sim.control.heal('node-2');
  await waitFor({ healing: { state: 'on', source: 'observed' } });
});

test('warns a viewer that healing can crash the leader of LXD 5.21', async () => {
  const { waitFor } = await start({ version: 'lxd-5.21', certificate: 'viewer' });
  const finding = expect.objectContaining({ code: 'healing-crash', members: ['node-2'] });
  await waitFor({ findings: expect.arrayContaining([finding]) });
});

test('uses the configured setting, live and in history, with a restricted certificate', async () => {
  const { waitFor, metrics } = await start({
    version: 'incus-7',
    certificate: 'restricted',
    monitoring: { healing: true },
  });
  const scenario = { quorum: { state: 'holds' }, outcomes: [] };
  const expected = {
    instancesReadable: false,
    healing: { state: 'on', source: 'configuration' },
    scenarios: [scenario, scenario, scenario].map((each) =>
      expect.objectContaining({ ...each, quorum: expect.objectContaining(each.quorum) }),
    ),
  };
  expect((await waitFor(expected)).findings).not.toEqual(REMOVED);
  await waitFor(expected, atNow);
  await vi.waitFor(async () => {
    const text = await metrics();
    expect(text).toMatch(/^rollcall_resilience_quorum_survives/m);
    expect(text).not.toMatch(/^rollcall_resilience_(?:instances|committed)|code="overload"/m);
  }, WAIT);
});

const REMOVED = expect.arrayContaining([expect.objectContaining({ code: 'healing-removed' })]);

test('tells an operator with healing: on that LXD 6.10 no longer heals, live and in history', async () => {
  const { get, waitFor } = await start({
    version: 'lxd-6.10',
    certificate: 'viewer',
    monitoring: { healing: true },
  });
  const expected = {
    instancesReadable: true,
    healing: { state: 'off', source: 'version' },
    findings: REMOVED,
  };
  await waitFor(expected);
  await waitFor(expected, atNow);
  expect(resultsOf(await get(ScenarioDetail, 'resilience/scenario?member=node-2'))).toEqual([
    expect.objectContaining({ movable: 'healing-off' }),
  ]);
});

test('knows without the option that LXD 6.10 does not heal, and gives no advice', async () => {
  const { waitFor } = await start({ version: 'lxd-6.10', certificate: 'viewer' });
  const { findings } = await waitFor({ healing: { state: 'off', source: 'version' } });
  expect(findings).not.toEqual(REMOVED);
});

test('reports healing as off on LXD 5.0, and names the visible projects', async () => {
  const { waitFor } = await start({
    version: 'lxd-5.0',
    certificate: 'restrictedWithProjects',
    monitoring: { healing: true },
  });
  await waitFor({
    healing: { state: 'off', source: 'version' },
    limits: expect.arrayContaining([expect.stringMatching(/^Only instances.*: default/)]),
  });
});

test('rejects invalid requests and predicts nothing before recording started', async () => {
  const { request, get, waitFor } = await start({ certificate: 'viewer' });
  await waitFor({});
  const before = 'at=2020-01-01T00:00:00Z';
  const many = Array.from({ length: 501 }, (_, index) => `n${index}`).join();
  for (const [path, status, code] of [
    ['resilience/scenario', 400, 'no-members'],
    [`resilience/scenario?member=${many}`, 400, 'too-many-members'],
    ['resilience/scenario?member=node-1&member=node-9', 404, 'unknown-member'],
    [`resilience/scenario?member=node-1&${before}`, 404, 'unknown-member'],
    ['resilience?at=yesterday', 400, 'bad-moment'],
    ['resilience/summary?member=node-1', 400, 'unknown-parameter'],
  ] as const) {
    const response = await request(path);
    expect([response.status, await response.json()]).toMatchObject([status, { code }]);
  }
  expect(await get(Resilience, `resilience?${before}`)).toMatchObject({ observedAtMs: null, scenarios: [] });
});

test.each([
  ['30', { state: 'on', thresholdMs: 150_000 }],
  ['0', { state: 'off', thresholdMs: null }],
])('adds the delay of healing to the threshold %s, unless healing is off', async (seconds, healing) => {
  const config = { 'cluster.healing_threshold': seconds, 'cluster.healing_delay': '120' };
  const { waitFor } = await start({ version: 'incus-7.8', certificate: 'admin', config });
  await waitFor({ healing });
});
