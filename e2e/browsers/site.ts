/** A proxy with simulated clusters, and enough data that every page has something to show. */

import { randomUUID } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { cheapHash } from '#core/auth/testing/cheap-hash.ts';
import { ClusterResponse } from '#core/wire/api.ts';
import { IncidentsResponse } from '#core/wire/incident.ts';
import { type Sim, startSim } from '#sim/sim.ts';
import { writeConfig } from '../fixtures/clusters.ts';
import { startProxy } from '../proxy-process.ts';
import { type Launch, WAIT } from './driver.ts';

export const OPERATOR = { name: 'ana', password: 'correct horse' };

export type Site = {
  url: string;
  /** A value for each parameter of the routes. */
  parameters: Readonly<Record<string, string>>;
  /** A healthy cluster for tests to disturb. */
  edge: Sim;
};

export async function startSite(defer: Launch['defer']): Promise<Site> {
  const dir = await mkdtemp(join(tmpdir(), 'rollcall-browsers-'));
  defer(() => rm(dir, { recursive: true, force: true }));
  const simulate = async (name: string): Promise<Sim> => {
    const sim = await startSim({ name, members: 3, speed: 10 });
    defer(() => sim.close());
    return sim;
  };
  const [prod, lab, edge] = await Promise.all([simulate('prod'), simulate('lab'), simulate('edge')]);
  for (const { control } of [prod, edge]) {
    await control.createInstance({ name: 'db-1', member: 'node-2' });
    await control.startInstance({ name: 'db-1' });
  }
  const accounts = [{ name: OPERATOR.name, password: cheapHash(OPERATOR.password), role: 'operator' }];
  await writeConfig(dir, dir, {
    clusters: new Map(Object.entries({ prod, lab, edge })),
    beatMs: 2000,
    certificate: 'viewer',
    acting: true,
    more: { access: { accounts } },
  });
  const proxy = await startProxy({ cwd: dir });
  defer(() => proxy.kill());

  let cookie = '';
  async function request(path: string, body?: object): Promise<Response> {
    const response = await fetch(`${proxy.url}/api/${path}`, {
      headers: { cookie, origin: proxy.url, 'content-type': 'application/json' },
      ...(body !== undefined && { method: 'POST', body: JSON.stringify(body) }),
    });
    if (!response.ok) throw new Error(`/api/${path}: ${response.status} ${await response.text()}`);
    return response;
  }
  const cookies = (await request('session', OPERATOR)).headers.getSetCookie();
  cookie = cookies.map((each) => each.split(';')[0]).join('; ');

  await lab.control.freeze('node-3');
  const incident = await vi.waitUntil(async () => {
    const { items } = IncidentsResponse.parse(await (await request('incidents')).json());
    return items.find(({ cluster }) => cluster === 'lab');
  }, WAIT);
  await vi.waitFor(async () => {
    const { snapshot } = ClusterResponse.parse(await (await request('clusters/prod')).json());
    expect(snapshot.members).toHaveLength(3);
  }, WAIT);
  // This run stays open, because it waits for the operator.
  const run = randomUUID();
  await request('clusters/prod/maintenance', { id: run, members: ['node-3'], waitFor: 'continue' });

  const names = { cluster: 'prod', member: 'node-2', project: 'default', instance: 'db-1', page: 'wall' };
  return { url: proxy.url, parameters: { ...names, run, id: incident.id }, edge };
}
