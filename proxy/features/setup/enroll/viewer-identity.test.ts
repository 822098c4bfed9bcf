// Checks that the recommended identity can read everything that Rollcall monitors. Uses the simulator.

import { expect, it, onTestFinished } from 'vitest';
import { VIEWER_TOKEN } from '#core/domain/access/grant.ts';
import { createLxdClient } from '#core/lxd/client.ts';
import { at, scene } from '#testing/enrollment.ts';

it.each(['lxd-5.21', 'lxd-6'] as const)(
  'the viewer identity reads all monitored data on %s',
  async (version) => {
    const here = await scene(version, { instances: 3 });
    onTestFinished(() => here.sim.close());
    const group = VIEWER_TOKEN.split('--group ')[1] ?? '';
    expect(await here.enroll(await here.identityToken([group]))).toMatchObject({ ok: true });
    const client = createLxdClient({
      clientCertPem: here.place.files.get(at('prod.crt')) ?? '',
      clientKeyPem: here.place.files.get(at('prod.key')) ?? '',
      serverFingerprint: here.sim.serverFingerprint,
    });
    onTestFinished(() => client.close());
    const bodyOf = async (path: string): Promise<string> => {
      const response = await client.get(here.sim.endpoints[0] ?? '', path, { deadlineMs: 10_000 });
      expect(response, path).toMatchObject({ value: { status: 200 } });
      return response.ok ? response.value.body.toString() : '';
    };
    expect(JSON.parse(await bodyOf('/1.0/instances?all-projects=true')).metadata).toHaveLength(3);
    expect(await bodyOf('/1.0/metrics')).toContain('lxd_cpu_seconds_total');
    for (const list of ['networks', 'storage-pools', 'warnings', 'operations']) await bodyOf(`/1.0/${list}`);
  },
);
