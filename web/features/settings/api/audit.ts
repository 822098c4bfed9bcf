import { queryOptions } from '@tanstack/react-query';
import { formatRfc3339 } from '~domain/text/rfc3339.ts';
import type { AuditResponse, AuditEntry } from '~wire/audit.ts';
import { get } from '../../../core/api/client.ts';
import { type PagedList, PAGE_SIZE, fetchAllPages } from '../../../core/api/history-queries.ts';
import { withBasePath } from '../../../core/url/base-path.ts';

/** Audit log entries from `fromMs` until now, newest first. */
export const auditQuery = (fromMs: number) =>
  queryOptions({
    queryKey: ['audit', fromMs],
    queryFn: ({ signal }): Promise<PagedList<AuditEntry>> =>
      fetchAllPages(async (cursor) => {
        const params = new URLSearchParams({ from: formatRfc3339(fromMs), limit: String(PAGE_SIZE) });
        if (cursor !== null) params.set('cursor', cursor);
        const { entries, next } = await get<AuditResponse>(withBasePath(`/api/audit?${params}`), signal);
        return { items: entries, next, unreadable: 0 };
      }),
    refetchInterval: 10_000,
    refetchOnMount: true,
    staleTime: 0,
    gcTime: 0,
  });
