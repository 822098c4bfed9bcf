// Checks on real clusters that the events of all projects keep arriving.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import * as z from 'zod/mini';
import { IDENTITIES_EXTENSION } from '#core/lxd/read/grant.ts';
import { selfSigned } from '#core/util/self-signed.ts';
import type { Identity, TestCluster } from '../clusters/cluster.ts';
import { writeFiles } from '../clusters/credentials.ts';
import { environmentOf } from '../clusters/environment.ts';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { startReal } from '../clusters/real.ts';
import { eventually } from '../contract/eventually.ts';
import { KEY } from './cluster-fixture.ts';
import { type ServerApi, connectToServer, instancePath } from './placement/server-api.ts';
import { startRestartableProxy } from './restartable-proxy.ts';

const WAIT = { withinMs: 60_000, pauseMs: 200 };
/** A test takes about 80 s. */
const TIMEOUT_MS = 240_000;
const Server = z.object({ api_extensions: z.array(z.string()) });

/** Returns a view-only identity if the server supports one, because its events are filtered by project. */
async function monitoringIdentity(cluster: TestCluster, api: ServerApi): Promise<Identity> {
  const { api_extensions } = Server.parse(await api.request('GET', '/1.0'));
  if (!api_extensions.includes(IDENTITIES_EXTENSION)) return cluster.admin;
  const viewer = await selfSigned({
    commonName: 'viewer',
    usage: 'client',
    fromMs: Date.now() - 60_000,
    years: 1,
  });
  const permissions = [{ entity_type: 'server', url: '/1.0', entitlement: 'viewer' }];
  await api.request('POST', '/1.0/auth/groups', { name: 'viewers', permissions });
  const certificate = viewer.certPem;
  await api.request('POST', '/1.0/auth/identities/tls', { name: 'viewer', certificate, groups: ['viewers'] });
  return viewer;
}

for (const software of [await findLxd(), await findIncus(7)]) {
  if ('missing' in software) {
    it.skip(`not here: ${software.missing}`);
    continue;
  }

  it(
    `${software.label} reports stops in other projects after every daemon restarted`,
    { timeout: TIMEOUT_MS },
    async () => {
      const dir = await mkdtemp(join(tmpdir(), 'rollcall-event-coverage-'));
      onTestFinished(() => rm(dir, { recursive: true, force: true }));
      const cluster = await startReal(software);
      onTestFinished(() => cluster.close());
      const [first = '', second = ''] = cluster.memberNames;
      const api = connectToServer(cluster, first);
      const launch = async (project: string, name: string): Promise<void> => {
        await cluster.createInstance({ project, name, member: second });
        await api.request('PATCH', instancePath({ project, name }), { config: { 'boot.autostart': 'true' } });
        await api.operate('PUT', instancePath({ project, name }, '/state'), { action: 'start' });
      };
      await launch('default', 'web');
      await launch('shop', 'db');
      const files = await writeFiles(dir, await monitoringIdentity(cluster, api), cluster.serverCertPem);
      const env = environmentOf({ endpoints: cluster.endpoints, files });
      const proxy = await startRestartableProxy({ key: KEY, cwd: dir, env });
      onTestFinished(async () => {
        await proxy.stop();
      });

      const observes = (running: number): Promise<void> =>
        eventually(async () => {
          const { members, parts, rings: slowPolls } = (await proxy.cluster()).snapshot;
          expect(parts.members.status).toBe('ok');
          for (const member of members)
            expect(member).toMatchObject({ status: 'Online', probe: { state: 'answering' } });
          expect(members.find(({ server_name }) => server_name === second)?.vitals.instances?.running).toBe(
            running,
          );
          expect(slowPolls.events).toMatchObject({ status: 'ok', failure: null });
        }, WAIT);
      const killAndExpectEvent = async (project: string, name: string): Promise<void> => {
        await cluster.killInit({ project, name });
        const problem = await eventually(async () => {
          const { snapshot, verdict } = await proxy.cluster();
          const found = snapshot.instanceProblems?.find((each) => each.name === name);
          expect(found).toBeDefined();
          expect(verdict.level).toBe('degraded');
          return found;
        }, WAIT);
        // `witnessed` proves that an event reported the stop, and not a poll.
        expect(problem).toMatchObject({
          project,
          kind: 'stopped',
          watched: true,
          since: { witnessed: true },
        });
      };

      await observes(2);
      for (const name of cluster.memberNames) {
        await cluster.stop(name);
        await eventually(async () => {
          const { members } = (await proxy.cluster()).snapshot;
          expect(members.find(({ server_name }) => server_name === name)?.probe.state).toBe('silent');
        }, WAIT);
        await cluster.start(name);
        await observes(2);
      }
      // Members neither relay events from a restarted member nor forward requests to it until a heartbeat
      // restores their connection. A forwarded request shows that it is back.
      const state = instancePath({ project: 'shop', name: 'db' }, '/state');
      for (const name of cluster.memberNames)
        await eventually(() => connectToServer(cluster, name).request('GET', state), WAIT);
      await killAndExpectEvent('shop', 'db');

      // This project did not exist when the event socket opened. Snapshots show when its events start to arrive.
      await launch('new', 'cache');
      await observes(2);
      await eventually(
        async () => {
          await api.operate('POST', instancePath({ project: 'new', name: 'cache' }, '/snapshots'), {});
          expect((await proxy.cluster()).events.map(({ project }) => project)).toContain('new');
        },
        { ...WAIT, pauseMs: 1000 },
      );
      await killAndExpectEvent('new', 'cache');
    },
  );
}
