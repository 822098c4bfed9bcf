/** Searches cached members and instances by name, and by their cluster, member, project and addresses. */

import type { Cluster } from '#core/cluster/cluster.ts';
import {
  type RankTarget,
  createRanker,
  hasAddressSeparator,
  toRankTarget,
} from '#core/domain/activity/rank.ts';
import { addressesOf } from '#core/domain/instances/instance.ts';
import type { SearchResponse } from '#core/wire/search.ts';

const MAX_RESULTS = 50;

type SearchableCluster = Pick<Cluster, 'view'> & {
  members: {
    instances: Pick<Cluster['members']['instances'], 'list'>;
    inspections: Cluster['members']['inspections'];
  };
};

type AddResult = (response: SearchResponse) => void;

export function search(clusters: readonly SearchableCluster[], text: string): SearchResponse {
  const rankOf = createRanker(text);
  const mayBeAddress = hasAddressSeparator(text);
  /**
   * Group matches by rank and keep them in cluster order, because sorting thousands of them by name would
   * block the event loop.
   */
  const byRank: AddResult[][] = [];
  const consider = (target: RankTarget, addResult: AddResult): void => {
    const rank = rankOf(target);
    if (rank !== null) (byRank[rank] ??= []).push(addResult);
  };
  for (const { view, members } of clusters) {
    const { snapshot } = view();
    const { key: cluster, name: clusterName } = snapshot.cluster;
    for (const { server_name: name } of snapshot.members) {
      consider(toRankTarget(name, `${clusterName} members`), (response) =>
        response.members.push({ cluster, name }),
      );
    }
    for (const instance of members.instances.list() ?? []) {
      const { name, project, location } = instance;
      const addresses = mayBeAddress ? addressesOf(members.inspections.present(instance)) : [];
      consider(toRankTarget(name, `${location} ${clusterName} ${project} instances`, addresses), (response) =>
        response.instances.push({
          cluster,
          name,
          project,
          location,
          ...(addresses.length > 0 && { addresses }),
        }),
      );
    }
  }
  const matches = byRank.flat();
  const response: SearchResponse = { members: [], instances: [], more: 0 };
  for (const addResult of matches.slice(0, MAX_RESULTS)) addResult(response);
  return { ...response, more: Math.max(0, matches.length - MAX_RESULTS) };
}
