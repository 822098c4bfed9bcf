import { useQuery } from '@tanstack/react-query';
import { Link, useParams } from 'react-router';
import { keyOf } from '../../api/queries.ts';
import { useDashboard } from '../../components/useDashboard.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { useAt } from '../../url/at.tsx';
import { usePaths } from '../../url/paths.ts';

/** Links to the resilience page. The prediction loads after the first paint, into a line of fixed height. */
export function ResilienceLine() {
  const { cluster = '' } = useParams();
  const at = useAt();
  const { stale } = useDashboard(cluster);
  const { data, isError } = useQuery({
    queryKey: keyOf(at, 'cluster', cluster, 'resilience', 'summary'),
    // The dynamic import keeps the schemas out of the initial bundle.
    queryFn: async ({ signal }) =>
      (await import('../../api/resilience.ts')).fetchSummary(cluster, at, signal),
    gcTime: 0,
  });
  return (
    <p className="-mt-1.5 flex w-full min-w-0 gap-2.5 text-sm whitespace-nowrap text-soft">
      <Link to={usePaths().resilience(cluster)} className="text-accent underline underline-offset-3">
        What if a member fails?
      </Link>
      {data !== undefined && !isError && !stale && (
        <>
          <UntrustedText text={data.summary} className="one-line" />
          {data.findingCount > 0 && (
            <span className="text-faint max-sm:hidden">
              {data.findingCount} {data.findingCount === 1 ? 'finding' : 'findings'}
            </span>
          )}
        </>
      )}
    </p>
  );
}
