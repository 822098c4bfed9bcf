/** Turns a member's usage into the rows that its charts stack and its table lists. */

import { qualifiedName } from '~domain/instances/instance-name.ts';
import { nameList } from '~domain/problems/phrases.ts';
import { MAX_NAMED, type RangeMeans, type UsageBreakdown, type UsageShare } from '~wire/breakdown.ts';
import {
  BREAKDOWN_CHARTS,
  type BreakdownChart,
  type SeriesName,
  USAGE_SERIES,
  seriesOfChart,
} from '~wire/usage-series.ts';
import { OTHERS_COLOR, REST_COLOR, instanceColor } from '#web/core/components/charts/Swatch.tsx';
import { axisOf } from '#web/core/components/charts/usage-axis.ts';
import { sumColumns } from '#web/lib/stack.ts';
import { formatCount } from '#web/lib/text/units.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import type { ChartArea } from '#web/ui/Chart.tsx';

export type ShareSeries = keyof UsageShare;
export type NamedUsage = UsageBreakdown['instances'][number];

export type UsageRow = { key: string; label: string; color: string; usage: UsageShare; means: RangeMeans } & (
  | { kind: 'instance'; instance: NamedUsage; storedPeaks: Partial<Record<ShareSeries, Peak>> }
  | { kind: 'others' | 'rest' }
);

/** The columns of the rows have one value for each of `timesMs`, which is null unless it is `recorded`. */
export type UsageRows = { timesMs: number[]; stepMs: number; recorded: boolean[]; rows: UsageRow[] };

/** `atMs` is set if the time is known more exactly than by its step. */
export type Peak = { value: number; at: number; atMs?: number };

/** A burst is at least this many times the instance's mean. A daily cycle doubles a rate, but memory is steadier. */
const BURST_FACTOR = { rate: 2.5, gauge: 1.5 };
/** Smaller bursts are hardly visible beside the highest value of the column. */
const MIN_BURST_SHARE = 0.25;

export const SERIES = BREAKDOWN_CHARTS.flatMap(seriesOfChart);

/** A deleted instance can have the name of its successor. */
export const instanceKeys = ({ instances }: Pick<UsageBreakdown, 'instances'>): string[] =>
  instances
    .map(({ project, name }) => `${project}/${name}`)
    .map((id, index, ids) => (ids.indexOf(id) === index ? id : `${id}/${index}`));

/** Gives each key a slot, whose index is its color. A key keeps its slot when the ranking changes. */
export function assignSlots(keys: readonly string[], before: readonly (string | null)[]): (string | null)[] {
  const added = keys.filter((key) => !before.includes(key));
  return Array.from(
    { length: MAX_NAMED },
    (_, slot) => keys.find((key) => key === before[slot]) ?? added.shift() ?? null,
  );
}

/** The axis starts at the first step with data, so that a short history fills it. */
export function usageRows(breakdown: UsageBreakdown, slots: readonly (string | null)[]): UsageRows {
  const { fromMs, stepMs, instances, others, unaccountedMemoryBytes } = breakdown;
  const first = Math.max(0, Math.min(breakdown.recorded.indexOf(true), breakdown.recorded.length - 2));
  const recorded = breakdown.recorded.slice(first);
  const onAxis = (usage: UsageShare): UsageShare => {
    const trimmed: UsageShare = {};
    for (const name of SERIES) {
      const values = recorded.map((isRecorded, at) =>
        isRecorded ? (usage[name]?.[first + at] ?? null) : null,
      );
      if (values.some((value) => value !== null)) trimmed[name] = values;
    }
    return trimmed;
  };
  const peakOnAxis = ({ value, step, atMs }: NonNullable<NamedUsage['memoryPeak']>): Peak => ({
    value,
    at: step - first,
    atMs,
  });
  const keys = instanceKeys(breakdown);
  const rows = instances.map((instance, index): UsageRow => {
    const key = keys[index] ?? '';
    const color = instanceColor(slots.indexOf(key));
    return {
      kind: 'instance',
      key,
      label: qualifiedName(instance) + (instance.gone === 'deleted' ? ' (deleted)' : ''),
      color,
      usage: onAxis(instance.usage),
      means: instance.means,
      instance,
      storedPeaks: {
        ...(instance.cpuPeak && { cpuCores: peakOnAxis(instance.cpuPeak) }),
        ...(instance.memoryPeak && { memoryBytes: peakOnAxis(instance.memoryPeak) }),
      },
    };
  });
  if (others.count > 0) {
    const label = `${formatCount(others.count)} other ${others.count === 1 ? 'instance' : 'instances'}`;
    const [usage, means] = [onAxis(others.usage), others.means];
    rows.push({ kind: 'others', key: 'others', label, color: OTHERS_COLOR, usage, means });
  }
  const rest = onAxis({ memoryBytes: unaccountedMemoryBytes });
  const timesMs = recorded.map((_, at) => fromMs + (first + at) * stepMs);
  // A step that lacks a member would count the memory of its host as zero.
  const lacksMember = (atMs = 0): boolean =>
    breakdown.unread.some((each) => each.members.length > 0 && each.fromMs <= atMs && atMs < each.toMs);
  if (rest.memoryBytes !== undefined) {
    const known = rest.memoryBytes.flatMap((bytes, at) =>
      bytes === null || lacksMember(timesMs[at]) ? [] : bytes,
    );
    const means =
      known.length === 0 ? {} : { memoryBytes: known.reduce((sum, bytes) => sum + bytes) / known.length };
    rows.push({ kind: 'rest', key: 'rest', label: 'Host and other', color: REST_COLOR, usage: rest, means });
  }
  return { timesMs, stepMs, recorded, rows };
}

export const areasOf = (rows: readonly UsageRow[], chart: BreakdownChart): ChartArea[] =>
  rows.flatMap(({ key, color, usage }) => {
    const columns = seriesOfChart(chart)
      .map((name) => usage[name])
      .filter((column) => column !== undefined);
    return columns.length === 0 ? [] : { key, color, values: sumColumns(columns) };
  });

/** A restart costs one reading, or two of a rate. */
const MAX_HOLE_STEPS = 2;
/** The lack of a smaller part does not show in the stack. */
const MIN_HOLE_SHARE = 0.05;

/** Leaves a gap where a visible area briefly has no reading, which would otherwise look like a dip in the usage. */
export function withGaps(areas: readonly ChartArea[]): ChartArea[] {
  const totals = sumColumns(areas.map(({ values }) => values));
  const gaps = new Set<number>();
  for (const { values } of areas) {
    let last = -1;
    for (const [at, value] of values.entries()) {
      if (value === null) continue;
      const isVisible = (values[last] ?? 0) > MIN_HOLE_SHARE * (totals[last] ?? 0);
      if (isVisible && at - last - 1 <= MAX_HOLE_STEPS)
        for (let step = last + 1; step < at; step += 1) gaps.add(step);
      last = at;
    }
  }
  return areas.map((area) => ({
    ...area,
    values: area.values.map((value, at) => (gaps.has(at) ? null : value)),
  }));
}

export function peakOf(values: readonly (number | null)[]): Peak {
  const value = Math.max(0, ...values.map((each) => each ?? 0));
  return { value, at: values.indexOf(value) };
}

const storedPeakOf = (row: UsageRow, name: ShareSeries | undefined): Peak | undefined =>
  row.kind === 'instance' && name !== undefined ? row.storedPeaks[name] : undefined;

export function limitOf(instance: Omit<NamedUsage, 'usage' | 'means'>, name: SeriesName): number | undefined {
  if (name === 'processes') return instance.processLimit;
  if (name === 'cpuCores') return instance.cpuLimitCores;
  return name === 'memoryBytes' ? instance.memoryLimitBytes : undefined;
}

/** Returns the instance with the highest value of a chart, at one step or in the whole range. */
export function largestIn(
  rows: readonly UsageRow[],
  chart: BreakdownChart,
  at: number | null,
): (Peak & { row: UsageRow }) | undefined {
  const peaks = rows
    .filter(({ kind }) => kind === 'instance')
    .flatMap((row) =>
      areasOf([row], chart).map(({ values }) => ({
        row,
        ...(at === null
          ? (storedPeakOf(row, seriesOfChart(chart)[0]) ?? peakOf(values))
          : { at, value: values[at] ?? 0 }),
      })),
    );
  return peaks.filter(({ value }) => value > 0).toSorted((a, b) => b.value - a.value)[0];
}

/** Returns, by row key, the large peaks that the mean of the range hides. */
export function burstsOf({ rows }: UsageRows, name: ShareSeries): Map<string, Peak> {
  const peaks = rows
    .filter(({ kind }) => kind !== 'rest')
    .map((row) => ({
      row,
      peak: storedPeakOf(row, name) ?? peakOf(row.usage[name] ?? []),
    }));
  const highest = Math.max(...peaks.map(({ peak }) => peak.value));
  const floor = Math.max(highest * MIN_BURST_SHARE, axisOf(USAGE_SERIES[name].unit).atLeast);
  const bursts = peaks.filter(
    ({ row, peak }) =>
      peak.value >= Math.max(floor, BURST_FACTOR[USAGE_SERIES[name].kind] * (row.means[name] ?? 0)),
  );
  return new Map(bursts.map(({ row, peak }) => [row.key, peak]));
}

/** Returns the step that a row links to, or null for the viewed time. A deleted instance is opened when it existed. */
export function linkStepOf(row: UsageRow, selected: number | null): number | null {
  if (row.kind !== 'instance' || row.instance.gone !== 'deleted') return null;
  const ran = sumColumns(Object.values(row.usage)).map((value) => value !== null);
  const step = selected !== null && ran[selected] ? selected : ran.lastIndexOf(true);
  if (step === -1) return null;
  // It may have been created during the first step of a run.
  return ran[step - 1] === false && ran[step + 1] ? step + 1 : step;
}

/** Returns the time that a step covers, or the instant of a peak that has one. */
export function periodOfStep({ timesMs, stepMs }: UsageRows, { at, atMs }: Omit<Peak, 'value'>): Bounds {
  const fromMs = atMs ?? timesMs[at] ?? 0;
  return { fromMs, toMs: fromMs + (atMs === undefined ? stepMs : 1) };
}

const MAX_MEMBERS_IN_ORDER = 3;

/** Names the members that an instance was on during a period, or else the whole range, such as `node-1, then node-2`. */
export function describeMembers(
  { member, members }: Pick<NamedUsage, 'member' | 'members'>,
  { fromMs, toMs }: Bounds = { fromMs: -Infinity, toMs: Infinity },
): string | null {
  if (members === undefined) return member ?? null;
  const names = members
    .filter(
      (each, index) =>
        (index === 0 || each.fromMs < toMs) && fromMs < (members[index + 1]?.fromMs ?? Infinity),
    )
    .map(({ name }) => name);
  return names.length <= MAX_MEMBERS_IN_ORDER
    ? names.join(', then ')
    : `${nameList([...new Set(names)], { max: MAX_MEMBERS_IN_ORDER })} (${names.length - 1} moves)`;
}
