import { describe, expect, it } from 'vitest';
import { getJson } from '../http.ts';
import { eventually } from '../../contract/eventually.ts';
import { startProxy } from '../../proxy-process.ts';
import { followCluster } from '../live-view.ts';
import { describeViews } from '../timeline.ts';
import { KEY, type ClusterFixture } from '../cluster-fixture.ts';
import { expectNoMassOutage, expectSurvivorsLive, isSilent, memberIn, reasonIn } from '../view-assertions.ts';

export function quorumScenario(fixture: () => ClusterFixture): void {
  describe('a lost quorum', () => {
    it("is reported with each member's probe result and clears automatically", async () => {
      const { cluster, live, proxy, settled, settings, newDir } = fixture();
      await settled();
      const leader = await cluster.leader();
      const [survivor = '', ...others] = cluster.memberNames.filter((name) => name !== leader);
      const killed = [leader, ...others];
      const stopped = await startProxy({ cwd: await newDir(), env: settings() });
      const open = await followCluster(stopped.url, KEY);
      const sinceMs = Date.now();
      await Promise.all(killed.map((name) => cluster.kill(name)));
      try {
        const lost = await live.until((sample) => reasonIn(sample, 'quorum-lost') !== undefined, {
          what: 'a lost quorum',
          sinceMs,
        });
        expect(lost.verdict).toMatchObject({
          level: 'critical',
          quorum: { state: 'lost', present: 1, needed: 2 },
        });
        for (const name of killed) expect(isSilent(name)(lost), `${name} is silent`).toBe(true);
        expect(memberIn(lost, survivor)?.probe.state).toBe('answering');

        const readyz = await eventually(async () => {
          const response = await getJson(`${proxy.url}/readyz`);
          expect(response.status).toBe(503);
          return response;
        });
        expect(readyz.body).toEqual({
          status: 'unready',
          reasons: [expect.stringMatching(/^lxd: the member list is \d+ s old/)],
        });
        expect((await getJson(`${proxy.url}/healthz`)).status).toBe(200);

        const server = await getJson(`${proxy.url}/1.0`);
        expect(server).toMatchObject({ status: 200, body: { metadata: { auth: 'trusted' } } });
        const list = await getJson(`${proxy.url}/1.0/cluster/members?recursion=1`);
        expect([500, 503]).toContain(list.status);
        expect(list.body).toMatchObject({
          type: 'error',
          error_code: list.status,
          status: '',
          status_code: 0,
          operation: '',
          metadata: null,
          error: expect.stringMatching(/\S/),
        });

        // Shutdown must work during the outage, with an open stream and pending requests.
        const { code } = await stopped.stop();
        expect(code).toBe(0);
        await open.ended;
        const story = describeViews(live.since(sinceMs), sinceMs);
        const levels = live.since(lost.atMs).map(({ verdict }) => verdict.level);
        expect(new Set(levels), `critical all the time\n${story}`).toEqual(new Set(['critical']));
        expectSurvivorsLive(live, [survivor], sinceMs);
      } finally {
        await stopped.stop();
        await Promise.all(killed.map((name) => cluster.start(name)));
      }
      await settled();
      expectSurvivorsLive(live, [survivor], sinceMs);
      expectNoMassOutage(live, sinceMs);
      expect((await getJson(`${proxy.url}/readyz`)).status).toBe(200);
    });
  });
}
