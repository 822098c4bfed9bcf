import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { Action } from '#core/wire/action.ts';
import { findLxd } from '#e2e/clusters/lxd.ts';
import { readInstances } from './observe.ts';
import { PLAIN_INSTANCE } from './scenario.ts';
import { testPlacement } from './suite.ts';

const Server = z.object({ environment: z.object({ server_pid: z.number() }) });

const software = await findLxd();
if ('missing' in software) it.skip(`not here: ${software.missing}`);
else {
  const bench = testPlacement(software);

  it.runIf(software.label.startsWith('LXD 5.'))(
    'rejects the evacuation that would crash LXD 5, and accepts it with cluster.evacuate=stop',
    async () => {
      const { lab, operator } = bench();
      await lab.build({
        schedulers: { first: 'all', second: 'all' },
        instances: [{ ...PLAIN_INSTANCE, name: 'files', devices: ['host-directory'] }],
      });
      const daemonPid = async (): Promise<number> =>
        Server.parse(await lab.api.request('GET', '/1.0')).environment.server_pid;
      const [pid, instances] = [await daemonPid(), await readInstances(lab.api)];
      const evacuate: Action = { kind: 'evacuate', member: lab.members.source, mode: 'auto' };

      const { status, body } = await operator.start(evacuate);
      expect(status).toBe(409);
      expect(body).toMatchObject({ message: expect.stringMatching(/files.*cluster\.evacuate=stop/) });
      expect(await readInstances(lab.api)).toEqual(instances);

      await lab.api.request('PATCH', '/1.0/instances/files', { config: { 'cluster.evacuate': 'stop' } });
      expect(await operator.run(evacuate)).toBe(null);
      expect(await daemonPid()).toBe(pid);
      await lab.clear();
      await operator.run({ kind: 'restore', member: lab.members.source, moveBack: true });
    },
  );
}
