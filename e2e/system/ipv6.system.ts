// Runs enroll, doctor and start against a real LXD cluster with IPv6 addresses.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ClusterResponse } from '#core/wire/api.ts';
import { startLxd } from '../clusters/lxd.ts';
import { eventually } from '../contract/eventually.ts';
import { runProxy, startProxy } from '../proxy-process.ts';
import { examine } from './doctor.ts';
import { getJson } from './http.ts';
import { whyNoLxd } from './lxd-available.ts';

const reason = await whyNoLxd();

it.skipIf(reason !== undefined)(
  `enrolls and monitors LXD over IPv6${reason === undefined ? '' : `: ${reason}`}`,
  async (context) => {
    const dir = await mkdtemp(join(tmpdir(), 'rollcall-ipv6-'));
    context.onTestFinished(() => rm(dir, { recursive: true, force: true }));
    const cluster = await startLxd({ ipv6: true });
    context.onTestFinished(() => cluster.close());
    expect(cluster.endpoints[0]).toMatch(/^https:\/\/\[::1\]:\d+$/);

    await writeFile(join(dir, 'rollcall.yaml'), 'listen: 127.0.0.1:0\n');
    const token = await cluster.printTrustToken('rollcall', []);
    const enrolled = await runProxy({ cwd: dir, args: ['enroll', '--name', 'prod', token] });
    expect(enrolled).toMatchObject({ code: 0, stderr: '' });
    expect(enrolled.stdout).toContain('3 members');

    expect((await examine(dir)).filter(({ finding }) => finding === 'problem')).toEqual([]);

    const proxy = await startProxy({ cwd: dir });
    context.onTestFinished(async () => {
      await proxy.stop();
    });
    await eventually(async () => {
      const { body } = await getJson(`${proxy.url}/api/clusters/prod`);
      const { verdict, snapshot } = ClusterResponse.parse(body);
      expect(verdict.level).toBe('ok');
      expect(snapshot.members.map(({ url }) => url).toSorted()).toEqual(cluster.endpoints.toSorted());
      expect(snapshot.members.every(({ probe }) => probe.state === 'answering')).toBe(true);
      expect(snapshot.rings.events.status).toBe('ok');
    });
  },
);
