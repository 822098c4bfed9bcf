// Tests automatic rebalancing and a frozen member on a real Incus 7 cluster.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ClusterResponse } from '../../proxy/wire/api.ts';
import { Services } from '../../proxy/wire/services.ts';
import { makeAdministrator } from '../clusters/administrator.ts';
import { writeFiles } from '../clusters/credentials.ts';
import { findIncus } from '../clusters/incus.ts';
import { startReal } from '../clusters/real.ts';
import { eventually } from '../contract/eventually.ts';
import { startProxy } from '../proxy-process.ts';
import { getJson } from './http.ts';
import { environmentOf } from '../clusters/environment.ts';

const software = await findIncus(7);

it.skipIf('missing' in software)(
  `monitors rebalancing settings and a frozen member on Incus 7${'missing' in software ? `: ${software.missing}` : ''}`,
  async (context) => {
    if ('missing' in software) return;
    const dir = await mkdtemp(join(tmpdir(), 'rollcall-incus-7-'));
    context.onTestFinished(() => rm(dir, { recursive: true, force: true }));
    const cluster = await startReal(software);
    context.onTestFinished(() => cluster.close());
    const { admin, serverCertPem, endpoints } = cluster;
    const files = await writeFiles(dir, admin, serverCertPem);
    const proxy = await startProxy({ cwd: dir, env: environmentOf({ endpoints, files }) });
    context.onTestFinished(async () => void (await proxy.stop()));
    const rebalancing = async () =>
      Services.parse((await getJson(`${proxy.url}/api/clusters/lxd/services`)).body).rebalancing;
    await eventually(async () => expect(await rebalancing()).toEqual({ state: 'ok', value: [] }));

    const administrator = makeAdministrator({ endpoint: () => endpoints[0] ?? '', admin, serverCertPem });
    const config = { 'cluster.rebalance.interval': '45', 'cluster.rebalance.threshold': '30' };
    await administrator.request({ method: 'PATCH', path: '/1.0', json: { config } });
    await eventually(async () =>
      expect((await rebalancing()).value).toEqual([{ everyMin: 45, thresholdPercent: 30 }]),
    );

    const leader = await cluster.leader();
    const hung = cluster.memberNames.find((name) => name !== leader) ?? '';
    const seen = async () => {
      const { body } = await getJson(`${proxy.url}/api/clusters/lxd`);
      const { snapshot, verdict } = ClusterResponse.parse(body);
      const { status, probe } = snapshot.members.find(({ server_name }) => server_name === hung) ?? {};
      return { level: verdict.level, status, probe: probe?.state };
    };
    await eventually(async () =>
      expect(await seen()).toEqual({ level: 'ok', status: 'Online', probe: 'answering' }),
    );
    await cluster.freeze(hung);
    // The probe detects the failure before Incus does.
    await eventually(async () =>
      expect(await seen()).toEqual({ level: 'degraded', status: 'Online', probe: 'silent' }),
    );
    await cluster.thaw(hung);
    await eventually(async () => expect(await seen()).toMatchObject({ level: 'ok', probe: 'answering' }));
  },
);
