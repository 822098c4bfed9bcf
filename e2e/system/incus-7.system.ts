// Tests the features that only Incus 7 has, and a frozen member, on one real cluster.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Services } from '#core/wire/services.ts';
import { Resilience } from '#features/resilience/wire/resilience.ts';
import type { TestCluster } from '../clusters/cluster.ts';
import { writeFiles } from '../clusters/credentials.ts';
import { environmentOf } from '../clusters/environment.ts';
import { findIncus } from '../clusters/incus.ts';
import { startReal } from '../clusters/real.ts';
import { eventually } from '../contract/eventually.ts';
import { KEY } from './cluster-fixture.ts';
import { connectToServer } from './placement/server-api.ts';
import { type RestartableProxy, startRestartableProxy } from './restartable-proxy.ts';

const soon = <T>(attempt: () => Promise<T>): Promise<T> => eventually(attempt, { withinMs: 60_000 });

const software = await findIncus(7);

describe('a real Incus 7 cluster', () => {
  if ('missing' in software) return it.skip(`not here: ${software.missing}`);
  const undo: (() => Promise<unknown>)[] = [];
  let cluster: TestCluster;
  let proxy: RestartableProxy;
  let follower = '';

  beforeAll(async () => {
    const cwd = await mkdtemp(join(tmpdir(), 'rollcall-incus-7-'));
    undo.push(() => rm(cwd, { recursive: true, force: true }));
    cluster = await startReal(software);
    undo.push(() => cluster.close());
    const files = await writeFiles(cwd, cluster.admin, cluster.serverCertPem);
    const env = environmentOf({ endpoints: cluster.endpoints, files });
    proxy = await startRestartableProxy({ key: KEY, cwd, env });
    undo.push(() => proxy.stop());
    const leader = await cluster.leader();
    follower = cluster.memberNames.findLast((name) => name !== leader) ?? '';
  });
  afterAll(async () => {
    for (const step of undo.toReversed()) await step();
  });

  const configure = (config: Record<string, string>): Promise<unknown> =>
    connectToServer(cluster, follower).request('PATCH', '/1.0', { config });
  const seen = async () => {
    const { snapshot, verdict } = await proxy.cluster();
    const { status, probe, host } =
      snapshot.members.find(({ server_name }) => server_name === follower) ?? {};
    return { ...verdict, status, probe: probe?.state, pid: host?.pid, events: snapshot.rings.events.status };
  };
  const shows = (expected: object): Promise<void> =>
    soon(async () => expect(await seen()).toMatchObject(expected));

  it('shows the rebalancing settings', async () => {
    // The first response is cached for 30 s, even if the cluster has not been read yet.
    await shows({ level: 'ok', events: 'ok' });
    const rebalancing = async () => Services.parse(await proxy.ask('/services')).rebalancing;
    await soon(async () => expect(await rebalancing()).toEqual({ state: 'ok', value: [] }));
    await configure({ 'cluster.rebalance.interval': '45', 'cluster.rebalance.threshold': '30' });
    await soon(async () =>
      expect((await rebalancing()).value).toEqual([{ everyMin: 45, thresholdPercent: 30 }]),
    );
  });

  it('reads from the server that healing is off', () =>
    soon(async () =>
      expect(Resilience.parse(await proxy.ask('/resilience'))).toMatchObject({
        instancesReadable: true,
        healing: { state: 'off', source: 'server' },
      }),
    ));

  it('detects a frozen member before Incus does', async () => {
    await shows({ level: 'ok', status: 'Online', probe: 'answering' });
    await cluster.freeze(follower);
    try {
      await shows({ level: 'degraded', status: 'Online', probe: 'silent' });
    } finally {
      await cluster.thaw(follower);
    }
    await shows({ level: 'ok', probe: 'answering' });
  });

  // Must run last: it leaves the member stopped.
  it('reports a member that evacuated itself at shutdown', async () => {
    await configure({ 'core.shutdown_action': 'evacuate' });
    const pid = await soon(async () => {
      const member = await seen();
      expect(member.events).toBe('ok');
      expect(member.pid).toBeGreaterThan(1);
      return Number(member.pid);
    });
    // The init system sends SIGPWR when the host shuts down.
    process.kill(pid, 'SIGPWR');
    await soon(async () =>
      expect((await seen()).reasons.filter(({ code }) => code === 'evacuated-at-shutdown')).toMatchObject([
        { members: [follower] },
      ]),
    );
  });
});
