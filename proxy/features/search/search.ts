/** Searches cached members and instances by name, and by their cluster, member and project. */
import type { Cluster } from '../../cluster/cluster.ts';
import { createRanker, toRankTarget } from '../../domain/activity/rank.ts';
import type { SearchResponse } from '../../wire/search.ts';

const MAX_RESULTS = 50;

type SearchableCluster = Pick<Cluster, 'view'> & {
  members: { instances: Pick<Cluster['members']['instances'], 'list'> };
};

type AddResult = (response: SearchResponse) => void;

export function search(clusters: readonly SearchableCluster[], text: string): SearchResponse {
  const rankOf = createRanker(text);
  /**
   * Group matches by rank and keep them in cluster order, because sorting thousands of them by name would
   * block the event loop.
   */
  const byRank: AddResult[][] = [];
  const consider = (name: string, context: string, addResult: AddResult): void => {
    const rank = rankOf(toRankTarget(name, context));
    if (rank !== null) (byRank[rank] ??= []).push(addResult);
  };
  for (const { view, members } of clusters) {
    const { snapshot } = view();
    const { key: cluster, name: clusterName } = snapshot.cluster;
    for (const { server_name: name } of snapshot.members) {
      consider(name, `${clusterName} members`, (response) => response.members.push({ cluster, name }));
    }
    for (const { name, project, location } of members.instances.list() ?? []) {
      consider(name, `${location} ${clusterName} ${project} instances`, (response) =>
        response.instances.push({ cluster, name, project, location }),
      );
    }
  }
  const matches = byRank.flat();
  const response: SearchResponse = { members: [], instances: [], more: 0 };
  for (const addResult of matches.slice(0, MAX_RESULTS)) addResult(response);
  return { ...response, more: Math.max(0, matches.length - MAX_RESULTS) };
}
