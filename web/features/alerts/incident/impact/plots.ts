/** Places the samples of the lead-up on the lanes' axis. */

import { qualifiedName } from '~domain/instances/instance-name.ts';
import { subjectKey } from '~domain/summary/lead-up.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { ProblemSubject } from '~wire/incident.ts';
import type { FigureBasis, LeadUpChart, LeadUpLine } from '~wire/lead-up.ts';
import { type Bounds, type ValueInterval, toPx } from '#web/lib/time/intervals.ts';
import type { Course } from './useCourses.ts';

type Sample = ValueInterval<number>;

/** `style` is the same for a subject in all charts. `samples` are the peaks, if the line has them. */
export type PlotLine = LeadUpLine & {
  name: string;
  style: number;
  samples: Sample[];
  limitSamples: Sample[];
};

/** The y-axis extends from zero to `top`. */
export type Plot = Omit<LeadUpChart, 'lines'> & { lines: PlotLine[]; top: number };

/** The width and height of a plot's viewBox. */
export const PLOT_SIZE = 1000;

/** Keeps small variations small. */
const MIN_TOPS: Readonly<Record<LeadUpChart['unit'], number>> = {
  share: 1,
  number: 1,
  ms: 50,
  cores: 0.1,
  bytes: 2 ** 24,
  bytesPerSecond: 2 ** 20,
};

/** With fewer values on the axis, a slope between two of them would suggest a course that was not measured. */
const MIN_SMOOTH_VALUES = 30;

const isCoarse = (stepMs: number, { fromMs, toMs }: Bounds): boolean =>
  stepMs * MIN_SMOOTH_VALUES > toMs - fromMs;

/** `label` is null if a value is a single reading, or close to one. `basis` is set if it applies to every line. */
export function describeSteps(
  { metric, unit, lines }: Plot,
  bounds: Bounds,
): { label: string | null; basis?: FigureBasis } {
  const stepMs = Math.max(...lines.map((line) => line.stepMs));
  const per = `per ${formatDuration(stepMs)}`;
  // Instances are read once a minute.
  const isSummarized =
    metric.startsWith('instance-') || unit === 'bytesPerSecond' ? stepMs > MINUTE_MS : stepMs >= MINUTE_MS;
  if (!isSummarized) return { label: isCoarse(stepMs, bounds) ? `one value ${per}` : null };
  const [basis, other] = new Set(
    lines.map(({ peaks }): FigureBasis => (peaks === undefined ? 'mean' : 'peak')),
  );
  return basis === undefined || other !== undefined
    ? { label: `peak or mean ${per}` }
    : { label: `${basis} ${per}`, basis };
}

/** With more members, their instances would push the log off the screen. The report names them all. */
const MAX_NAMED_INSTANCES = 2;

/** Returns the lines that name an instance: all of them, or else the one that ended highest. */
export const linesWithInstance = (lines: readonly PlotLine[]): readonly PlotLine[] =>
  lines.length <= MAX_NAMED_INSTANCES
    ? lines
    : lines
        .filter(({ topInstance, topVolume }) => (topInstance ?? topVolume) !== undefined)
        .toSorted((a, b) => (b.before?.last ?? 0) - (a.before?.last ?? 0))
        .slice(0, 1);

export function nameOf({ kind, name, project = 'default', member }: ProblemSubject): string {
  if (name === null) return 'Overall';
  const isLocal = (kind === 'pool' || kind === 'network') && member !== null;
  return `${qualifiedName({ project, name })}${isLocal ? ` on ${member}` : ''}`;
}

/** A value that reaches into an outage says nothing about it. One that lies within it was measured then. */
function without(sample: Sample, outage: Bounds): Sample[] {
  const parts = [
    { ...sample, toMs: Math.min(sample.toMs, outage.fromMs) },
    { ...sample, fromMs: Math.max(sample.fromMs, outage.toMs) },
  ].filter(({ fromMs, toMs }) => fromMs < toMs);
  return parts.length === 0 ? [sample] : parts;
}

/** Includes those of other incidents. Adjacent states are joined, or a value's remainder would lie within the next. */
function outagesOf({ bars, states }: Course): Bounds[] {
  const parts = [
    ...bars.filter(({ state }) => state !== 'degraded'),
    ...states.filter(({ value }) => value.shape === 'offline'),
  ]
    .map(({ fromMs, toMs }) => ({ fromMs, toMs: toMs ?? Infinity }))
    .toSorted((a, b) => a.fromMs - b.fromMs);
  const outages: typeof parts = [];
  for (const part of parts) {
    const last = outages.at(-1);
    if (last === undefined || last.toMs < part.fromMs) outages.push(part);
    else last.toMs = Math.max(last.toMs, part.toMs);
  }
  return outages;
}

function samplesOf(
  { subject, fromMs, stepMs }: LeadUpLine,
  values: LeadUpLine['values'],
  lanes: readonly Course[],
  bounds: Bounds,
): Sample[] {
  // A pool that is full counts as down, and is still measured.
  const lane =
    subject.kind === 'pool'
      ? undefined
      : lanes.find((each) => subjectKey(each.subject) === subjectKey(subject));
  let samples = values.flatMap((value, index): Sample[] =>
    value === null ? [] : [{ fromMs: fromMs + index * stepMs, toMs: fromMs + (index + 1) * stepMs, value }],
  );
  for (const outage of lane ? outagesOf(lane) : [])
    samples = samples.flatMap((each) => without(each, outage));
  return samples
    .map((each) => ({
      ...each,
      fromMs: Math.max(each.fromMs, bounds.fromMs),
      toMs: Math.min(each.toMs, bounds.toMs),
    }))
    .filter((each) => each.fromMs < each.toMs);
}

const limitsOf = ({ limits = [] }: LeadUpLine, bounds: Bounds): Sample[] =>
  limits
    .map(({ fromMs, toMs, bytes }) => ({
      fromMs: Math.max(fromMs, bounds.fromMs),
      toMs: Math.min(toMs, bounds.toMs),
      value: bytes,
    }))
    .filter(({ fromMs, toMs }) => fromMs < toMs);

export function plotsOf(charts: readonly LeadUpChart[], lanes: readonly Course[], bounds: Bounds): Plot[] {
  const subjects = charts.flatMap(({ lines }) => lines.map(({ subject }) => subject));
  const styleOf = (subject: ProblemSubject): number =>
    [...new Set(subjects.filter(({ kind }) => kind === subject.kind).map(subjectKey))].indexOf(
      subjectKey(subject),
    );
  return charts.map((chart) => {
    const lines = chart.lines.map((line) => ({
      ...line,
      name: nameOf(line.subject),
      style: styleOf(line.subject),
      samples: samplesOf(line, line.peaks ?? line.values, lanes, bounds),
      // The limits of several instances could not be told apart.
      limitSamples: chart.lines.length === 1 ? limitsOf(line, bounds) : [],
    }));
    const values = lines.flatMap(({ samples, limitSamples }) =>
      [...samples, ...limitSamples].map(({ value }) => value),
    );
    return { ...chart, lines, top: Math.max(MIN_TOPS[chart.unit], ...values) };
  });
}

/** From these values, a flat line still says something. Memory counts from the same share of its limit. */
const NOTABLE: Readonly<Partial<Record<LeadUpChart['unit'], number>>> = {
  share: 0.8,
  number: 1,
  ms: 50,
  cores: 0.5,
};
const FLAT_SHARE = 0.1;

/** Whether every line stayed low and level, and names no instance. */
export const isUnremarkable = ({ lines, unit, top }: Plot): boolean =>
  lines.length > 0 &&
  lines.every(({ samples, limits = [], topInstance, topVolume }) => {
    const values = samples.map(({ value }) => value);
    const [low, high] = [Math.min(...values), Math.max(...values)];
    const notable = NOTABLE[unit] ?? 0.8 * (limits[0]?.bytes ?? Infinity);
    const isNamed = (topInstance ?? topVolume) !== undefined;
    return (
      values.length > 1 && !isNamed && limits.length <= 1 && high < notable && high - low <= FLAT_SHARE * top
    );
  });

/** Returns SVG paths that break at every gap. A coarse value is level across its whole interval. */
export function pathsOf(
  { samples, stepMs }: Pick<PlotLine, 'samples' | 'stepMs'>,
  top: number,
  bounds: Bounds,
): { line: string; area: string } {
  const x = (atMs: number): number => Math.round(toPx(atMs, bounds, PLOT_SIZE) * 10) / 10;
  const paths = { line: '', area: '' };
  for (const [index, { fromMs, toMs, value }] of samples.entries()) {
    const y = Math.round(PLOT_SIZE * (1 - value / top));
    const [isFirst, isLast] = [samples[index - 1]?.toMs !== fromMs, samples[index + 1]?.fromMs !== toMs];
    const timesMs = isCoarse(stepMs, bounds)
      ? [fromMs, toMs]
      : [...(isFirst ? [fromMs] : []), (fromMs + toMs) / 2, ...(isLast ? [toMs] : [])];
    const points = timesMs.map((atMs) => `${x(atMs)} ${y}`).join('L');
    paths.line += `${isFirst ? 'M' : 'L'}${points}`;
    paths.area += `${isFirst ? `M${x(fromMs)} ${PLOT_SIZE}` : ''}L${points}${isLast ? `V${PLOT_SIZE}z` : ''}`;
  }
  return paths;
}
