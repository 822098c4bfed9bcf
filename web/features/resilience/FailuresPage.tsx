import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';
import { isStandalone } from '~domain/members/standalone.ts';
import type { Resilience } from '~features/resilience/wire/resilience.ts';
import { prefetchLoader } from '#web/core/api/prefetch-loader.ts';
import { NoHistory } from '#web/core/components/moment/NoHistory.tsx';
import { TONES } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useAt } from '#web/core/url/at.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { ButtonLink } from '#web/ui/Button.tsx';
import { Collapsible } from '#web/ui/Collapsible.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Message } from '#web/ui/Message.tsx';
import { Notice } from '../actions/dialog/Notice.tsx';
import { resilienceQuery } from './api/resilience.ts';
import { AssumptionsPanel } from './AssumptionsPanel.tsx';
import { CapacityPanel } from './CapacityPanel.tsx';
import { FindingsPanel } from './FindingsPanel.tsx';
import { NeedsCluster } from './NeedsCluster.tsx';
import { Pending } from './Pending.tsx';
import { ResilienceFrame } from './ResilienceFrame.tsx';
import { ScenariosPanel } from './ScenariosPanel.tsx';
import { ServerFindings } from './ServerFindings.tsx';
import { shapeOfScenario, worstFirst } from './severity.ts';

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
      {isStandalone(snapshot) ? (
        <>
          <NeedsCluster subject="Resilience">
            This page predicts which instances other servers can take over after a failure. If this server
            fails, all of its instances are down until it is back.
          </NeedsCluster>
          <ServerFindings cluster={snapshot.cluster.key} />
        </>
      ) : query.data === undefined ? (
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
  const [worst] = worstFirst(scenarios.filter(({ kind }) => kind === 'member'));
  const isOutdated = stale || error !== null;
  return (
    <div data-stale={isOutdated || undefined} className="flex flex-col gap-3">
      {error !== null && !stale && (
        <Notice shape="attention" title="The prediction could not be refreshed.">
          <Message text={error.message} /> Retrying automatically.
        </Notice>
      )}
      <section
        aria-label="Prediction"
        className={`${TONES[worst === undefined ? 'unknown' : shapeOfScenario(worst)]} rounded-md border border-line border-l-4 border-l-(--glow) bg-surface py-3.5 pr-5 pl-4`}
      >
        <p className="text-verdict font-medium tracking-[-0.012em] text-pretty">
          <Message text={resilience.summary} />
        </p>
        <p className="text-soft md:text-lg">
          {isOutdated ? 'Outdated prediction' : 'Prediction'} from data of{' '}
          <Timestamp atMs={observedAtMs} nowMs={nowMs} />
        </p>
      </section>
      <ScenariosPanel scenarios={scenarios} instancesReadable={resilience.instancesReadable} />
      <FindingsPanel findings={findings} />
      <div className="rounded-md border border-line bg-surface *:first:border-0 [&_section]:border-0">
        {capacity.length > 0 && (
          <Collapsible title="Memory per member">
            <CapacityPanel capacity={capacity} />
          </Collapsible>
        )}
        <Collapsible title="Assumptions">
          <AssumptionsPanel healing={resilience.healing} limits={resilience.limits} />
        </Collapsible>
      </div>
    </div>
  );
}
