/** URL state of the timeline: time range, selection and view. */

import { useMemo } from 'react';
import { formatRfc3339, parseRfc3339 } from '~domain/text/rfc3339.ts';
import { AT, type At } from '#web/core/url/at.tsx';
import { type Param, enumParam, useParam } from '#web/core/url/param.ts';
import { TIMELINE_FILTER } from './timeline-filter.ts';

/** Relative ranges that end at the current time. */
export const RANGES = ['15m', '1h', '6h', '24h', '7d', '30d', 'all'] as const;
export type Range = (typeof RANGES)[number];

/** `last` is a rolling range. `between` is fixed, so a shared link always shows the same range. */
export type Period = { kind: 'last'; range: Range } | { kind: 'between'; fromMs: number; toMs: number };

const LAST_HOUR: Period = { kind: 'last', range: '1h' };

/** The timeline's time range, given either as `?range=24h` or as `?from=` and `?to=`. */
export const periodParam = (defaultPeriod: Period = LAST_HOUR): Param<Period> => ({
  read(params) {
    const [fromMs, toMs] = [parseRfc3339(params.get('from')), parseRfc3339(params.get('to'))];
    if (fromMs !== null && toMs !== null && fromMs < toMs) return { kind: 'between', fromMs, toMs };
    const range = RANGES.find((candidate) => candidate === params.get('range'));
    return range === undefined ? defaultPeriod : { kind: 'last', range };
  },
  write: (period) =>
    period.kind === 'between'
      ? { range: '', from: formatRfc3339(period.fromMs), to: formatRfc3339(period.toMs) }
      : { range: period.range, from: '', to: '' },
});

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
const membersParam = (name: string): Param<readonly string[]> => ({
  read: (params) => params.get(name)?.split('/') ?? [],
  write: (members) => ({ [name]: members.join('/') }),
});

/** The members whose server status and probe are shown. */
const EVIDENCE = membersParam('evidence');

/** The members whose lanes come first, such as those of an incident. */
const FIRST = membersParam('first');

export type TimelineView = ReturnType<typeof useTimelineView>;

/** `flushSync` is not used here, because the timeline is slow to render and should not block input. */
const REPLACE_OPTIONS = { replace: true, preventScrollReset: true };
/** Filters need no new data, and a running loader would delay the URL update. */
const FILTER_OPTIONS = { ...REPLACE_OPTIONS, defaultShouldRevalidate: false };

export function useTimelineView(defaultPeriod?: Period) {
  const param = useMemo(() => periodParam(defaultPeriod), [defaultPeriod]);
  const [period, setPeriod, updatePeriod] = useParam(param, REPLACE_OPTIONS);
  const [selection, setSelection] = useParam(SELECTION, REPLACE_OPTIONS);
  const [form, setForm] = useParam(FORM, REPLACE_OPTIONS);
  const [lanes, setLanes] = useParam(LANES, REPLACE_OPTIONS);
  const [ticks, setTicks] = useParam(TICKS, FILTER_OPTIONS);
  const [filter, , setFilter] = useParam(TIMELINE_FILTER, FILTER_OPTIONS);
  const [expanded, , setExpanded] = useParam(EVIDENCE, FILTER_OPTIONS);
  const [first] = useParam(FIRST);
  const [, setAt] = useParam(AT, REPLACE_OPTIONS);
  return {
    period,
    selection,
    form,
    lanes,
    ticks,
    setTicks,
    filter,
    first,
    expanded,
    toggleEvidence: (member: string) =>
      setExpanded((all) => (all.includes(member) ? all.filter((each) => each !== member) : [...all, member])),
    setPeriod,
    /** Pans or zooms from the latest range, which may not be drawn yet. A null result keeps the range. */
    stepPeriod: (step: (latest: Period) => Period | null) => updatePeriod((latest) => step(latest) ?? latest),
    setAt(at: At): void {
      // The default range depends on the time, so write it to the URL to keep the lanes in place.
      updatePeriod((latest) => latest);
      setAt(at);
    },
    setSelection,
    setForm,
    setLanes,
    setFilter,
  };
}
