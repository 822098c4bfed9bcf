import { afterEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { startSim } from './sim.ts';
import type { Sim } from './sim.ts';
import { sendRequest, error } from './testing/client.ts';
import type { VersionName } from './versions.ts';

let sim: Sim;
const start = async (version: VersionName): Promise<void> => {
  sim = await startSim({ members: 3, speed: 20, version, instances: 40 });
};
afterEach(() => sim.close());

type Who = 'admin' | 'restricted' | 'restrictedWithProjects';
const get = async (path: string, who: Who): Promise<unknown> =>
  (await sendRequest(`${sim.endpoints[0]}${path}`, { client: sim[who] })).json;

const restricted403 = error(403, 'Certificate is restricted');

describe('operations', () => {
  const Operations = z.object({
    metadata: z.record(z.string(), z.array(z.object({ description: z.string() }))),
  });
  const described = (response: unknown): unknown => {
    const parsed = Operations.safeParse(response);
    if (!parsed.success) return response;
    return Object.values(parsed.data.metadata).flatMap((list) => list.map(({ description }) => description));
  };
  const plain = '/1.0/operations?recursion=1';
  const web = `${plain}&project=web`;
  const everything = `${plain}&all-projects=true`;

  it.each([
    ['lxd-5.0', plain, ['home', 'none'], ['home', 'none'], ['home', 'none']],
    ['lxd-5.0', web, ['shop', 'none'], ['shop', 'none'], ['shop', 'none']],
    ['lxd-5.0', everything, ['home', 'none'], ['home', 'none'], ['home', 'none']],
    ['lxd-5.21', plain, ['home', 'none'], restricted403, ['home']],
    ['lxd-5.21', web, ['shop', 'none'], restricted403, restricted403],
    ['lxd-6', everything, ['home', 'shop', 'none'], [], ['home']],
    ['incus-6', plain, ['home', 'none'], [], ['home']],
    ['incus-6', web, ['shop', 'none'], [], []],
    ['incus-6', everything, ['home', 'shop', 'none'], [], ['home']],
  ] as const)(
    'on %s are filtered by certificate at %s',
    async (version, path, admin, withoutProjects, withProjects) => {
      await start(version);
      const work = { member: 'node-2', seconds: 1000 };
      await sim.control.startOperation({ ...work, description: 'home', project: 'default' });
      await sim.control.startOperation({ ...work, description: 'shop', project: 'web' });
      await sim.control.startOperation({ ...work, description: 'none' });
      expect(described(await get(path, 'admin'))).toEqual(admin);
      expect(described(await get(path, 'restricted'))).toEqual(withoutProjects);
      expect(described(await get(path, 'restrictedWithProjects'))).toEqual(withProjects);
    },
  );
});
