import { queryOptions } from '@tanstack/react-query';
import { AuditAnswer, type AuditEntry } from '~wire/audit.ts';
import { formatRfc3339 } from '../lib/rfc3339.ts';
import { onHost } from '../url/root.ts';
import { get } from './client.ts';
import { type Listed, PAGE_ITEMS, everyPage } from './history-queries.ts';

/** Audit log entries from `fromMs` until now, newest first. */
export const auditQuery = (fromMs: number) =>
  queryOptions({
    queryKey: ['audit', fromMs],
    queryFn: ({ signal }): Promise<Listed<AuditEntry>> =>
      everyPage(async (cursor) => {
        const asked = new URLSearchParams({ from: formatRfc3339(fromMs), limit: String(PAGE_ITEMS) });
        if (cursor !== null) asked.set('cursor', cursor);
        const { entries, next } = await get(AuditAnswer, onHost(`/api/audit?${asked}`), signal);
        return { items: entries, next, unreadable: 0 };
      }),
    refetchInterval: 10_000,
    refetchOnMount: true,
    staleTime: 0,
    gcTime: 0,
  });
