/** Adds up the stored readings of one instance in the steps of a summary. */

import {
  LIMITED_FIGURES,
  type LimitedAmounts,
  type LimitedFigure,
  limitedAmountsOf,
  timeAtLimitMs,
} from '#core/domain/resources/at-limit.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import {
  MISSING,
  type SummaryTrack,
  type TimeAtLimit,
  type UsageSummary,
  addTimes,
  isAboutSize,
  isRunning,
  unitOfSeries,
} from '#core/history/usage-summary.ts';
import { STORED_SERIES, type StoredSeriesName } from '#core/wire/usage-series.ts';
import { MINUTES_COLUMN, PEAK, PEAK_COLUMNS } from '../samples/usage-format.ts';
import { createColumn } from '../samples/usage-scan.ts';
import type { RecordedInstance } from './instance-records.ts';

const PEAK_NAMES: Partial<Record<StoredSeriesName, string>> = { ...PEAK_COLUMNS, memoryBytes: PEAK };
const TIMED_PEAKS: readonly StoredSeriesName[] = ['cpuCores', 'memoryBytes'];

/** One series of the track that the scanner has just read. Both methods return NaN for a step without a reading. */
class SeriesColumn {
  readonly name: StoredSeriesName;
  readonly isAboutSize: boolean;
  readonly means = createColumn();
  readonly peaks = createColumn();
  readonly #resolution: number;

  constructor(name: StoredSeriesName) {
    this.name = name;
    this.isAboutSize = isAboutSize(name);
    this.#resolution = STORED_SERIES[name].stored.resolution;
  }

  meanAt(step: number): number {
    return (this.means[step] ?? Number.NaN) * this.#resolution;
  }

  /** The peak of memory is stored as its excess over the mean. */
  peakAt(step: number): number {
    const [mean, peak] = [this.meanAt(step), (this.peaks[step] || 0) * this.#resolution];
    return this.name === 'memoryBytes' ? mean + peak : Math.max(mean, peak);
  }
}

/** The buffers that the scanner fills for each track of a row. */
export class UsageColumns {
  readonly series: readonly SeriesColumn[];
  readonly minutes = createColumn();
  readonly byStoredName = new Map([[MINUTES_COLUMN, this.minutes]]);
  readonly limited: Record<LimitedFigure | 'memoryTotal', SeriesColumn | undefined>;

  constructor(names: readonly StoredSeriesName[]) {
    this.series = names.map((name) => new SeriesColumn(name));
    for (const { name, means, peaks } of this.series) {
      this.byStoredName.set(STORED_SERIES[name].stored.name, means);
      if (PEAK_NAMES[name] !== undefined) this.byStoredName.set(PEAK_NAMES[name], peaks);
    }
    const find = (name: StoredSeriesName) => this.series.find((each) => each.name === name);
    this.limited = {
      cpu: find('cpuCores'),
      memory: find('memoryBytes'),
      processes: find('processes'),
      memoryTotal: find('memoryTotalBytes'),
    };
  }

  hasReading(step: number): boolean {
    for (const { means } of this.series) if (!Number.isNaN(means[step])) return true;
    return false;
  }
}

/** `sums` and `weights` have a value for each step of the track, from its first one. */
type SeriesTotals = { sums: number[]; weights: number[]; peak: number; peakAtMs: number };

/** The limits of one record. That of memory also depends on the reading. */
type Limits = { memoryTotalBytes: number | null; hasProcesses: boolean; amounts: LimitedAmounts };

export class TrackTotals {
  readonly #summary: UsageSummary;
  readonly #track: SummaryTrack;
  readonly #minutes: number[] = [];
  /** In the order of `UsageColumns.series`. */
  readonly #series: SeriesTotals[] = [];
  /** By the index of the settings. Deriving limits costs far more than the rest of a reading. */
  readonly #limits = new Map<number, Limits>();

  constructor(summary: UsageSummary, { identity, member, records }: RecordedInstance) {
    this.#summary = summary;
    this.#track = { ...identity, member, records, firstStep: 0, length: 0, offset: 0 };
  }

  hasLeftBy(atMs: number): boolean {
    return (this.#track.records.at(-1)?.[1] ?? Infinity) <= atMs;
  }

  /** Adds the stored step with this index in `columns`, which lasts `lengthMs` from `atMs`. */
  add(columns: UsageColumns, step: number, atMs: number, lengthMs: number): void {
    const at = this.#positionOf(atMs);
    const ranMs = (columns.minutes[step] ?? 0) * MINUTE_MS || lengthMs;
    let [hasRun, index] = [false, 0];
    for (const column of columns.series) {
      const totals = (this.#series[index] ??= { sums: [], weights: [], peak: MISSING, peakAtMs: atMs });
      index += 1;
      if (totals.sums.length === at) [totals.sums[at], totals.weights[at]] = [0, 0];
      const mean = column.meanAt(step);
      if (Number.isNaN(mean)) continue;
      const weight = column.isAboutSize ? lengthMs : ranMs;
      totals.sums[at] = (totals.sums[at] ?? 0) + mean * weight;
      totals.weights[at] = (totals.weights[at] ?? 0) + weight;
      const peak = column.peakAt(step);
      if (peak > totals.peak) [totals.peak, totals.peakAtMs] = [peak, atMs];
      hasRun ||= !column.isAboutSize;
      if (column.name !== 'sizeBytes') continue;
      this.#track.firstSizeBytes ??= mean;
      this.#track.lastSizeBytes = mean;
    }
    this.#minutes[at] = (this.#minutes[at] ?? 0) + (hasRun ? ranMs / MINUTE_MS : 0);
    if (hasRun) this.#addTimeAtLimits(columns, step, { fromMs: atMs, toMs: atMs + lengthMs, ranMs });
  }

  /** Returns the index of the step among those of this track, which begin with its first reading. */
  #positionOf(atMs: number): number {
    const [{ fromMs, stepMs }, track] = [this.#summary, this.#track];
    const step = Math.max(0, Math.floor(atMs / stepMs) - Math.floor(fromMs / stepMs));
    if (this.#minutes.length === 0) track.firstStep = step;
    // A late reading can be in a row that is read after a longer one with later readings.
    for (; track.firstStep > step; track.firstStep -= 1)
      for (const column of [this.#minutes, ...this.#series.flatMap(({ sums, weights }) => [sums, weights])])
        column.unshift(0);
    return step - track.firstStep;
  }

  /** Compares a reading with the limits of its own time, because the usual repair is a higher limit. */
  #addTimeAtLimits(
    { limited }: UsageColumns,
    step: number,
    { fromMs, toMs, ranMs }: { fromMs: number; toMs: number; ranMs: number },
  ): void {
    for (const figure of LIMITED_FIGURES) {
      const column = limited[figure];
      if (column === undefined) continue;
      let found: { ms: number; limit: number; settings: number } | undefined;
      for (const [recordFromMs, recordToMs, settings] of this.#track.records) {
        if (recordFromMs >= toMs || recordToMs <= fromMs) continue;
        const limit = this.#limitsOf(settings, limited, step)?.[figure].limit;
        if (limit === undefined) continue;
        const reading = { mean: column.meanAt(step), peak: column.peakAt(step), ranMs };
        // A step in which the limit changed counts only as far as both limits agree.
        const ms = Math.min(
          found?.ms ?? Infinity,
          limit === null ? 0 : timeAtLimitMs(figure, reading, limit),
        );
        found = { ms, limit: limit ?? 0, settings };
      }
      if (found === undefined || found.ms === 0) continue;
      this.#addTime({ ...found, figure, isLowerBound: found.ms < ranMs, lastAtMs: fromMs });
    }
  }

  #addTime(time: TimeAtLimit): void {
    const times = (this.#track.atLimit ??= []);
    const index = times.findIndex(
      ({ figure, settings }) => figure === time.figure && settings === time.settings,
    );
    times[index === -1 ? times.length : index] = addTimes(times[index], time);
  }

  /** Returns undefined for the settings of a stopped instance. */
  #limitsOf(index: number, limited: UsageColumns['limited'], step: number): LimitedAmounts | undefined {
    const memoryTotalBytes = limited.memoryTotal?.meanAt(step) || null;
    const hasProcesses = (limited.processes?.meanAt(step) ?? MISSING) >= 0;
    const known = this.#limits.get(index);
    if (known?.memoryTotalBytes === memoryTotalBytes && known.hasProcesses === hasProcesses)
      return known.amounts;
    const settings = this.#summary.settings[index];
    if (settings === undefined || !isRunning({ settings })) return undefined;
    const reading = { cpuCores: null, memoryBytes: null, memoryTotalBytes };
    const amounts = limitedAmountsOf(settings, hasProcesses ? { ...reading, processes: 0 } : reading);
    this.#limits.set(index, { memoryTotalBytes, hasProcesses, amounts });
    return amounts;
  }

  /** `series` are those of the columns that were added. */
  appendToSummary(series: readonly StoredSeriesName[]): void {
    const { tracks, minutes, sizeMinutes, means, peaks, peakMinutes, fromMs } = this.#summary;
    const { length } = this.#minutes;
    tracks.push(Object.assign(this.#track, { length, offset: minutes.length }));
    for (let at = 0; at < length; at += 1) minutes.push(this.#minutes[at] ?? 0);
    for (const [index, name] of series.entries()) {
      const { sums = [], weights = [], peak = MISSING, peakAtMs = fromMs } = this.#series[index] ?? {};
      const [column, unit] = [(means[name] ??= []), unitOfSeries(name)];
      for (let at = 0; at < length; at += 1) {
        const weight = weights[at] ?? 0;
        column.push(weight === 0 ? MISSING : Math.round((sums[at] ?? 0) / weight / unit));
        if (name === 'sizeBytes') sizeMinutes.push(weight / MINUTE_MS);
      }
      (peaks[name] ??= []).push(peak === MISSING ? MISSING : Math.round(peak / unit));
      if (TIMED_PEAKS.includes(name)) (peakMinutes[name] ??= []).push((peakAtMs - fromMs) / MINUTE_MS);
    }
  }
}
