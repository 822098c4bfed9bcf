import { afterEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { startSim } from '../sim.ts';
import type { PemPair, Sim, SimOptions } from '../sim.ts';
import { sendRequest, error, success } from '../testing/client.ts';

let sim: Sim;
const start = async (options: SimOptions): Promise<void> => {
  sim = await startSim({ members: 3, speed: 20, ...options });
};
afterEach(() => sim.close());

const json = async (path: string, client: PemPair, member = 1): Promise<unknown> =>
  (await sendRequest(`${sim.endpoints[member - 1]}${path}`, { client })).json;

const Usage = z.object({ metadata: z.object({ space: z.object({ used: z.number(), total: z.number() }) }) });
const usedOf = (response: unknown): number => Usage.parse(response).metadata.space.used;

describe('the storage pools', () => {
  it('report per-member usage if local, and the same usage if shared', async () => {
    await start({ version: 'lxd-5.0' });
    const of = (pool: string, member: number) =>
      json(`/1.0/storage-pools/${pool}/resources`, sim.restricted, member).then(usedOf);
    expect(await of('local', 1)).not.toBe(await of('local', 2));
    // Usage drifts over time.
    expect((await of('remote', 1)) / (await of('remote', 2))).toBeCloseTo(1, 3);
    const named = await json('/1.0/storage-pools/local/resources?target=node-2', sim.restricted);
    expect(usedOf(named) / (await of('local', 2))).toBeCloseTo(1, 3);
    expect(await json('/1.0/storage-pools/local/resources?target=nobody', sim.restricted)).toEqual(
      error(404, 'Cluster member not found'),
    );
  });

  it('include only the local pool in a two-member cluster', async () => {
    await start({ members: 2 });
    expect(await json('/1.0/storage-pools', sim.admin)).toEqual(success(['/1.0/storage-pools/local']));
    const noPool = 'Storage pool not found';
    expect(await json('/1.0/storage-pools/remote', sim.admin)).toEqual(error(404, noPool));
    expect(await json('/1.0/storage-pools/remote/resources', sim.admin)).toEqual(error(500, noPool));
  });
});
