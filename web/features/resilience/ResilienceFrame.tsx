import type { ReactNode } from 'react';
import { Link, useParams, useSearchParams } from 'react-router';
import { ClusterTitle } from '../../core/components/ClusterTitle.tsx';
import { useLevelTitle } from '../../core/components/frame/useLevelIcon.ts';
import { useDashboard } from '../../core/components/useDashboard.ts';
import { useAt, withAt } from '../../core/url/at.tsx';
import { EmptyState } from '../../ui/EmptyState.tsx';

type ResilienceFrameProps = {
  title: string;
  isLiveOnly?: boolean;
  hasHeadline?: boolean;
  children: ReactNode;
};

/** The heading of the resilience and maintenance pages. */
export function ResilienceFrame({
  title,
  isLiveOnly = false,
  hasHeadline = false,
  children,
}: ResilienceFrameProps) {
  const { cluster = '' } = useParams();
  const { view, verdict } = useDashboard(cluster);
  const { name } = view.snapshot.cluster;
  const isHistorical = useAt() !== 'live';
  useLevelTitle(verdict.level, title, name);
  return (
    <main className="flex flex-col gap-3">
      {hasHeadline ? (
        <h1 className="-mb-2 text-sm text-soft">{title}</h1>
      ) : (
        <ClusterTitle cluster={name} title={title} />
      )}
      {isLiveOnly && isHistorical ? <LiveOnly /> : children}
    </main>
  );
}

function LiveOnly() {
  const [params] = useSearchParams();
  return (
    <EmptyState
      title="Maintenance is not available for an earlier time"
      action={
        <Link
          to={{ search: withAt(params, 'live').toString() }}
          className="text-accent underline underline-offset-3"
        >
          Show current and past runs
        </Link>
      }
    >
      Plans and commands apply to the current state of the cluster.
    </EmptyState>
  );
}
