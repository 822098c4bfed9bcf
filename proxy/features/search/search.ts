/** Searches cached members and instances by name, and by their cluster, member and project. */
import type { Cluster } from '../../cluster/cluster.ts';
import { rankingBy, toTarget } from '../../domain/rank.ts';
import type { SearchAnswer } from '../../wire/search.ts';

const MOST_FOUND = 50;

type Searched = Pick<Cluster, 'view'> & {
  members: { instances: Pick<Cluster['members']['instances'], 'all'> };
};

type Put = (answer: SearchAnswer) => void;

export function search(clusters: readonly Searched[], text: string): SearchAnswer {
  const rankOf = rankingBy(text);
  /** Bucketed by rank, in cluster order. Sorting thousands of matches by name would block the event loop. */
  const found: Put[][] = [];
  const consider = (name: string, around: string, put: Put): void => {
    const rank = rankOf(toTarget(name, around));
    if (rank !== null) (found[rank] ??= []).push(put);
  };
  for (const { view, members } of clusters) {
    const { snapshot } = view();
    const { key: cluster, name: clusterName } = snapshot.cluster;
    for (const { server_name: name } of snapshot.members) {
      consider(name, `${clusterName} members`, (answer) => answer.members.push({ cluster, name }));
    }
    for (const { name, project, location } of members.instances.all() ?? []) {
      consider(name, `${location} ${clusterName} ${project} instances`, (answer) =>
        answer.instances.push({ cluster, name, project, location }),
      );
    }
  }
  const fitting = found.flat();
  const answer: SearchAnswer = { members: [], instances: [], more: 0 };
  for (const put of fitting.slice(0, MOST_FOUND)) put(answer);
  return { ...answer, more: Math.max(0, fitting.length - MOST_FOUND) };
}
