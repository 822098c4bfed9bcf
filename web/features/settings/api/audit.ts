import { queryOptions } from '@tanstack/react-query';
import type { AuditResponse, AuditEntry } from '~wire/audit.ts';
import { get } from '#web/core/api/client.ts';
import { type PagedList, PAGE_SIZE, fetchAllPages } from '#web/core/api/history-queries.ts';
import { withBasePath } from '#web/core/url/base-path.ts';
import { urlOf, timeParam } from '#web/lib/url.ts';

/** Audit log entries from `fromMs` until now, newest first. */
export const auditQuery = (fromMs: number) =>
  queryOptions({
    queryKey: ['audit', fromMs],
    queryFn: ({ signal }): Promise<PagedList<AuditEntry>> =>
      fetchAllPages(async (cursor) => {
        const path = urlOf(withBasePath('/api/audit'), { from: timeParam(fromMs), limit: PAGE_SIZE, cursor });
        const { entries, next } = await get<AuditResponse>(path, signal);
        return { items: entries, next, unreadable: 0 };
      }),
    refetchInterval: 10_000,
    refetchOnMount: true,
    staleTime: 0,
    gcTime: 0,
  });
