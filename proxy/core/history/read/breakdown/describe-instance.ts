/** Describes one instance of a usage breakdown. */

import { cpuLimitOf, memoryLimitOf, processLimitOf } from '#core/domain/resources/instance-limits.ts';
import type { InstanceSettings } from '#core/history/usage-summary.ts';
import type { InstanceStatistics } from '#core/wire/breakdown.ts';
import { digitsOf } from '#core/wire/usage-series.ts';
import { roundTo } from './axis.ts';
import { type InstanceHistory, describeDeparture } from './instance-histories.ts';
import { type InstanceShares, SHARE_SERIES, integrate } from './shares.ts';
import type { BreakdownSources } from './sources.ts';
import { findPeak, meansBySteps } from './tracks.ts';

type InstanceDescription = Omit<InstanceStatistics, 'figures' | 'atLimit'>;

export const hasProxy = ({ placements }: InstanceHistory): boolean =>
  placements.some(({ settings }) => settings.hasProxy);

export function isOnZfs({ placements }: InstanceHistory, zfsPools: ReadonlySet<string>): boolean {
  const settings = placements.at(-1)?.settings;
  return settings?.type === 'container' && zfsPools.has(settings.rootPool ?? '');
}

/** A limit that changed during the range would be wrong beside part of the usage. */
function unchangedLimit(
  { placements }: InstanceHistory,
  limitOf: (settings: InstanceSettings) => number | null,
): number | null {
  const [first = null, ...later] = placements.map(({ settings }) => limitOf(settings));
  return later.every((limit) => limit === first) ? first : null;
}

export function describeInstance(
  { steps, histories, atMs }: BreakdownSources,
  history: InstanceHistory,
  zfsPools: ReadonlySet<string>,
): InstanceDescription {
  const { key, ref, placements, tracks } = history;
  const last = placements.at(-1);
  const members = placements
    .filter(({ member }, index) => index === 0 || member !== placements[index - 1]?.member)
    .map(({ member, fromMs }) => ({ name: member, fromMs }));
  // A memory limit in percent is known only from the total.
  const totalBytes = last?.settings.limits?.memory?.endsWith('%')
    ? meansBySteps(steps, tracks, 'memoryTotalBytes').values.findLast((bytes) => !Number.isNaN(bytes))
    : undefined;
  const cpuLimitCores = unchangedLimit(history, cpuLimitOf);
  const memoryLimitBytes = unchangedLimit(history, (settings) => memoryLimitOf(settings, totalBytes ?? null));
  const processLimit = unchangedLimit(history, processLimitOf);
  return {
    project: ref.project,
    name: ref.name,
    ...(last && { type: last.settings.type, member: last.member }),
    ...(members.length > 1 && { members }),
    ...describeDeparture(histories, key, last, atMs),
    ...(processLimit !== null && { processLimit }),
    ...(cpuLimitCores !== null && { cpuLimitCores }),
    ...(memoryLimitBytes !== null && { memoryLimitBytes: Math.round(memoryLimitBytes) }),
    ...(isOnZfs(history, zfsPools) && { isOnZfs: true }),
    ...(hasProxy(history) && { hasProxy: true }),
  };
}

const STATISTICS_SERIES = [...SHARE_SERIES, 'processes' as const].map((name) => ({
  name,
  digits: digitsOf(name),
}));

/** The mean covers only the time in which the instance ran. */
export function computeStatistics(
  { steps }: BreakdownSources,
  { history: { tracks }, measuredMs, shares }: InstanceShares,
): InstanceStatistics['figures'] {
  const figures: InstanceStatistics['figures'] = {};
  for (const { name, digits } of STATISTICS_SERIES) {
    const peak = findPeak(tracks, name);
    if (peak === undefined) continue;
    const integral =
      name === 'processes' ? integrate(meansBySteps(steps, tracks, name), measuredMs) : shares[name];
    if (integral !== undefined)
      figures[name] = {
        mean: roundTo(integral.sum / integral.measuredMs, digits),
        peak: roundTo(peak.value, digits),
      };
  }
  return figures;
}
