import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import type { SeriesRange } from '~wire/series.ts';
import { storageQuery } from '#web/core/api/storage-query.ts';
import { MEMBER_RANGE, coveringRange } from '#web/core/url/chart-range.ts';
import { useParam } from '#web/core/url/param.ts';
import { useMember } from '../member-context.tsx';
import { type StorageHistory, storageHistoryOf } from './pool-history.ts';

type LoadedHistory = StorageHistory & { range: SeriesRange; error: Error | null; isPending: boolean };

const EMPTY: StorageHistory = { timesMs: [], stepMs: 0, pools: [] };

/** Loads the history of the member's pools for the chosen range. It has no pools until then. */
export function useStorageHistory(): LoadedHistory {
  const { cluster, member, at, view, nowMs } = useMember();
  const { recording, rings: slowPolls } = view.snapshot;
  const range = coveringRange(useParam(MEMBER_RANGE)[0], recording.firstMs, nowMs);
  const { data, error, isPending } = useQuery(storageQuery(cluster, member.server_name, range, at));
  const { everyMs } = slowPolls.pools;
  const history = useMemo(
    () => (data === undefined ? EMPTY : storageHistoryOf(data, everyMs)),
    [data, everyMs],
  );
  return { ...history, range, error, isPending };
}
