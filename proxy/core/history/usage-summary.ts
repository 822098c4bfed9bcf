/**
 * A usage summary has everything that charts by instance need to know about one period of a cluster: where each instance
 * was, and its usage in the steps of a chart. It is derived from the instance records and the stored usage. A release
 * that changes these types must empty the table `summaries` in its migration.
 */

import * as z from 'zod/mini';
import type { LimitedFigure } from '../domain/resources/at-limit.ts';
import { STORED_SERIES, STORED_SERIES_NAMES, type StoredSeriesName } from '../wire/usage-series.ts';
import type { Steps } from './store.ts';
import { InstanceFact } from './stored/instance.ts';
import type { UnreadableRow } from './stored/read.ts';

/** The fields that many instances share. A custom volume counts as a stopped instance of the type `VOLUME`. */
export const InstanceSettings = z.pick(InstanceFact, {
  type: true,
  status: true,
  limits: true,
  cpuAllowance: true,
  hasAllLimits: true,
  volumes: true,
  hasProxy: true,
  ephemeral: true,
  ignore: true,
});
export type InstanceSettings = z.infer<typeof InstanceSettings> & { rootPool?: string };

export const VOLUME = 'custom';

export const isRunning = ({ settings }: { settings: InstanceSettings }): boolean =>
  settings.status !== 'Stopped';

/** The fields that tell an instance from another one with the same name. */
export const InstanceIdentity = z.pick(InstanceFact, {
  project: true,
  name: true,
  createdAtMs: true,
  lastUsedAtMs: true,
  formerly: true,
  uuid: true,
});
export type InstanceIdentity = z.infer<typeof InstanceIdentity>;

/** A move can change the time of creation, but keeps the UUID. */
export const isSameInstance = (a: InstanceIdentity, b: InstanceIdentity): boolean =>
  a.createdAtMs === b.createdAtMs || (a.uuid !== undefined && a.uuid === b.uuid);

/** `settings` is an index into those of the summary. `fromMs` can precede the summary's period. */
export type SummaryRecord = [fromMs: number, toMs: number, settings: number];

/** For how long an instance is known to have been at a limit of the `settings` with this index. */
export type TimeAtLimit = {
  figure: LimitedFigure;
  settings: number;
  limit: number;
  ms: number;
  /** Set if it can have been longer, because only the peak of a step shows the limit. */
  isLowerBound: boolean;
  lastAtMs: number;
};

/** Both are about the same limit. */
export const addTimes = <T extends Pick<TimeAtLimit, 'ms' | 'isLowerBound'>>(
  earlier: T | undefined,
  later: T,
): T => ({
  ...later,
  ms: later.ms + (earlier?.ms ?? 0),
  isLowerBound: later.isLowerBound || earlier?.isLowerBound === true,
});

/** One instance under one name on one member. Without `records`, only its usage is known. */
export type SummaryTrack = InstanceIdentity & {
  member: string;
  records: SummaryRecord[];
  /** Its `length` steps from `firstStep` on have their values in the summary's columns, from `offset` on. */
  firstStep: number;
  length: number;
  offset: number;
  firstSizeBytes?: number;
  lastSizeBytes?: number;
  atLimit?: TimeAtLimit[];
};

/** No chart by instance shows swap. */
export const SUMMARY_SERIES = STORED_SERIES_NAMES.filter((name) => name !== 'swapBytes');

type BySeries = Partial<Record<StoredSeriesName, number[]>>;

export const isAboutSize = (name: StoredSeriesName): boolean =>
  name === 'sizeBytes' || name === 'sizeMeasure';

/** A column's value for a step without a reading. */
export const MISSING = -1;

/** Columns count in these units. A mean of two measures must equal neither, so that one has fractions. */
export const unitOfSeries = (name: StoredSeriesName): number =>
  name === 'sizeMeasure' ? 0.001 : STORED_SERIES[name].stored.resolution;

/** Steps are aligned to the Unix epoch, and step 0 contains `fromMs`. */
export type UsageSummary = {
  fromMs: number;
  toMs: number;
  stepMs: number;
  /** The longest step of the stored usage. A chart cannot have shorter ones. */
  storedStepMs: number;
  settings: InstanceSettings[];
  tracks: SummaryTrack[];
  /** For how many minutes of each step the instance had a reading, other than of its size. */
  minutes: number[];
  /** The same for its size, which is also known while it is stopped. */
  sizeMinutes: number[];
  /** The means over the time in which each series was measured. */
  means: BySeries;
  /** The highest stored value of each track, by its index. */
  peaks: BySeries;
  /** When the stored step with that value began, in minutes from `fromMs`. */
  peakMinutes: BySeries;
  unreadable: UnreadableRow[];
};

export const emptySummary = ({ fromMs, toMs, stepMs }: Steps): UsageSummary => ({
  fromMs,
  toMs,
  stepMs,
  storedStepMs: 0,
  settings: [],
  tracks: [],
  minutes: [],
  sizeMinutes: [],
  means: {},
  peaks: {},
  peakMinutes: {},
  unreadable: [],
});

/** Neighboring values are similar, so their differences compress better and parse faster. */
export function stringifySummary(summary: UsageSummary): string {
  const means = Object.entries(summary.means).map(([name, column]) => [
    name,
    column.map((value, index) => value - (index === 0 ? 0 : (column[index - 1] ?? 0))),
  ]);
  return JSON.stringify({ ...summary, means: Object.fromEntries(means) });
}

/** The text needs no validation, because the store wrote it and has verified its checksum. */
export function parseSummary(text: string): UsageSummary {
  const summary: UsageSummary = JSON.parse(text);
  for (const column of Object.values(summary.means))
    for (let index = 1, value = column[0] ?? 0; index < column.length; index += 1)
      column[index] = value += column[index] ?? 0;
  return summary;
}
