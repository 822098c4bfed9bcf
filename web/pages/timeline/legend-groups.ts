/** Lists the marks that the lanes contain in a time range, grouped by the row in which they appear. */
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { ABSENT, statusShape } from '../../components/lanes/member-lanes.ts';
import { type Bounds, type ValueInterval, indexAt, within } from '../../lib/intervals.ts';
import { LEVEL_STYLES } from '../../lib/levels.ts';
import { type TimelineFilter, type TimelineKind, includesKind } from '../../url/timeline-filter.ts';
import type { HeadRow } from './geometry.ts';
import type { TimelineData } from './timeline-data.ts';
import { WARNING_SEVERITIES } from './warnings.ts';

export type LegendEntry = { label: string } & (
  | { mark: 'band' | 'probe'; shape: StatusShapeKind }
  | { mark: 'bar' | 'warning'; shape: StatusShapeKind | null }
  | { mark: 'leader' | 'tick' | 'gap' }
);
export type LegendGroup = { title: string; entries: LegendEntry[] };

const PROBE_STATES = [
  { state: 'answering', shape: 'online', label: 'Reachable' },
  { state: 'silent', shape: 'offline', label: 'Unreachable' },
  { state: 'wrong', shape: 'attention', label: 'Unexpected response' },
  { state: 'slow', shape: 'attention', label: 'Slow' },
] as const;
const OPERATION_BARS = [
  { shape: 'offline', label: 'Failed' },
  { shape: 'attention', label: 'Canceled' },
] as const;
const PROBLEM_BARS = [
  { shape: 'attention', label: 'Problem' },
  { shape: 'offline', label: 'Critical problem' },
] as const;
const ALERT_BARS = [
  { shape: 'offline', label: 'Critical' },
  { shape: 'attention', label: 'Degraded or unknown' },
] as const;
const STATUS_ORDER: readonly StatusShapeKind[] = ['online', 'evacuated', 'attention', 'offline', 'unknown'];

export function legendGroups(timeline: TimelineData, bounds: Bounds, filter: TimelineFilter): LegendGroup[] {
  const valuesOf = <T>(kind: TimelineKind, rows: readonly (readonly ValueInterval<T>[])[]): Set<T> => {
    const values = new Set<T>();
    if (!includesKind(filter, kind)) return values;
    for (const { fromMs, toMs, value } of rows.flatMap((row) => within(row, bounds))) {
      // Everything is unknown during a data gap, which has its own entry.
      const isUnknown = value === null || value === 'unknown';
      if (!isUnknown || indexAt(timeline.gaps, (fromMs + toMs) / 2) < 0) values.add(value);
    }
    return values;
  };
  const barsOf = (
    row: HeadRow,
    mark: 'bar' | 'warning',
    bars: readonly { shape: StatusShapeKind | null; label: string }[],
  ): LegendEntry[] => {
    const shapes = new Set(
      timeline
        .eventsIn(row)
        .filter(({ atMs, endMs }) => atMs <= bounds.toMs && (endMs ?? Infinity) >= bounds.fromMs)
        .map(({ shape }) => shape),
    );
    return bars.filter(({ shape }) => shapes.has(shape)).map((bar) => ({ mark, ...bar }));
  };
  const lanes = timeline.rows.map((row) => timeline.laneOf(row));
  const levels = valuesOf('verdict', [timeline.levels]);
  const statuses = valuesOf(
    'status',
    lanes.map(({ status }) => status),
  );
  const probes = valuesOf(
    'answers',
    lanes.map(({ ours }) => ours),
  );
  const leaders = valuesOf('leader', [timeline.leaders]);
  const hasTicks = lanes.some(({ name }) =>
    timeline.eventsOf(name).some(({ atMs }) => atMs >= bounds.fromMs && atMs < bounds.toMs),
  );

  const cluster = (['ok', 'degraded', 'critical', 'unknown'] as const)
    .filter((level) => levels.has(level))
    .map((level): LegendEntry => {
      const { shape, label } = LEVEL_STYLES[level];
      return { mark: 'band', shape, label };
    });
  if (within(timeline.gaps, bounds).length > 0) cluster.push({ mark: 'gap', label: 'No data' });

  const members: LegendEntry[] = [...statuses]
    .filter((status) => status !== ABSENT)
    .map((status) => ({ mark: 'band' as const, shape: statusShape(status), label: status ?? 'Unknown' }))
    .toSorted((a, b) => STATUS_ORDER.indexOf(a.shape) - STATUS_ORDER.indexOf(b.shape));
  for (const { state, shape, label } of PROBE_STATES)
    if (probes.has(state)) members.push({ mark: 'probe', shape, label });
  if (lanes.some(({ name }) => leaders.has(name))) members.push({ mark: 'leader', label: 'Leader' });
  if (hasTicks) members.push({ mark: 'tick', label: 'Event' });

  return [
    { title: 'Cluster', entries: cluster },
    { title: 'Members', entries: members },
    { title: 'Events', entries: barsOf('events', 'bar', PROBLEM_BARS) },
    { title: 'Operations', entries: barsOf('operations', 'bar', OPERATION_BARS) },
    { title: 'Warnings', entries: barsOf('warnings', 'warning', WARNING_SEVERITIES) },
    { title: 'Alerts', entries: barsOf('alerts', 'bar', ALERT_BARS) },
  ].filter(({ entries }) => entries.length > 0);
}
