/** The instance or volume that a problem about memory or a pool names, in its parameters and in words. */

import type { ProblemSubject } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { formatDuration } from '../text/duration.ts';
import { formatBytes } from '../text/quantities.ts';
import { volumeOf } from './sizes.ts';
import { type Holder, NOTABLE_SHARE, type Rise, topHolder } from './top-user.ts';

type Params = ProblemRecord['params'];

/** Returns none while the history has not been read. */
export type RisesOf = (problem: { subject: ProblemSubject; level: string }) => readonly Rise[];

/** Keeps only the parameters that name the instance or volume. */
export function namedUserOf(params: Params): Params {
  const { topInstance, topVolume, topBytes, topAtMs, topGrowthBytes, topGrowthMs } = params;
  if (!topInstance && !topVolume) return {};
  return {
    ...(topInstance ? { topInstance } : { topVolume: topVolume ?? null }),
    topBytes: topBytes ?? 0,
    topAtMs: topAtMs ?? null,
    ...(topGrowthBytes && { topGrowthBytes, topGrowthMs: topGrowthMs ?? 0 }),
  };
}

function nameOf(holder: Holder): Pick<Params, 'topInstance' | 'topVolume'> {
  const volume = volumeOf(holder);
  return volume ? { topVolume: qualifiedName(volume) } : { topInstance: qualifiedName(holder) };
}

export function isNamedIn(params: Params, holder: Holder): boolean {
  const { topInstance, topVolume } = nameOf(holder);
  return topInstance === params.topInstance && topVolume === params.topVolume;
}

/** Every change of a parameter is stored, so the figures in `recorded` stay until they are notably wrong. */
export function nameUser(rises: readonly Rise[], recorded: Params): Params {
  const top = topHolder(rises);
  if (top === undefined) return {};
  const { first, last, growth } = top;
  const isUnchanged =
    isNamedIn(recorded, top) &&
    Boolean(growth) === Boolean(recorded.topGrowthBytes) &&
    Math.abs(last.amount - (recorded.topBytes ?? 0)) <= NOTABLE_SHARE * last.amount;
  if (isUnchanged) return namedUserOf(recorded);
  return {
    ...nameOf(top),
    topBytes: last.amount,
    topAtMs: last.atMs,
    ...(growth && first && { topGrowthBytes: growth, topGrowthMs: Math.max(0, last.atMs - first.atMs) }),
  };
}

/** A sentence about more members would bury the next step. */
const MAX_NAMED = 3;

/** Returns a sentence for each problem that names an instance or a volume. The problems are those of one title. */
export function describeNamedUsers(problems: readonly Pick<ProblemRecord, 'subject' | 'params'>[]): string[] {
  return problems
    .filter(({ params }) => params.topInstance ?? params.topVolume)
    .slice(0, MAX_NAMED)
    .map(({ subject, params: { topInstance, topVolume, topBytes, topGrowthBytes, topGrowthMs } }) => {
      const place = problems.length > 1 && subject.member !== null ? ` on ${subject.member}` : '';
      const amount = formatBytes(topBytes ?? 0);
      if (topGrowthBytes) {
        const earlierBytes = (topBytes ?? 0) - topGrowthBytes;
        const growth = earlierBytes > 0 ? `from ${formatBytes(earlierBytes)} to ${amount}` : `by ${amount}`;
        return `${topInstance ?? `Volume ${topVolume}`} grew most${place}, ${growth} within ${formatDuration(topGrowthMs ?? 0)}.`;
      }
      return `The largest ${topInstance ? 'instance' : 'volume'}${place} is ${topInstance ?? topVolume}, with ${amount}.`;
    });
}
