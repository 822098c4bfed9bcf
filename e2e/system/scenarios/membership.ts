import { describe, expect, it } from 'vitest';
import { startProxy } from '#e2e/proxy-process.ts';
import { KEY, type ClusterFixture } from '../cluster-fixture.ts';
import { followCluster } from '../live-view.ts';
import { isHealthy, memberIn, reasonIn } from '../view-assertions.ts';

const JOINED = 'newcomer';
const RENAMED = 'renamed';

export function membershipScenario(fixture: () => ClusterFixture): void {
  describe('a member that joins and leaves', () => {
    it('is shown as it joins, is renamed and leaves, with the changes', async () => {
      const { cluster, live, settled } = fixture();
      await settled();
      const before = cluster.memberNames;
      const [seen] = live.latest().view.changes;
      const sinceMs = Date.now();
      const awaited = { sinceMs };

      await cluster.add(JOINED);
      const endpoint = cluster.endpointOf(JOINED);
      await live.until(isHealthy([...before, JOINED]), { ...awaited, what: `${JOINED} among the members` });
      await cluster.rename(JOINED, RENAMED);
      await live.until(isHealthy([...before, RENAMED]), { ...awaited, what: `${JOINED} as ${RENAMED}` });
      await cluster.remove(RENAMED);
      const { view } = await live.until(isHealthy(before), {
        what: `${RENAMED} gone`,
        sinceMs: Date.now(),
      });

      const news = view.changes.filter(({ id }) => id > (seen?.id ?? 0)).toReversed();
      expect(news.filter(({ kind }) => kind.startsWith('member-'))).toMatchObject([
        { kind: 'member-added', member: JOINED, after: endpoint },
        { kind: 'member-renamed', member: RENAMED, before: JOINED, after: RENAMED },
        { kind: 'member-removed', member: RENAMED, before: endpoint },
      ]);
    });

    it('is never used as a source again, although its daemon responds', async () => {
      const { cluster, settings, newDir } = fixture();
      const removed = cluster.endpointOf(RENAMED);
      const proxy = await startProxy({ cwd: await newDir(), env: settings([removed, ...cluster.endpoints]) });
      const view = await followCluster(proxy.url, KEY);
      try {
        const well = await view.until(isHealthy(cluster.memberNames), {
          what: 'the cluster without it',
          sinceMs: 0,
        });
        // Also check the next few polls.
        await view.until(({ view: { seq } }) => seq > well.view.seq + 4, {
          what: 'more beats',
        });
        for (const sample of view.since(0)) {
          const { cluster: identity } = sample.view.snapshot;
          expect(identity.clustered).not.toBe(false);
          expect([null, ...cluster.memberNames]).toContain(identity.answeringMember);
          expect(memberIn(sample, RENAMED)).toBeUndefined();
          expect(reasonIn(sample, 'not-clustered')).toBeUndefined();
        }
      } finally {
        await view.close();
        await proxy.stop();
      }
    });

    it('is not mistaken for the cluster when it is the only endpoint left', async () => {
      const { cluster, settings, newDir } = fixture();
      const proxy = await startProxy({ cwd: await newDir(), env: settings([cluster.endpointOf(RENAMED)]) });
      const view = await followCluster(proxy.url, KEY);
      try {
        const { verdict } = await view.until((sample) => reasonIn(sample, 'waiting') === undefined, {
          what: 'a verdict',
          sinceMs: 0,
        });
        expect(verdict.level).toBe('unknown');
        // The removed member has a new certificate and no longer trusts Rollcall.
        expect(['not-clustered', 'certificate-mismatch', 'not-trusted']).toContain(verdict.reasons[0]?.code);
      } finally {
        await view.close();
        await proxy.stop();
      }
    });
  });
}
