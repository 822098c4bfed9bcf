import { useQuery } from '@tanstack/react-query';
import { Link, useLocation } from 'react-router';
import { clustersQuery } from '../../../core/api/queries.ts';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';

/** More links would leave no room for the error message. */
const MAX_LINKS = 6;

/** Links to the wall of each configured cluster, preserving the current URL parameters. */
export function WallClusterLinks() {
  const { search } = useLocation();
  const { data } = useQuery(clustersQuery());
  const clusters = data?.clusters ?? [];
  if (clusters.length === 0) return null;
  const rest = clusters.length - MAX_LINKS;
  return (
    <div className="flex flex-wrap gap-x-[0.75em]">
      <p>Clusters:</p>
      <ul aria-label="Walls" className="contents">
        {clusters.slice(0, MAX_LINKS).map(({ key, name }) => (
          <li key={key} className="max-w-[14em] min-w-0">
            <Link
              to={{ pathname: `/wall/${encodeURIComponent(key)}`, search }}
              className="one-line block text-accent underline underline-offset-[0.15em]"
            >
              <UntrustedText text={name} />
            </Link>
          </li>
        ))}
        {rest > 0 && <li>and {rest} more</li>}
      </ul>
    </div>
  );
}
