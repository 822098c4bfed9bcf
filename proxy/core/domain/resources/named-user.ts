/** The instance that a problem about memory or a pool names, in its parameters and in words. */

import type { ProblemSubject } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { formatDuration } from '../text/duration.ts';
import { formatBytes } from '../text/quantities.ts';
import { NOTABLE_SHARE, type Use, hasRoomForLarger, topUsers } from './top-user.ts';

type Params = ProblemRecord['params'];

/** `name` is qualified with its project. `growth` was measured over the `overMs` before `atMs`. */
export type InstanceUse = Use & { name: string; atMs: number; overMs: number };

/** The bytes in use on a member or in a pool, and those of its instances. `unmeasured` names those without a figure. */
export type Uses = { whole: Use; instances: readonly InstanceUse[]; unmeasured: readonly string[] };

/** Returns null if the usage of the instances is unknown. */
export type UsesOf = (subject: ProblemSubject) => Uses | null;

/** Keeps only the parameters that name the instance. */
export const namedUserOf = ({
  topInstance,
  topBytes,
  topAtMs,
  topGrowthBytes,
  topGrowthMs,
}: Params): Params => ({
  ...(topInstance && { topInstance, topBytes: topBytes ?? 0, topAtMs: topAtMs ?? null }),
  ...(topGrowthBytes && { topGrowthBytes, topGrowthMs: topGrowthMs ?? 0 }),
});

/** Every change of a parameter is stored, so `recorded` stays until it is notably wrong or another instance outdoes it. */
export function nameUser({ whole, instances, unmeasured }: Uses, recorded: Params): Params {
  const hasUnmeasured = unmeasured.length > 0;
  const { grown, largest } = topUsers(instances, whole, hasUnmeasured);
  const top = grown ?? largest;
  const tolerance = NOTABLE_SHARE * whole.amount;
  const named = instances.find(({ name }) => name === recorded.topInstance);
  if (named !== undefined && Math.abs(named.amount - (recorded.topBytes ?? 0)) <= tolerance) {
    const isOutdone = recorded.topGrowthBytes
      ? (grown?.growth ?? 0) > recorded.topGrowthBytes + tolerance
      : grown !== undefined ||
        (largest?.amount ?? 0) > named.amount + tolerance ||
        (hasUnmeasured && hasRoomForLarger(named.amount, instances, whole));
    if (!isOutdone) return namedUserOf(recorded);
  }
  if (top === undefined) return {};
  return {
    topInstance: top.name,
    topBytes: top.amount,
    topAtMs: top.atMs,
    ...(grown?.growth !== undefined && { topGrowthBytes: grown.growth, topGrowthMs: grown.overMs }),
  };
}

/** Whether a figure is missing that is needed to confirm `recorded`. That of the largest instance takes all of them. */
export function lacksFigures(uses: Uses, { topInstance, topGrowthBytes }: Params): boolean {
  const { whole, instances, unmeasured } = uses;
  const named = instances.find(({ name }) => name === topInstance);
  if (named === undefined) return unmeasured.some((name) => name === topInstance);
  return !topGrowthBytes && unmeasured.length > 0 && hasRoomForLarger(named.amount, instances, whole);
}

/** A sentence about more members would bury the next step. */
const MAX_NAMED = 3;

/** Returns a sentence for each problem that names an instance. The problems are those of one title. */
export function describeNamedUsers(problems: readonly Pick<ProblemRecord, 'subject' | 'params'>[]): string[] {
  return problems
    .filter(({ params }) => params.topInstance)
    .slice(0, MAX_NAMED)
    .map(({ subject, params: { topInstance, topBytes, topGrowthBytes, topGrowthMs } }) => {
      const place = problems.length > 1 && subject.member !== null ? ` on ${subject.member}` : '';
      const amount = formatBytes(topBytes ?? 0);
      return topGrowthBytes
        ? `${topInstance} grew most${place}, from ${formatBytes((topBytes ?? 0) - topGrowthBytes)} to ${amount} within ${formatDuration(topGrowthMs ?? 0)}.`
        : `The largest instance${place} is ${topInstance}, with ${amount}.`;
    });
}
