/** Finds the instances that stand out on a member or in a pool before an incident. That shows no cause. */

import { instanceId } from '#core/domain/instances/instance.ts';
import { volumeOf } from '#core/domain/resources/sizes.ts';
import { type Rise, type Use, highest, topHolder, topUsers } from '#core/domain/resources/top-user.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { instanceName } from '#core/history/facts.ts';
import {
  type InstanceHistories,
  type Placement,
  wasAbsent,
} from '#core/history/read/breakdown/instance-histories.ts';
import { peakOf } from '#core/history/read/past-usage.ts';
import type { UsagePoint } from '#core/history/store.ts';
import { isRunning } from '#core/history/usage-summary.ts';
import type { Range } from '#core/http/request/range.ts';
import type { Problem } from '#core/wire/incident.ts';
import type { FigureBasis, LeadUpLine, TopInstance } from '#core/wire/lead-up.ts';
import { lastsThrough } from './figures.ts';

/** A member's own figures can show a rise a minute before those of its instances, which are stored a minute later. */
export const READING_LAG_MS = 2 * MINUTE_MS;
/** An instance that ended longer than this before the member's last reading no longer counts. */
const RECENT_MS = 5 * MINUTE_MS;
/** Less is displayed as zero. */
const MIN_CORES = 0.005;

/** `lead` ends at the onset, and `problems` are those of the subject. `whole` is the usage that an instance is named beside. */
export type HostedUsage = {
  points: readonly UsagePoint[];
  lead: Range;
  problems: readonly Problem[];
  whole?: Use | undefined;
  /** Whether the instance was there from the beginning, even if its first figure is later. */
  existed?: (point: UsagePoint) => boolean;
  /** Whether there is an instance without any figure. */
  hasUnmeasured?: boolean;
};

export type TopOfLine = Pick<LeadUpLine, 'topInstance' | 'topVolume'>;

type Figure = { point: UsagePoint; value: number };

const endOf = ({ atMs, stepMs }: UsagePoint): number => atMs + stepMs;
const isOutage = ({ cause }: Problem): boolean => cause === 'member-down' || cause === 'rebooted';

/** Returns the points of the lead-up, oldest first. The last whole step counts even if it ended before the range. */
function pointsOf({ points, lead, problems }: HostedUsage): UsagePoint[] {
  const untilMs = lead.toMs + (problems.some(isOutage) ? 0 : READING_LAG_MS);
  return points
    .filter(
      (point) => endOf(point) > Math.min(lead.fromMs, lead.toMs - point.stepMs) && point.atMs <= untilMs,
    )
    .toSorted((a, b) => a.atMs - b.atMs);
}

/** Whether the point can include readings from after the member's return, when its instances were starting. */
function reachesPastOutage(point: UsagePoint, { lead, problems }: HostedUsage): boolean {
  if (point.stepMs === MINUTE_MS || endOf(point) <= lead.toMs) return false;
  const rest = { fromMs: lead.toMs, toMs: endOf(point) };
  const outages = problems.filter(isOutage);
  return (
    outages.length > 0 && !outages.some((each) => each.cause === 'member-down' && lastsThrough(each, rest))
  );
}

type Course = Use & { first: Figure; last: Figure; isNew: boolean };

/** Returns the first and the last figure of each instance that was still running. */
function coursesOf(
  figures: readonly Figure[],
  onsetMs: number,
  existed?: (point: UsagePoint) => boolean,
): Course[] {
  const [startMs, endMs] = [figures[0]?.point.atMs ?? 0, figures.at(-1)?.point.atMs ?? 0];
  return [...Map.groupBy(figures, ({ point }) => instanceId(point)).values()].flatMap((own) => {
    const [first, latest] = [own[0], own.at(-1)];
    if (first === undefined || latest === undefined || endOf(latest.point) <= endMs - RECENT_MS) return [];
    // After the onset, somebody may have freed the memory already.
    const atOnset = Math.max(
      0,
      own.findLastIndex(({ point }) => point.atMs <= onsetMs),
    );
    const last = highest(own.slice(atOnset), ({ value }) => value) ?? latest;
    const isNew = first.point.atMs > startMs && existed?.(first.point) !== true;
    // An instance that has appeared has added all that it uses.
    return { first, last, isNew, amount: last.value, growth: last.value - (isNew ? 0 : first.value) };
  });
}

function describe(
  rank: TopInstance['rank'],
  { last, first }: { last: Figure; first?: Figure },
  basis: FigureBasis,
  onsetMs: number,
): TopInstance {
  const { project, name } = last.point;
  const isSummarized = [first, last].some(
    (figure) => figure !== undefined && figure.point.stepMs > MINUTE_MS,
  );
  return {
    project,
    name,
    rank,
    ...(first && { first: first.value }),
    last: last.value,
    ...(isSummarized && { basis }),
    atMs: Math.min(endOf(last.point), Math.floor(onsetMs)) - 1,
  };
}

const isSameInstance = (one: Figure, other: Figure | undefined): boolean =>
  other !== undefined && instanceId(one.point) === instanceId(other.point);

/** Returns the instance whose memory grew most, or the largest if none grew. */
export function topByMemory(usage: HostedUsage): TopInstance | undefined {
  const onsetMs = usage.lead.toMs;
  const points = pointsOf(usage).filter(({ memoryBytes }) => memoryBytes !== null);
  const basis: FigureBasis = points.every((point) => peakOf(point) !== null) ? 'peak' : 'mean';
  // A mean of the time before and after an outage could name the wrong instance.
  if (basis === 'mean' && points.some((point) => reachesPastOutage(point, usage))) return undefined;
  const all = points.map((point): Figure => {
    const peak = basis === 'peak' && point.stepMs > MINUTE_MS ? peakOf(point) : null;
    return { point, value: peak?.bytes ?? point.memoryBytes ?? 0 };
  });
  const known = all.filter(
    ({ point }) => !reachesPastOutage(point, usage) || (peakOf(point)?.atMs ?? onsetMs) <= onsetMs,
  );
  // Without the whole, an instance without a figure could be of any size.
  if (usage.whole === undefined && usage.hasUnmeasured) return undefined;
  // A peak after the outage hides what the instance used just before it, which can have been as much.
  const [{ grown, largest }, atMost] = [
    topUsers(coursesOf(known, onsetMs, usage.existed), usage.whole),
    topUsers(coursesOf(all, onsetMs, usage.existed), usage.whole),
  ];
  if (grown !== undefined && isSameInstance(grown.last, atMost.grown?.last))
    return describe('grew-most', grown.isNew ? { last: grown.last } : grown, basis, onsetMs);
  if (largest !== undefined && isSameInstance(largest.last, atMost.largest?.last))
    return describe('largest', { last: largest.last }, basis, onsetMs);
  return undefined;
}

/** Returns what stands out in a pool. Somebody may have freed space since the onset, so `whole` is the least rise. */
export function topInPool(
  rises: readonly Rise[],
  reporter: string,
  { lead, whole }: Omit<HostedUsage, 'points'>,
): TopOfLine {
  const top = topHolder(rises.map((rise) => ({ ...rise, last: Math.max(rise.last, whole?.amount ?? 0) })));
  if (top === undefined) return {};
  const { member, first, last, growth } = top;
  const volume = volumeOf(top);
  const named: TopInstance = {
    ...(volume ?? { project: top.project, name: top.name }),
    rank: growth === undefined ? 'largest' : 'grew-most',
    ...(growth !== undefined && first?.amount && { first: first.amount }),
    last: last.amount,
    atMs: Math.floor(lead.toMs) - 1,
    member: member || reporter,
  };
  return volume ? { topVolume: named } : { topInstance: named };
}

/** Gives the points the last names of their instances, and drops those of a deleted namesake. */
export function followInstances(
  points: readonly UsagePoint[],
  histories: InstanceHistories,
  { fromMs, toMs }: Range,
): Required<Pick<HostedUsage, 'points' | 'existed' | 'hasUnmeasured'>> {
  const own = points.flatMap((point) => {
    const { key, ref } = histories.identify(point, point.atMs);
    return key === instanceName(ref) ? { ...point, ...ref } : [];
  });
  const startMs = own.reduce((min, point) => Math.min(min, Math.max(fromMs, endOf(point))), toMs);
  const measured = new Set(own.map(instanceName));
  const runsOf = (key: string): Placement[] => histories.byKey.get(key)?.placements.filter(isRunning) ?? [];
  return {
    points: own,
    existed(point) {
      const key = instanceName(point);
      return histories.byKey.has(key) && !wasAbsent(histories, key, runsOf(key), startMs);
    },
    hasUnmeasured: [...histories.byKey.keys()].some(
      (key) => !measured.has(key) && runsOf(key).some((each) => each.toMs > toMs),
    ),
  };
}

/** Returns the instance that used most of the CPU at the onset. */
export function topByCpu(usage: HostedUsage): TopInstance | undefined {
  const onsetMs = usage.lead.toMs;
  const all = pointsOf(usage).flatMap((point) =>
    point.cpuCores === null ? [] : { point, value: point.cpuCores },
  );
  const busiestOf = (figures: readonly Figure[]): Figure | undefined =>
    topUsers(
      coursesOf(figures, onsetMs).map(({ amount, last }) => ({ amount, last })),
      usage.whole,
    ).largest?.last;
  const last = busiestOf(all.filter(({ point }) => !reachesPastOutage(point, usage)));
  if (last === undefined || last.value < MIN_CORES) return undefined;
  // If another instance leads in the step of the outage, that may have been before or after it.
  return isSameInstance(last, busiestOf(all)) ? describe('busiest', { last }, 'mean', onsetMs) : undefined;
}
