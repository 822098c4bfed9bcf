import { useQuery } from '@tanstack/react-query';
import { useLocation } from 'react-router';
import { clustersQuery } from '#web/core/api/queries.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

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
      <p>Walls:</p>
      <ul aria-label="Walls" className="contents">
        {clusters.slice(0, MAX_LINKS).map(({ key, name }) => (
          <li key={key} className="max-w-[14em] min-w-0">
            <TextLink
              to={{ pathname: `/wall/${encodeURIComponent(key)}`, search }}
              look="inline"
              className="one-line block"
            >
              <UntrustedText text={name} />
            </TextLink>
          </li>
        ))}
        {rest > 0 && (
          <li>
            and {rest} more {rest === 1 ? 'wall' : 'walls'}
          </li>
        )}
      </ul>
    </div>
  );
}
