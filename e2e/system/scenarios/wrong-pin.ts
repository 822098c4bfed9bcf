import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { startProxy } from '#e2e/proxy-process.ts';
import { KEY, type ClusterFixture } from '../cluster-fixture.ts';
import { getJson } from '../http.ts';
import { followCluster } from '../live-view.ts';
import { reasonIn } from '../view-assertions.ts';

export function wrongPinScenario(fixture: () => ClusterFixture): void {
  describe('a pin that is not the cluster certificate', () => {
    it('is reported as a certificate mismatch, with all state unknown', async () => {
      const { cluster, settings, newDir } = fixture();
      const { LXD_SERVER_CERT: _pinned, ...others } = settings();
      const env = { ...others, LXD_SERVER_FINGERPRINT: 'ab'.repeat(32) };
      const proxy = await startProxy({ cwd: await newDir(), env });
      const view = await followCluster(proxy.url, KEY);
      try {
        const seen = await view.until((sample) => reasonIn(sample, 'waiting') === undefined, {
          what: 'a verdict',
          sinceMs: 0,
        });
        expect(reasonIn(seen, 'certificate-mismatch')?.level).toBe('unknown');
        expect(seen.verdict.level).toBe('unknown');
        expect(seen.view.snapshot.members).toEqual([]);
        expect((await getJson(`${proxy.url}/readyz`)).status).toBe(503);
        expect((await getJson(`${proxy.url}/1.0`)).status).toBe(503);
        const key = await readFile(cluster.files.clientKey, 'utf8');
        for (const line of key.split('\n').filter((text) => text !== '')) {
          expect(proxy.output()).not.toContain(line);
        }
      } finally {
        await view.close();
        await proxy.stop();
      }
    });
  });
}
