// Compares the predicted effect of a member's failure with real daemons. They cannot heal here, because that
// needs remote storage, and without healing all servers behave alike.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ClusterResponse } from '#core/wire/api.ts';
import { Resilience, ScenarioDetail } from '#features/resilience/wire/resilience.ts';
import { writeFiles } from '../clusters/credentials.ts';
import { environmentOf } from '../clusters/environment.ts';
import { findLxd } from '../clusters/lxd.ts';
import { startReal } from '../clusters/real.ts';
import { eventually } from '../contract/eventually.ts';
import { startProxy } from '../proxy-process.ts';
import { KEY } from './cluster-fixture.ts';
import { readInstances } from './placement/observe.ts';
import { connectToServer, instancePath } from './placement/server-api.ts';

const soon = <T>(attempt: () => Promise<T>): Promise<T> =>
  eventually(attempt, { withinMs: 60_000, pauseMs: 300 });

const software = await findLxd();

it.skipIf('missing' in software)(
  `LXD loses instances and quorum as predicted${'missing' in software ? `: ${software.missing}` : ''}`,
  async ({ onTestFinished }) => {
    if ('missing' in software) return;
    const dir = await mkdtemp(join(tmpdir(), 'rollcall-resilience-'));
    onTestFinished(() => rm(dir, { recursive: true, force: true }));
    const cluster = await startReal(software, { offlineThresholdS: 11 });
    onTestFinished(() => cluster.close());
    const survivor = await cluster.leader();
    const [first = '', second = ''] = cluster.memberNames.filter((name) => name !== survivor);
    const api = connectToServer(cluster, survivor);
    for (const [name, member] of Object.entries({ db: first, web: first, idle: first, app: survivor })) {
      await cluster.createInstance({ name, member });
      if (name !== 'idle')
        await api.operate('PUT', instancePath({ project: 'default', name }, '/state'), { action: 'start' });
    }

    const files = await writeFiles(dir, cluster.admin, cluster.serverCertPem);
    const proxy = await startProxy({
      cwd: dir,
      env: environmentOf({ endpoints: cluster.endpoints, files }),
    });
    onTestFinished(async () => {
      await proxy.stop();
    });
    const get = async (path: string): Promise<unknown> =>
      (await fetch(`${proxy.url}/api/clusters/${KEY}${path}`)).json();
    const predict = async (member: string): Promise<ScenarioDetail> =>
      ScenarioDetail.parse(await get(`/resilience/scenario?member=${member}`));
    const quorum = async () => ClusterResponse.parse(await get('')).verdict.quorum;

    await soon(async () =>
      expect(Resilience.parse(await get('/resilience'))).toMatchObject({
        instancesReadable: true,
        healing: { state: 'off', source: 'version' },
      }),
    );
    const prediction = await soon(async () => {
      const scenario = await predict(first);
      expect(scenario.quorum).toEqual({ state: 'holds', voters: 3, remaining: 2, needed: 2 });
      expect(scenario.outcomes).toMatchObject([{ restarts: 0, staysDown: [{ cause: 'local-storage' }] }]);
      return scenario;
    });
    const before = await readInstances(api);

    // Containers outlive a killed daemon, so a host failure must stop them too.
    await cluster.shutdown(first);
    await soon(async () =>
      expect(await api.request('GET', `/1.0/cluster/members/${first}`)).toMatchObject({
        status: 'Offline',
      }),
    );
    const after = await readInstances(api);
    const lost = [...before].filter(
      ([key, { status }]) => status === 'Running' && after.get(key)?.status !== 'Running',
    );
    expect(prediction.outcomes[0]?.instances).toMatchObject(
      lost.map(([key, { name }]) => ({ name, member: after.get(key)?.location, outcome: 'stays-down' })),
    );
    expect(lost).toHaveLength(2);
    // A write succeeds only with quorum.
    await api.request('POST', '/1.0/profiles', { name: 'written-with-quorum' });

    await soon(async () =>
      expect((await predict(second)).quorum).toEqual({ state: 'lost', voters: 3, remaining: 1, needed: 2 }),
    );
    await cluster.kill(second);
    await soon(async () => expect(await quorum()).toMatchObject({ state: 'lost', present: 1 }));
  },
  180_000,
);
