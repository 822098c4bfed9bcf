import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { TestCluster } from '../../clusters/cluster.ts';
import { followCluster } from '../live-view.ts';
import { startProxy } from '../../proxy-process.ts';
import type { ClusterFixture } from '../cluster-fixture.ts';
import { isListed, isSilent, isHealthy } from '../view-assertions.ts';

const NAME = 'prod-eu';

/** Must run last: it leaves a member stopped. */
export function restartScenario(fixture: () => ClusterFixture): void {
  describe('a restarted proxy', () => {
    it('uses cached member addresses when the configured endpoint is down', async () => {
      const { cluster, settled, newDir, followers } = fixture();
      await settled();
      const [only = ''] = await followers();
      const cwd = await newDir();
      await writeFile(join(cwd, 'rollcall.yaml'), settingsFile(cluster, cluster.endpointOf(only)));
      const options = { cwd, env: { ROLLCALL_DATA: await newDir() } };
      const before = await startProxy(options);
      const view = await followCluster(before.url, NAME);
      await view.until(isHealthy(cluster.memberNames), { what: 'the cluster', sinceMs: 0 });
      await cluster.stop(only);
      const stoppedAtMs = Date.now();
      await view.until((sample) => isSilent(only)(sample) && isListed(sample), {
        what: 'a member list from another member',
        sinceMs: stoppedAtMs,
      });
      const { code } = await before.stop();
      expect(code).toBe(0);
      await view.ended;

      const after = await startProxy(options);
      const again = await followCluster(after.url, NAME);
      try {
        const found = await again.until(isListed, {
          what: 'the cluster again',
          sinceMs: 0,
        });
        const names = found.view.snapshot.members.map(({ server_name }) => server_name);
        expect(names).toEqual(cluster.memberNames);
        expect(found.view.snapshot.cluster.answeringMember).not.toBe(only);
      } finally {
        await again.close();
        await after.stop();
      }
    });
  });
}

function settingsFile({ files, serverFingerprint }: TestCluster, endpoint: string): string {
  return `clusters:
  - name: ${NAME}
    endpoints:
      - ${endpoint}
    clientCert: ${files.clientCert}
    clientKey: ${files.clientKey}
    serverFingerprint: ${serverFingerprint}
`;
}
