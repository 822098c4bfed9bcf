import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { clustersQuery } from '../api/queries.ts';
import { usePaths } from '../url/paths.ts';

/** Links to all configured clusters. */
export function KnownClusters() {
  const paths = usePaths();
  const { data } = useQuery(clustersQuery());
  const clusters = data?.clusters ?? [];
  if (clusters.length === 0) {
    return (
      <p>
        <Link to={paths.home}>Go to the home page</Link>
      </p>
    );
  }
  return (
    <>
      <p>{clusters.length === 1 ? 'Go to the cluster:' : 'Go to a cluster:'}</p>
      <ul className="flex flex-wrap gap-x-5 gap-y-1">
        {clusters.map((cluster) => (
          <li key={cluster.key} className="min-w-0">
            <Link to={paths.cluster(cluster.key)}>
              <UntrustedText text={cluster.name} />
            </Link>
          </li>
        ))}
      </ul>
    </>
  );
}
