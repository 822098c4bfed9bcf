import { describe, expect, it } from 'vitest';
import { isReliable, statusIn } from '../lxd-observer.ts';
import type { ClusterFixture } from '../cluster-fixture.ts';
import {
  expectNoMassOutage,
  expectSurvivorsLive,
  hasStatus,
  isListed,
  isSilent,
  memberIn,
  reasonIn,
} from '../view-assertions.ts';

/** incident.system.ts covers the timing, and the failures of a crashed leader and a follower. */
export function leaderScenario(fixture: () => ClusterFixture): void {
  describe('a frozen leader', () => {
    it('shows as unreachable with an election, then Offline, then recovers; others stay live', async () => {
      const { cluster, live, truth, settled } = fixture();
      await settled();
      const gone = await cluster.leader();
      const survivors = cluster.memberNames.filter((name) => name !== gone);
      const sinceMs = Date.now();
      await cluster.freeze(gone);
      try {
        const silent = await live.until(isSilent(gone), { what: `${gone} silent`, sinceMs });
        expect(memberIn(silent, gone)?.status).toBe('Online');
        expect(silent.verdict.level).toBe('degraded');
        expect(reasonIn(silent, 'silent')?.members).toEqual([gone]);

        const electing = await live.until((sample) => reasonIn(sample, 'electing') !== undefined, {
          what: 'an election',
          sinceMs,
        });
        expect(electing.verdict).toMatchObject({ level: 'degraded', quorum: { state: 'electing' } });
        const reported = await truth.until((word) => isReliable(word, gone), {
          what: 'a list with another leader',
          sinceMs,
        });
        expect(electing.atMs, 'the election is reported while LXD requests are still blocked').toBeLessThan(
          reported.atMs,
        );

        const back = await live.until(
          (sample) => isListed(sample) && sample.view.snapshot.leadership?.member !== gone,
          { what: 'a list with another leader', sinceMs },
        );
        expect(survivors).toContain(back.view.snapshot.cluster.answeringMember);
        expect(reasonIn(back, 'electing')).toBeUndefined();
        const after = back.view.snapshot.leadership?.member;
        expect(back.view.changes).toContainEqual(
          expect.objectContaining({ kind: 'leader', before: gone, after }),
        );

        await truth.until((word) => isReliable(word, gone) && statusIn(word, gone) === 'Offline', {
          what: `${gone} is Offline`,
          sinceMs,
        });
        const offline = await live.until(hasStatus(gone, 'Offline'), { what: `${gone} Offline`, sinceMs });
        expect(reasonIn(offline, 'offline')?.members).toEqual([gone]);
        expectSurvivorsLive(live, survivors, sinceMs);
      } finally {
        await cluster.thaw(gone);
      }
      await settled();
      expectSurvivorsLive(live, survivors, sinceMs);
      expectNoMassOutage(live, sinceMs);
    });
  });
}
