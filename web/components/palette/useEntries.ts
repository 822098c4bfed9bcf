import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { useParams } from 'react-router';
import { canLogOut } from '../../lib/can-log-out.ts';
import { actionsQuery } from '../../api/cluster-actions.ts';
import { useNow, useViewer } from '../../api/live-context.tsx';
import { clusterQuery, clustersQuery } from '../../api/queries.ts';
import { clusterInstancesQuery } from '../../api/member-queries.ts';
import { searchQuery } from '../../api/search.ts';
import { pageVerdict } from '../../lib/page-verdict.ts';
import { useUnchanged } from '../../ui/useUnchanged.ts';
import { useAt } from '../../url/at.tsx';
import { usePaths } from '../../url/paths.ts';
import { useCluster } from '../useCluster.tsx';
import { deedsIn, typedDeeds } from './deeds.ts';
import { type Index, allEntries, deedEntries, toIndex } from './entries.ts';

type Entries = {
  index: Index;
  /** The state of the search in other clusters, and the number of matches that it omitted. */
  search: { state: 'done' | 'under way' | 'failed'; more: number };
};

/** Combines the entries of the current cluster with the proxy's search results for other clusters. */
export function useEntries(typed: string): Entries {
  const paths = usePaths();
  const { cluster: ofPage = null, member = null } = useParams();
  const cluster = useCluster() ?? null;
  const { data: list } = useQuery(clustersQuery());
  const at = useAt();
  const viewer = useViewer();
  const loggedIn = viewer !== null && canLogOut(viewer) ? (viewer.name ?? viewer.by) : null;
  const { data: view } = useQuery({ ...clusterQuery(ofPage ?? '', at), enabled: false });
  const summaries = list?.clusters ?? [];
  const isElsewhere = summaries.some(({ key }) => key !== ofPage);
  const search = useQuery({
    ...searchQuery(typed.trim(), ofPage),
    enabled: isElsewhere && typed.trim() !== '',
    // Keep the previous results while loading, because some of them still match.
    placeholderData: (before) => before,
  });
  const found = typed.trim() === '' ? undefined : search.data;
  const inSight = view?.snapshot.members.map(({ server_name }) => server_name) ?? [];
  // The view changes with every update, but the names rarely do.
  const clusters = useUnchanged(
    summaries.map(({ key, name }) => ({
      key,
      name,
      members:
        key === ofPage
          ? inSight
          : (found?.members ?? []).filter((each) => each.cluster === key).map((each) => each.name),
    })),
  );
  const { data: answer } = useQuery({
    ...clusterInstancesQuery(ofPage ?? '', at),
    enabled: ofPage !== null,
    // The stream does not invalidate this query once the user leaves the cluster, so do not cache it.
    gcTime: 0,
  });
  const instances = useMemo(
    () => [
      ...(answer?.value ?? []).map(({ name, project, location }) => ({
        cluster: ofPage ?? '',
        name,
        project,
        location,
      })),
      ...(found?.instances ?? []),
    ],
    [answer, ofPage, found],
  );
  const { data: actions } = useQuery({
    ...actionsQuery(ofPage ?? ''),
    enabled: ofPage !== null && at === 'live',
  });
  const nowMs = useNow();
  const scene = view && {
    snapshot: view.snapshot,
    verdict: pageVerdict(view.snapshot, nowMs, null),
    nowMs,
  };
  const mayAct = scene !== undefined && actions?.refusal === null;
  const deeds = useUnchanged(mayAct ? deedsIn(scene, member) : null);
  const meant = useUnchanged(mayAct ? typedDeeds(typed, answer?.value ?? [], scene, member) : []);
  const known = useMemo(() => {
    const here = { cluster, member, past: at !== 'live' };
    return toIndex(allEntries({ clusters, instances, here, deeds, loggedIn, paths }));
  }, [clusters, instances, cluster, member, at, deeds, loggedIn, paths]);
  const index = useMemo(() => [...known, ...toIndex(deedEntries(meant))], [known, meant]);
  return {
    index,
    search: {
      state: search.isError ? 'failed' : search.isFetching ? 'under way' : 'done',
      more: found?.more ?? 0,
    },
  };
}
