import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import type { ChartRange } from '~wire/series.ts';
import { storageQuery } from '#web/core/api/storage-query.ts';
import { useChartWindow } from '#web/core/url/chart-window.ts';
import { useMember } from '../member-context.tsx';
import { type StorageHistory, storageHistoryOf } from './pool-history.ts';

type LoadedHistory = StorageHistory & {
  range: ChartRange;
  error: Error | null;
  isPending: boolean;
  isPreviousRange: boolean;
};

const EMPTY: StorageHistory = { timesMs: [], stepMs: 0, pools: [] };

/** Loads the history of the member's pools for the chosen range. Until then, it has the previous range or no pools. */
export function useStorageHistory(): LoadedHistory {
  const { cluster, member, at, view, nowMs } = useMember();
  const { recording, rings: slowPolls } = view.snapshot;
  const { range, at: end } = useChartWindow(at, nowMs, recording.firstMs);
  const { data, error, isPending, isPlaceholderData } = useQuery({
    ...storageQuery(cluster, member.server_name, range, end),
    placeholderData: keepPreviousData,
  });
  const { everyMs } = slowPolls.pools;
  const history = useMemo(
    () => (data === undefined ? EMPTY : storageHistoryOf(data, everyMs)),
    [data, everyMs],
  );
  return { ...history, range, error, isPending, isPreviousRange: isPlaceholderData };
}
