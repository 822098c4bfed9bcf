import type { UseQueryResult } from '@tanstack/react-query';
import { failureLabel } from '~domain/members/member-status.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { InstanceUsageResponse } from '~wire/instance-usage.ts';
import { useAt } from '#web/core/url/at.tsx';
import { Timestamp } from '../time/Timestamp.tsx';

type UsageQuery = Pick<UseQueryResult<InstanceUsageResponse>, 'error' | 'data'>;

/** Explains why instance usage is missing. Returns null if it is available or still loading. */
export function whyNoUsage({ data, error }: UsageQuery, live: boolean): string | null {
  if (data === undefined) return error === null ? null : `Usage failed to load: ${error.message}`;
  const { status, failure } = data.part;
  switch (status) {
    case 'ok':
      return failure === null ? null : 'Usage is missing for some members.';
    case 'pending':
      return live ? 'Usage has not been read yet.' : 'No usage was recorded at that time.';
    case 'refused':
      return "Usage is not available: Rollcall's certificate cannot read metrics.";
    case 'unsupported':
      return 'Usage is not available: this server does not report instance metrics.';
    case 'failed':
      return `Usage could not be read: ${failure === null ? 'no response' : failureLabel(failure.kind)}.`;
  }
}

type UsageNoteProps = {
  query: UsageQuery;
  /** True if the usage is from before the member went down. */
  isLastKnown?: boolean | undefined;
  nowMs: number;
  className: string;
};

/** Explains missing usage, and labels means and last known values. */
export function UsageNote({ query, isLastKnown = false, nowMs, className }: UsageNoteProps) {
  const message = whyNoUsage(query, useAt() === 'live');
  return message === null ? (
    <UsageBasisNote query={query} isLastKnown={isLastKnown} nowMs={nowMs} className={className} />
  ) : (
    <p className={className}>{message}</p>
  );
}

export function UsageBasisNote({ query, isLastKnown, nowMs, className }: UsageNoteProps) {
  const [reading] = query.data?.value ?? [];
  if (reading === undefined) return null;
  const { observedAtMs, meanOverMs } = reading;
  const means = meanOverMs === undefined ? null : `means over ${formatDuration(meanOverMs)}`;
  if (!isLastKnown) return means !== null && <p className={className}>Usage figures are {means}.</p>;
  return (
    <p className={className}>
      Usage figures are the last known {means ?? 'values'}, from about{' '}
      <Timestamp atMs={observedAtMs} nowMs={nowMs} /> ({formatDuration(Math.max(0, nowMs - observedAtMs))}{' '}
      ago).
    </p>
  );
}
