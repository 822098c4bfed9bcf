import { useQuery } from '@tanstack/react-query';
import { use, useMemo } from 'react';
import { useLocation, useParams } from 'react-router';
import { addressesOf } from '~domain/instances/instance.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { actionsQuery } from '#web/core/api/cluster-actions.ts';
import { useInstallation } from '#web/core/api/installation.ts';
import { useNow, useViewer } from '#web/core/api/live-context.tsx';
import { clusterInstancesQuery } from '#web/core/api/member-queries.ts';
import { clusterQuery, clustersQuery } from '#web/core/api/queries.ts';
import { deletedSearchQuery, searchQuery } from '#web/core/api/search.ts';
import { useCluster } from '#web/core/components/useCluster.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { canLogOut } from '#web/lib/access/can-log-out.ts';
import { pageAssessment } from '#web/lib/status/page-assessment.ts';
import { KeptAtContext } from '#web/lib/time/kept-at.ts';
import { useStableValue } from '#web/ui/useStableValue.ts';
import { type PaletteIndex, allEntries, actionEntries, deletedEntries, toIndex } from './entries.ts';
import { clusterPaletteActions, actionsForQuery } from './palette-actions.ts';

type Entries = {
  index: PaletteIndex;
  /** The state of the search in other clusters, and the number of matches that it omitted. */
  search: { state: 'done' | 'under way' | 'failed'; more: number; lacksHistory: boolean };
};

/** Combines the entries of the current cluster with the proxy's search results for other clusters. */
export function useEntries(typed: string): Entries {
  const paths = usePaths();
  const { cluster: pageCluster = null, member = null } = useParams();
  const query = useLocation().search;
  const cluster = useCluster() ?? null;
  const { data: list } = useQuery(clustersQuery());
  const at = useAt();
  const past = use(KeptAtContext) !== 'live';
  const viewer = useViewer();
  const { canAddCluster } = useInstallation();
  const loggedIn = viewer !== null && canLogOut(viewer) ? (viewer.name ?? viewer.by) : null;
  const { data: view } = useQuery({ ...clusterQuery(pageCluster ?? '', at), enabled: false });
  const summaries = list?.clusters ?? [];
  const hasOtherClusters = summaries.some(({ key }) => key !== pageCluster);
  const search = useQuery({
    ...searchQuery(typed.trim(), pageCluster),
    enabled: hasOtherClusters && typed.trim() !== '',
    // Keep the previous results while loading, because some of them still match.
    placeholderData: (before) => before,
  });
  const searchResults = typed.trim() === '' ? undefined : search.data;
  const deletedSearch = useQuery({
    ...deletedSearchQuery(typed.trim()),
    // At a past time, the page lists the instances of that time, which may have been deleted since.
    enabled: typed.trim() !== '' && at === 'live',
    placeholderData: (before) => before,
  });
  const deleted = deletedSearch.isEnabled ? deletedSearch.data?.instances : undefined;
  const memberNames = view?.snapshot.members.map(({ server_name }) => server_name) ?? [];
  // The cluster data changes with every update but the names rarely do, so keep this array stable.
  const clusters = useStableValue(
    summaries.map(({ key, name, standalone = false }) => ({
      key,
      name,
      standalone: key === pageCluster && view ? isStandalone(view.snapshot) : standalone,
      members:
        key === pageCluster
          ? memberNames
          : (searchResults?.members ?? []).filter((each) => each.cluster === key).map((each) => each.name),
    })),
  );
  const { data: instancesResponse } = useQuery({
    ...clusterInstancesQuery(pageCluster ?? '', at),
    enabled: pageCluster !== null,
    // The stream does not invalidate this query once the user leaves the cluster, so do not cache it.
    gcTime: 0,
  });
  const instances = useMemo(
    () => [
      ...(instancesResponse?.value ?? []).map((instance) => ({
        cluster: pageCluster ?? '',
        name: instance.name,
        project: instance.project,
        location: instance.location,
        addresses: addressesOf(instance),
      })),
      ...(searchResults?.instances ?? []),
    ],
    [instancesResponse, pageCluster, searchResults],
  );
  const { data: actions } = useQuery({
    ...actionsQuery(pageCluster ?? ''),
    enabled: pageCluster !== null && at === 'live',
  });
  const nowMs = useNow();
  const offerContext = view && {
    snapshot: view.snapshot,
    verdict: pageAssessment(view, nowMs, false).verdict,
    nowMs,
  };
  const mayAct = offerContext !== undefined && actions?.refusal === null;
  const paletteActions = useStableValue(mayAct ? clusterPaletteActions(offerContext, member) : null);
  const queryActions = useStableValue(
    mayAct ? actionsForQuery(typed, instancesResponse?.value ?? [], offerContext, member) : [],
  );
  const baseIndex = useMemo(() => {
    const here = { cluster, member, past, query };
    return toIndex(
      allEntries({ clusters, instances, here, actions: paletteActions, loggedIn, canAddCluster, paths }),
    );
  }, [clusters, instances, cluster, member, past, query, paletteActions, loggedIn, canAddCluster, paths]);
  const index = useMemo(
    () => [
      ...baseIndex,
      ...toIndex([...actionEntries(queryActions), ...deletedEntries(deleted ?? [], clusters, paths)]),
    ],
    [baseIndex, queryActions, deleted, clusters, paths],
  );
  return {
    index,
    search: {
      state: search.isError ? 'failed' : search.isFetching || deletedSearch.isFetching ? 'under way' : 'done',
      lacksHistory: deletedSearch.isError,
      more: searchResults?.more ?? 0,
    },
  };
}
