/** Incident list filters: `?q=`, `?cluster=`, `?severity=`, and either `?range=` or `?from=` and `?to=`. */

import { formatRfc3339, parseRfc3339 } from '~domain/text/rfc3339.ts';
import { DAY_MS } from '~domain/time.ts';
import { Severity } from '~wire/incident.ts';
import type { Param } from '#web/core/url/param.ts';

export const INCIDENT_RANGES = [
  { name: '24h', label: 'Last 24 hours', ms: DAY_MS },
  { name: '7d', label: 'Last 7 days', ms: 7 * DAY_MS },
  { name: '30d', label: 'Last 30 days', ms: 30 * DAY_MS },
  { name: '1y', label: 'Last year', ms: 365 * DAY_MS },
] as const;

/** A null field matches all incidents. `range` is null if `fromMs` or `toMs` is set. */
export type IncidentFilter = {
  q: string | null;
  cluster: string | null;
  severity: Severity | null;
  range: (typeof INCIDENT_RANGES)[number] | null;
  fromMs: number | null;
  toMs: number | null;
};

export const NO_FILTER: IncidentFilter = {
  q: null,
  cluster: null,
  severity: null,
  range: null,
  fromMs: null,
  toMs: null,
};

export const isFiltered = (filter: IncidentFilter): boolean =>
  Object.values(filter).some((value) => value !== null);

export const INCIDENT_FILTER: Param<IncidentFilter> = {
  read(params) {
    const fromMs = parseRfc3339(params.get('from'));
    const toMs = parseRfc3339(params.get('to'));
    const range = INCIDENT_RANGES.find(({ name }) => name === params.get('range')) ?? null;
    return {
      q: params.get('q') || null,
      cluster: params.get('cluster') || null,
      severity: Severity.options.find((severity) => severity === params.get('severity')) ?? null,
      range: fromMs === null && toMs === null ? range : null,
      fromMs,
      toMs,
    };
  },
  write: ({ q, cluster, severity, range, fromMs, toMs }) => ({
    q: q ?? '',
    cluster: cluster ?? '',
    severity: severity ?? '',
    range: range?.name ?? '',
    from: fromMs === null ? '' : formatRfc3339(fromMs),
    to: toMs === null ? '' : formatRfc3339(toMs),
  }),
};
