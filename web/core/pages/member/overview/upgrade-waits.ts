import type { MemberOutage } from '~domain/account/member-outages.ts';
import type { Lane, LaneProbeState } from '#web/core/components/lanes/member-lanes.ts';

const UNOBSERVED: ReadonlySet<LaneProbeState> = new Set(['unknown', 'pending', 'absent']);

/** Lists each wait for an upgrade as an outage. One that borders on a data gap may have lasted longer. */
export const upgradeWaits = ({ probe }: Lane): MemberOutage[] =>
  probe.flatMap(({ value, fromMs, toMs }, index) => {
    if (value !== 'waiting') return [];
    const endedAtMs =
      probe.find((each) => each.fromMs >= toMs && !UNOBSERVED.has(each.value))?.fromMs ?? null;
    const span = {
      startedAtMs: fromMs,
      witnessed: !UNOBSERVED.has(probe[index - 1]?.value ?? 'unknown'),
      endedAtMs,
      ...(endedAtMs !== null && endedAtMs > toMs && { endedAfterMs: toMs }),
    };
    return { span, isPlanned: false, event: 'Waited for the other members to be upgraded', instances: '' };
  });
