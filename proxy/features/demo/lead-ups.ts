/** The usage that rises before an incident. It counts for the instance and for its member. */

import type { Instance } from '#core/wire/instance.ts';
import type { PastUsage } from './past-usage.ts';
import { type DemoPeriod, OVERLOAD, UNEXPECTED_STOP, isAbout, leadUpOf, overloadBytesOf } from './story.ts';
import type { DemoClusterState } from './timeline.ts';

/** The additional CPU use just before the unexpected stop. */
const LEAK_CORES = 2;

/** `cores` and `bytes` are added to the usual usage by the end of the period. */
export type LeadUpRise = { instance: Instance; period: DemoPeriod; cores: number; bytes: number };

/** The demo's limits are whole gibibytes. */
export const memoryLimitOf = ({ limits }: Instance): number =>
  Number.parseInt(limits?.memory ?? '1', 10) * 2 ** 30;

export function risesOf(
  { instances, snapshot }: DemoClusterState,
  usage: PastUsage,
  endMs: number,
): LeadUpRise[] {
  return instances.flatMap((instance) => {
    if (isAbout(OVERLOAD, instance))
      return {
        instance,
        period: leadUpOf(OVERLOAD, endMs),
        cores: OVERLOAD.addedCores,
        bytes: overloadBytesOf(snapshot),
      };
    if (!isAbout(UNEXPECTED_STOP, instance)) return [];
    const period = leadUpOf(UNEXPECTED_STOP, endMs);
    const bytes = memoryLimitOf(instance) - usage.instance(instance, period.toMs, period.toMs).memoryBytes;
    return { instance, period, cores: LEAK_CORES, bytes };
  });
}
