import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';
import { lengthOfRange, presetCovering } from '~domain/chart-range.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { instanceId, instanceLabel } from '~domain/instances/instance.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import { instanceHistoryQuery, instanceSeriesQuery, usageQuery } from '#web/core/api/instance-queries.ts';
import { prefetchLoader } from '#web/core/api/prefetch-loader.ts';
import { SubjectActivity, scopeOfInstance } from '#web/core/components/activity/SubjectActivity.tsx';
import { RangeLinks } from '#web/core/components/charts/RangeLinks.tsx';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { findingsOf } from '#web/core/components/instances/findings.ts';
import { toRows } from '#web/core/components/instances/instance-rows.ts';
import { whyNoUsage } from '#web/core/components/instances/UsageNote.tsx';
import { NoHistory } from '#web/core/components/moment/NoHistory.tsx';
import { QueryStatusNote } from '#web/core/components/QueryStatusNote.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useAt } from '#web/core/url/at.tsx';
import { INSTANCE_RANGE, RANGE_CHOICES } from '#web/core/url/chart-range.ts';
import { useChartWindow } from '#web/core/url/chart-window.ts';
import { Failure } from '#web/ui/Failure.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { InstanceFacts } from './InstanceFacts.tsx';
import { InstanceHeader } from './InstanceHeader.tsx';
import { InstanceNotFound } from './InstanceNotFound.tsx';
import { OutagesPanel } from './OutagesPanel.tsx';
import { PlacementsPanel } from './PlacementsPanel.tsx';
import { UsagePanel } from './UsagePanel.tsx';

export const loadInstance = prefetchLoader(
  ({ queryClient, cluster, project, instance: name, at, params }) => {
    const range = INSTANCE_RANGE.read(params);
    return [
      queryClient.prefetchQuery(instanceHistoryQuery(cluster, { project, name }, range, at)),
      queryClient.prefetchQuery(instanceSeriesQuery(cluster, { project, name }, range, at)),
    ];
  },
);

/** Shows the state and history of one instance at the selected time. */
export function InstancePage() {
  const { cluster = '', project = '', instance: name = '' } = useParams();
  // The previous data stays visible while another range loads. The key discards it for another instance or time.
  return (
    <InstanceView
      key={`${cluster}/${project}/${name}/${useAt()}`}
      cluster={cluster}
      instance={{ project, name }}
    />
  );
}

function InstanceView({ cluster, instance }: { cluster: string; instance: InstanceRef }) {
  const at = useAt();
  const dashboard = useDashboard(cluster);
  const { view, look, briefing, nowMs } = dashboard;
  const { snapshot } = view;
  const charts = useChartWindow(at, nowMs);
  // The state and the outages reach to the viewed time, also if the charts are zoomed in.
  const range = presetCovering(
    charts.fixed ? (at === 'live' ? nowMs : at) - charts.fixed.fromMs : lengthOfRange(charts.range),
  );
  const query = useQuery({
    ...instanceHistoryQuery(cluster, instance, range, at),
    placeholderData: keepPreviousData,
  });
  const history = query.data;
  const value = history?.value ?? null;
  // Without the instance list, the member is unknown, so the readings of all members are searched.
  const readings = useQuery({
    ...usageQuery(cluster, value?.location ?? null, at),
    enabled: value !== null || history?.part.status === 'refused',
  });
  const findings = findingsOf(snapshot, briefing, history?.part, nowMs);
  const own = readings.data?.value?.filter((each) => instanceId(each) === instanceId(instance)) ?? [];
  const [row] = toRows(value === null ? [] : [value], own, findings);
  const usage = row === undefined ? own[0] : row.usage;
  // At a past time, the reading can be from a step in which the instance also ran.
  const stopped =
    row?.status === 'Stopped'
      ? [...(readings.data?.stopped ?? []), ...own].find((each) => instanceId(each) === instanceId(instance))
      : undefined;
  const unsizedPools = (readings.data?.unsizedPools ?? []).filter(
    (pool) => value?.type === 'container' && value.pools?.includes(pool.name),
  );
  useLevelTitle(look, instanceLabel(instance), snapshot.cluster.name);
  if (view.moment?.state === 'before')
    return <NoHistory firstMs={view.moment.firstMs} cluster={snapshot.cluster.name} />;
  if (history === null) return <InstanceNotFound instance={instance} snapshot={snapshot} nowMs={nowMs} />;
  if (history === undefined) {
    return (
      <main className="px-5 py-4">
        <h1 className="text-verdict font-medium">
          <UntrustedText text={instanceLabel(instance)} />
        </h1>
        <QueryStatusNote
          query={query}
          part={undefined}
          topic="instances"
          cluster={snapshot.cluster}
          nowMs={nowMs}
          className="text-soft"
        />
      </main>
    );
  }
  return (
    <main className="flex w-full max-w-[120rem] flex-col gap-4">
      <InstanceHeader
        history={history}
        row={row}
        stale={!findings.isListCurrent}
        usage={usage}
        dashboard={dashboard}
      />
      {!dashboard.proxyLost && <Failure of={query.error} />}
      <div className={`grid items-start gap-4 ${value === null ? '' : 'xl:grid-cols-[minmax(0,1fr)_26rem]'}`}>
        <div className="flex min-w-0 flex-col gap-4">
          <OutagesPanel
            cluster={cluster}
            instance={instance}
            history={history}
            nowMs={nowMs}
            tools={
              charts.fixed ? (
                <p className="ml-auto text-sm text-soft">
                  {RANGE_CHOICES.find((each) => each.value === range)?.title}
                </p>
              ) : (
                <RangeLinks nowMs={nowMs} className="ml-auto" />
              )
            }
          />
          <SubjectActivity
            snapshot={snapshot}
            scope={scopeOfInstance(cluster, qualifiedName(instance))}
            nowMs={nowMs}
            className="max-h-72"
          />
          <UsagePanel
            cluster={cluster}
            instance={instance}
            charts={charts}
            history={history}
            unmeasured={{ isOnZfs: usage?.isOnZfs === true, hasProxy: row?.hasProxy === true, unsizedPools }}
            unavailable={whyNoUsage(readings, at === 'live')}
            isDenied={readings.data?.part.status === 'refused'}
            nowMs={nowMs}
          />

          <PlacementsPanel history={history} nowMs={nowMs} />
        </div>
        {row !== undefined && (
          <InstanceFacts
            instance={row}
            usage={usage}
            stopped={stopped}
            unavailable={readings.isPending ? undefined : whyNoUsage(readings, at === 'live')}
            history={history}
            nowMs={nowMs}
          />
        )}
      </div>
    </main>
  );
}
