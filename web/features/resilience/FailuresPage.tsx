import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';
import type { Resilience } from '~features/resilience/wire/resilience.ts';
import { prefetchLoader } from '../../core/api/prefetch-loader.ts';
import { resilienceQuery } from './api/resilience.ts';
import { Notice } from '../actions/dialog/Notice.tsx';
import { NoHistory } from '../../core/components/moment/NoHistory.tsx';
import { Timestamp } from '../../core/components/time/Timestamp.tsx';
import { useDashboard } from '../../core/components/useDashboard.ts';
import { Badge } from '../../ui/Badge.tsx';
import { ButtonLink } from '../../ui/Button.tsx';
import { EmptyState } from '../../ui/EmptyState.tsx';
import { Message } from '../../ui/Message.tsx';
import { useAt } from '../../core/url/at.tsx';
import { usePaths } from '../../core/url/paths.ts';
import { Pending } from './Pending.tsx';
import { ResilienceFrame } from './ResilienceFrame.tsx';
import { AssumptionsPanel } from './AssumptionsPanel.tsx';
import { CapacityPanel } from './CapacityPanel.tsx';
import { FindingsPanel } from './FindingsPanel.tsx';
import { ScenariosPanel } from './ScenariosPanel.tsx';

export const loadFailures = prefetchLoader(({ queryClient, cluster, at }) => [
  queryClient.prefetchQuery(resilienceQuery(cluster, at)),
]);

/** Predicts what the failure of each member would cost. */
export function FailuresPage() {
  const { cluster = '' } = useParams();
  const { moment, snapshot } = useDashboard(cluster).view;
  const query = useQuery(resilienceQuery(cluster, useAt()));
  if (moment?.state === 'before')
    return <NoHistory firstMs={moment.firstMs} cluster={snapshot.cluster.name} />;
  return (
    <ResilienceFrame title="Resilience">
      {query.data === undefined ? (
        <Pending query={query} subject="the prediction" />
      ) : (
        <Prediction resilience={query.data} error={query.error} />
      )}
    </ResilienceFrame>
  );
}

function Prediction({ resilience, error }: { resilience: Resilience; error: Error | null }) {
  const { cluster = '' } = useParams();
  const { nowMs, stale } = useDashboard(cluster);
  const paths = usePaths();
  const { observedAtMs, scenarios, capacity, findings } = resilience;
  if (observedAtMs === null)
    return (
      <EmptyState
        title="No prediction"
        action={<ButtonLink to={paths.cluster(cluster)}>Check the connection</ButtonLink>}
      >
        <Message text={resilience.summary} />
      </EmptyState>
    );
  const isOutdated = stale || error !== null;
  return (
    <div data-stale={isOutdated || undefined} className="flex flex-col gap-3">
      {error !== null && !stale && (
        <Notice shape="attention" title="The prediction could not be refreshed.">
          <Message text={error.message} /> Retrying automatically.
        </Notice>
      )}
      <div className="flex flex-wrap items-center justify-between gap-x-6 gap-y-1 py-1">
        <p className="min-w-0 text-lg font-medium text-pretty">
          <Message text={resilience.summary} />
        </p>
        <p className="flex items-center gap-2 text-sm text-soft">
          <Badge>{isOutdated ? 'Outdated prediction' : 'Prediction'}</Badge>{' '}
          <span>
            from data of <Timestamp atMs={observedAtMs} nowMs={nowMs} />
          </span>
        </p>
      </div>
      <div className="grid grid-cols-[minmax(0,1fr)] items-start gap-3 xl:grid-cols-[minmax(0,1fr)_24rem]">
        <div className="flex flex-col gap-3">
          <ScenariosPanel scenarios={scenarios} instancesReadable={resilience.instancesReadable} />
          {capacity.length > 0 && <CapacityPanel capacity={capacity} />}
        </div>
        <div className="flex flex-col gap-3">
          <FindingsPanel findings={findings} />
          <AssumptionsPanel healing={resilience.healing} limits={resilience.limits} />
        </div>
      </div>
    </div>
  );
}
