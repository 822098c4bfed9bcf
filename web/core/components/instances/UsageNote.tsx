import type { UseQueryResult } from '@tanstack/react-query';
import { failureLabel } from '~domain/members/member-status.ts';
import type { InstanceUsageResponse } from '~wire/instance-usage.ts';
import { useAt } from '../../url/at.tsx';

type UsageQuery = Pick<UseQueryResult<InstanceUsageResponse>, 'error' | 'data'>;

/** Explains why instance usage is missing. Returns null if it is available or still loading. */
export function whyNoUsage({ data, error }: UsageQuery, live: boolean): string | null {
  if (data === undefined)
    return error === null ? null : `CPU and memory usage failed to load: ${error.message}`;
  const { status, failure } = data.part;
  switch (status) {
    case 'ok':
      return failure === null ? null : 'CPU and memory usage is missing for some members.';
    case 'pending':
      return live
        ? 'CPU and memory usage has not been read yet.'
        : 'No CPU and memory usage was recorded at that time.';
    case 'refused':
      return "CPU and memory usage is not available: Rollcall's certificate cannot read metrics.";
    case 'unsupported':
      return 'CPU and memory usage is not available: this server does not report instance metrics.';
    case 'failed':
      return `CPU and memory usage could not be read: ${failure === null ? 'no response' : failureLabel(failure.kind)}.`;
  }
}

export function UsageNote({ query, className }: { query: UsageQuery; className: string }) {
  const message = whyNoUsage(query, useAt() === 'live');
  return message !== null && <p className={className}>{message}</p>;
}
