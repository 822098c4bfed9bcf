import { useState } from 'react';
import { DAY_MS, MINUTE_MS } from '~domain/time.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { Severity } from '~wire/incident.ts';
import { useReadClock } from '#web/core/api/live-context.tsx';
import { ParamLinks } from '#web/core/components/ParamLinks.tsx';
import { TextFilter } from '#web/core/components/TextFilter.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { formatDateTimeValue, parseDateTimeValue } from '#web/lib/time/date-time-value.ts';
import { Button } from '#web/ui/Button.tsx';
import { DateTimeField } from '#web/ui/DateTimeField.tsx';
import { Select } from '#web/ui/Field.tsx';
import {
  INCIDENT_FILTER,
  INCIDENT_RANGES,
  type IncidentFilter,
  NO_FILTER,
  isFiltered,
} from '../url/incident-filter.ts';

type IncidentFiltersProps = {
  filter: IncidentFilter;
  clusters: readonly ClusterSummary[];
  onChange(filter: IncidentFilter): void;
};

export function IncidentFilters({ filter, clusters, onChange }: IncidentFiltersProps) {
  const readClock = useReadClock();
  const { cluster, severity, range, fromMs, toMs } = filter;
  const isCustom = fromMs !== null || toMs !== null;
  const change = (fields: Partial<IncidentFilter>): void => onChange({ ...filter, ...fields });
  const startMs = Math.floor((readClock() - (range?.ms ?? 7 * DAY_MS)) / MINUTE_MS) * MINUTE_MS;
  const anyTime = { ...filter, range: null, fromMs: null, toMs: null };
  const ranges = [
    ...INCIDENT_RANGES.map((each) => ({
      value: { ...anyTime, range: each },
      text: each.name.replace(/\D/, ' $&'),
      title: each.label,
    })),
    { value: anyTime, text: 'All', title: 'All time' },
    { value: isCustom ? filter : { ...anyTime, fromMs: startMs }, text: 'Custom', title: 'Custom range' },
  ];
  return (
    <div
      role="search"
      aria-label="Incident filters"
      className="flex flex-wrap items-center gap-x-3 gap-y-2 border-b border-line px-5 py-2.5"
    >
      <TextFilter
        label="Host or instance"
        placeholder="Host or instance"
        text={filter.q ?? ''}
        onChange={(text) => change({ q: text || null })}
      />
      {(clusters.length > 1 || cluster !== null) && (
        <Select
          compact
          aria-label="Cluster"
          value={cluster ?? ''}
          onChange={({ target }) => change({ cluster: target.value || null })}
          className="max-w-56"
        >
          <option value="">All clusters</option>
          {clusters.map(({ key, name }) => (
            <option key={key} value={key}>
              {name}
            </option>
          ))}
          {cluster !== null && !clusters.some(({ key }) => key === cluster) && (
            <option value={cluster}>{cluster}</option>
          )}
        </Select>
      )}
      <Select
        compact
        aria-label="Severity"
        value={severity ?? ''}
        onChange={({ target }) =>
          change({ severity: Severity.options.find((each) => each === target.value) ?? null })
        }
      >
        <option value="">Any severity</option>
        {Severity.options.map((each) => (
          <option key={each} value={each}>
            {LEVEL_STYLES[each].label}
          </option>
        ))}
      </Select>
      {isFiltered(filter) && (
        <Button look="link" onClick={() => onChange(NO_FILTER)} className="h-7">
          Clear filters
        </Button>
      )}
      <ParamLinks label="Time range" param={INCIDENT_FILTER} choices={ranges} className="sm:ml-auto" />
      {isCustom && (
        <div className="flex w-full flex-wrap gap-3 sm:justify-end">
          <RangeEdge edge="start" filter={filter} onChange={(atMs) => change({ fromMs: atMs })} />
          <RangeEdge edge="end" filter={filter} onChange={(atMs) => change({ toMs: atMs })} />
        </div>
      )}
    </div>
  );
}

type RangeEdgeProps = { edge: 'start' | 'end'; filter: IncidentFilter; onChange(atMs: number | null): void };

/** Only valid times reach the URL. Other input stays in the field, with an error. */
function RangeEdge({ edge, filter: { fromMs, toMs }, onChange }: RangeEdgeProps) {
  const zone = useZone();
  const [rejected, setRejected] = useState<{ value: string; error: string } | null>(null);
  const atMs = edge === 'start' ? fromMs : toMs;
  const edit = (value: string): void => {
    // The start cannot be cleared, because a field also reads as empty while the user edits a part of it.
    const next =
      value === '' && edge === 'end' ? { atMs: null, error: null } : parseDateTimeValue(value, zone, edge);
    const [startMs, endMs] = edge === 'start' ? [next.atMs, toMs] : [fromMs, next.atMs];
    const isReversed = startMs !== null && endMs !== null && endMs <= startMs;
    const error = next.error ?? (isReversed ? 'The end must be after the start.' : null);
    setRejected(error === null ? null : { value, error });
    if (error === null) onChange(next.atMs);
  };
  return (
    <DateTimeField
      label={edge === 'start' ? 'From' : 'To'}
      zone={zone}
      value={rejected?.value ?? (atMs === null ? '' : formatDateTimeValue(atMs, zone))}
      error={rejected?.error}
      onChange={edit}
    />
  );
}
