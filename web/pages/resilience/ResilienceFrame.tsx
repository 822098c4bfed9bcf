import type { ReactNode } from 'react';
import { Link, useParams, useSearchParams } from 'react-router';
import { ClusterTitle } from '../../components/ClusterTitle.tsx';
import { useDashboard } from '../../components/useDashboard.ts';
import { useLevelTitle } from '../../components/useLevelIcon.ts';
import { EmptyState } from '../../ui/EmptyState.tsx';
import { Tab, Tabs } from '../../ui/Tabs.tsx';
import { useAt, withAt } from '../../url/at.tsx';
import { usePaths } from '../../url/paths.ts';

type ResilienceFrameProps = { tab: 'failures' | 'maintenance'; pageTitle: string; children: ReactNode };

/** The heading and tabs of the resilience and maintenance pages. */
export function ResilienceFrame({ tab, pageTitle, children }: ResilienceFrameProps) {
  const { cluster = '' } = useParams();
  const paths = usePaths();
  const { view, verdict } = useDashboard(cluster);
  const { name } = view.snapshot.cluster;
  const isHistorical = useAt() !== 'live';
  useLevelTitle(verdict.level, pageTitle, name);
  return (
    <main className="flex flex-col gap-3">
      <div className="flex flex-col gap-1">
        <ClusterTitle cluster={name} title="Resilience" />
        <Tabs label="Resilience">
          <Tab to={paths.resilience(cluster)} isCurrent={tab === 'failures'}>
            Failures
          </Tab>
          <Tab to={paths.maintenance(cluster)} isCurrent={tab === 'maintenance'}>
            Maintenance
          </Tab>
        </Tabs>
      </div>
      {tab === 'maintenance' && isHistorical ? <LiveOnly /> : children}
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
