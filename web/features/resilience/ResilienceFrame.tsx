import type { ReactNode } from 'react';
import { useParams, useSearchParams } from 'react-router';
import { ClusterTitle } from '../../core/components/ClusterTitle.tsx';
import { useLevelTitle } from '../../core/components/frame/useLevelIcon.ts';
import { useDashboard } from '../../core/components/useDashboard.ts';
import { useAt, withAt } from '../../core/url/at.tsx';
import { ButtonLink } from '../../ui/Button.tsx';
import { EmptyState } from '../../ui/EmptyState.tsx';

type ResilienceFrameProps = { title: string; isLiveOnly?: boolean; children: ReactNode };

/** The heading of the resilience and maintenance pages. */
export function ResilienceFrame({ title, isLiveOnly = false, children }: ResilienceFrameProps) {
  const { cluster = '' } = useParams();
  const { view, verdict } = useDashboard(cluster);
  const { name } = view.snapshot.cluster;
  const isHistorical = useAt() !== 'live';
  useLevelTitle(verdict.level, title, name);
  return (
    <main className="flex flex-col gap-3">
      {!isLiveOnly ? (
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
  const search = withAt(params, 'live').toString();
  return (
    <EmptyState
      title="Maintenance is not available for an earlier time"
      action={<ButtonLink to={{ search }}>Show current and past runs</ButtonLink>}
    >
      Plans and commands apply to the current state of the cluster.
    </EmptyState>
  );
}
