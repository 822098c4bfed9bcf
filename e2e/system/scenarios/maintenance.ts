import { describe, expect, it } from 'vitest';
import { eventually } from '../../contract/eventually.ts';
import type { ClusterFixture } from '../cluster-fixture.ts';
import { memberIn, reasonIn } from '../view-assertions.ts';

export function maintenanceScenario(fixture: () => ClusterFixture): void {
  describe('a member in maintenance', () => {
    it('is Evacuated, stays in maintenance when powered off, and is restored', async () => {
      const { cluster, live, settled, followers } = fixture();
      await settled();
      const [name = ''] = await followers();
      const requestedAtMs = Date.now();
      await cluster.evacuate(name);
      try {
        const evacuated = await live.until((sample) => reasonIn(sample, 'evacuated') !== undefined, {
          what: `${name} Evacuated`,
          sinceMs: requestedAtMs,
        });
        expect(evacuated.verdict.level).toBe('ok');
        expect(reasonIn(evacuated, 'evacuated')).toMatchObject({ level: 'notice', members: [name] });
        expect(memberIn(evacuated, name)?.probe.state).toBe('answering');

        const killedAtMs = Date.now();
        await cluster.kill(name);
        const dead = await live.until((sample) => reasonIn(sample, 'down-for-maintenance') !== undefined, {
          what: `${name} evacuated and silent`,
          sinceMs: killedAtMs,
        });
        expect(dead.verdict.level).toBe('ok');
        expect(reasonIn(dead, 'down-for-maintenance')?.members).toEqual([name]);
        expect(memberIn(dead, name)?.status).toBe('Evacuated');
      } finally {
        await cluster.start(name);
        // Fails until the other members have received its heartbeat.
        await eventually(() => cluster.restore(name));
      }
      await settled();
    });
  });
}
