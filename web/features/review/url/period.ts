/** URL state of the timeline: time range, selection and view. */

import { formatRfc3339, parseRfc3339 } from '~domain/text/rfc3339.ts';
import { AT, type At } from '../../../core/url/at.tsx';
import { type Param, enumParam, useParam } from '../../../core/url/param.ts';
import { TIMELINE_FILTER, type TimelineFilter } from './timeline-filter.ts';

/** Relative ranges that end at the current time. */
export const RANGES = ['15m', '1h', '6h', '24h', '7d', '30d', 'all'] as const;
export type Range = (typeof RANGES)[number];

/** `last` is a rolling range. `between` is fixed, so a shared link always shows the same range. */
export type Period = { kind: 'last'; range: Range } | { kind: 'between'; fromMs: number; toMs: number };

const DEFAULT_RANGE: Range = '1h';

/** The timeline's time range, given either as `?range=24h` or as `?from=` and `?to=`. */
export const PERIOD: Param<Period> = {
  read(params) {
    const [fromMs, toMs] = [parseRfc3339(params.get('from')), parseRfc3339(params.get('to'))];
    if (fromMs !== null && toMs !== null && fromMs < toMs) return { kind: 'between', fromMs, toMs };
    const range = params.get('range');
    return { kind: 'last', range: RANGES.find((candidate) => candidate === range) ?? DEFAULT_RANGE };
  },
  write: (period) =>
    period.kind === 'between'
      ? { range: '', from: formatRfc3339(period.fromMs), to: formatRfc3339(period.toMs) }
      : { range: period.range === DEFAULT_RANGE ? '' : period.range, from: '', to: '' },
};

/** The time range that the user selected for a summary. Null if there is no selection. */
export type Selection = { fromMs: number; toMs: number } | null;

/**
 * The selected range, such as `?sel=2026-11-20T03:10:00Z..2026-11-20T03:20:00Z`. The `..` separator cannot
 * occur in a timestamp.
 */
export const SELECTION: Param<Selection> = {
  read(params) {
    const [from = null, to = null, ...rest] = params.get('sel')?.split('..') ?? [];
    const [fromMs, toMs] = [parseRfc3339(from), parseRfc3339(to)];
    return fromMs === null || toMs === null || fromMs >= toMs || rest.length > 0 ? null : { fromMs, toMs };
  },
  write: (selection) => ({
    sel: selection === null ? '' : `${formatRfc3339(selection.fromMs)}..${formatRfc3339(selection.toMs)}`,
  }),
};

/** The timeline is drawn as a chart by default, or as a table with `?as=table`. */
export const FORMS = ['lanes', 'table'] as const;
export const FORM = enumParam('as', FORMS);

/** `?lanes=changed` shows only the members with activity in the range. */
export const LANE_CHOICES = ['all', 'changed'] as const;
export const LANES = enumParam('lanes', LANE_CHOICES);

/** `?ticks=on` also draws the events and the changes of the leader. */
const TICKS = enumParam('ticks', ['off', 'on'] as const);

/** A member's name cannot contain a slash. */
const EVIDENCE: Param<readonly string[]> = {
  read: (params) => params.get('evidence')?.split('/') ?? [],
  write: (members) => ({ evidence: members.join('/') }),
};

export type TimelineView = {
  period: Period;
  selection: Selection;
  form: (typeof FORMS)[number];
  lanes: (typeof LANE_CHOICES)[number];
  ticks: 'off' | 'on';
  setTicks(ticks: 'off' | 'on'): void;
  filter: TimelineFilter;
  /** The members whose server status and probe are shown. */
  expanded: readonly string[];
  toggleEvidence(member: string): void;
  setPeriod(period: Period): void;
  setAt(at: At): void;
  setSelection(selection: Selection): void;
  setForm(form: TimelineView['form']): void;
  setLanes(lanes: TimelineView['lanes']): void;
  setFilter(change: (current: TimelineFilter) => TimelineFilter): void;
};

/** `flushSync` is not used here, because the timeline is slow to render and should not block input. */
const REPLACE_OPTIONS = { replace: true, preventScrollReset: true };
/** Filters need no new data, and a running loader would delay the URL update. */
const FILTER_OPTIONS = { ...REPLACE_OPTIONS, defaultShouldRevalidate: false };

export function useTimelineView(): TimelineView {
  const [period, setPeriod] = useParam(PERIOD, REPLACE_OPTIONS);
  const [selection, setSelection] = useParam(SELECTION, REPLACE_OPTIONS);
  const [form, setForm] = useParam(FORM, REPLACE_OPTIONS);
  const [lanes, setLanes] = useParam(LANES, REPLACE_OPTIONS);
  const [ticks, setTicks] = useParam(TICKS, FILTER_OPTIONS);
  const [filter, , setFilter] = useParam(TIMELINE_FILTER, FILTER_OPTIONS);
  const [expanded, , setExpanded] = useParam(EVIDENCE, FILTER_OPTIONS);
  const [, setAt] = useParam(AT, REPLACE_OPTIONS);
  return {
    period,
    selection,
    form,
    lanes,
    ticks,
    setTicks,
    filter,
    expanded,
    toggleEvidence: (member) =>
      setExpanded((all) => (all.includes(member) ? all.filter((each) => each !== member) : [...all, member])),
    setPeriod,
    setAt,
    setSelection,
    setForm,
    setLanes,
    setFilter,
  };
}
