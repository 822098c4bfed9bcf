import { type QueryClient, useSuspenseQuery } from '@tanstack/react-query';
import { type LoaderFunction, useParams } from 'react-router';
import { formatPreciseDuration } from '~domain/text/duration.ts';
import { DAY_MS, MINUTE_MS } from '~domain/time.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { clusterInstancesQuery } from '#web/core/api/member-queries.ts';
import { prefetchLoader } from '#web/core/api/prefetch-loader.ts';
import { clusterQuery } from '#web/core/api/queries.ts';
import { ClusterTitle } from '#web/core/components/ClusterTitle.tsx';
import { TimeField } from '#web/core/components/moment/TimeField.tsx';
import type { At } from '#web/core/url/at.tsx';
import { useParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { Button, ButtonLink } from '#web/ui/Button.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { type ComparedTimes, COMPARED } from '../url/compare.ts';
import { ComparisonSide } from './ComparisonSide.tsx';
import { Differences } from './Differences.tsx';
import { InstanceChanges } from './InstanceChanges.tsx';
import { useSide } from './useSide.ts';

const prefetchInstances = prefetchLoader(({ queryClient, cluster, params }) => {
  const { before, after } = COMPARED.read(params);
  if (before === null) return [];
  return [before, after].map((at) => queryClient.prefetchQuery(clusterInstancesQuery(cluster, at)));
});

export const loadCompare =
  (queryClient: QueryClient): LoaderFunction =>
  async (args) => {
    const { cluster = '' } = args.params;
    const { before, after } = COMPARED.read(new URL(args.request.url).searchParams);
    const times = before === null ? [after] : [before, after];
    await Promise.all([
      ...times.map((at) => queryClient.ensureQueryData(clusterQuery(cluster, at))),
      prefetchInstances(queryClient)(args),
    ]);
    return null;
  };

/** Compares a cluster's state at two times. */
export function ComparePage() {
  const { cluster = '' } = useParams();
  // Each change adds a browser history entry, so Back returns to the previous comparison.
  const [compared, setCompared] = useParam(COMPARED, { preventScrollReset: true });
  const { data: now } = useSuspenseQuery(clusterQuery(cluster));
  usePageTitle('Compare', now.snapshot.cluster.name);
  return (
    <main className="flex w-full flex-1 flex-col gap-4">
      <ClusterTitle cluster={now.snapshot.cluster.name} title="Compare two times" />
      {compared.before === null ? (
        <TimePrompt onChoose={(before) => setCompared({ ...compared, before })} />
      ) : (
        <Comparison
          cluster={cluster}
          before={compared.before}
          after={compared.after}
          onChange={setCompared}
        />
      )}
    </main>
  );
}

type ComparisonProps = {
  cluster: string;
  before: number;
  after: At;
  onChange(compared: ComparedTimes): void;
};

function Comparison({ cluster, before, after, onChange }: ComparisonProps) {
  const paths = usePaths();
  const presentMs = useNow('live');
  const sides = { cluster, before: useSide(cluster, before), after: useSide(cluster, after) };
  const range = { fromMs: before, toMs: after === 'live' ? presentMs : after };
  const unrecorded = [sides.before, sides.after].some(({ view }) => view.moment?.state === 'before');
  return (
    <>
      <div className="grid gap-4 md:grid-cols-2">
        <ComparisonSide
          title="Before"
          cluster={cluster}
          at={before}
          onGo={(atMs) => onChange({ before: atMs, after })}
        />
        <ComparisonSide
          title="After"
          cluster={cluster}
          at={after}
          onGo={(at) => onChange({ before, after: at })}
        />
      </div>
      <p className="flex flex-wrap items-baseline gap-x-4 text-soft">
        <span>{formatPreciseDuration(range.toMs - range.fromMs)} apart</span>
        {range.fromMs < range.toMs && !unrecorded && (
          <TextLink to={paths.timeline(cluster, { period: range })}>View timeline for this range</TextLink>
        )}
      </p>
      {unrecorded ? (
        <div className="rounded-md border border-line bg-surface">
          <EmptyState
            title="Nothing to compare"
            action={
              <ButtonLink to={paths.timeline(cluster, { period: 'all' })}>
                Show the recorded history
              </ButtonLink>
            }
          >
            There is no data for one of the two times, so they cannot be compared.
          </EmptyState>
        </div>
      ) : (
        <>
          <InstanceChanges {...sides} />
          <Differences {...sides} />
        </>
      )}
    </>
  );
}

const SHORTCUTS = [
  { label: '1 hour ago', ms: 60 * MINUTE_MS },
  { label: '24 hours ago', ms: DAY_MS },
  { label: '7 days ago', ms: 7 * DAY_MS },
];

/** Shown when the URL has no `before` time. */
function TimePrompt({ onChoose }: { onChoose(atMs: number): void }) {
  const nowMs = useNow('live');
  return (
    <section
      aria-label="Time to compare with"
      className="flex flex-col gap-3 rounded-md border border-line bg-surface px-5 py-4"
    >
      <p className="text-soft">
        Choose a time to compare with now. You can also select a range on the timeline and compare its start
        and end.
      </p>
      <div className="flex flex-wrap items-start gap-x-6 gap-y-3">
        <TimeField onGo={onChoose} />
        <div className="flex flex-wrap gap-2">
          {SHORTCUTS.map(({ label, ms }) => (
            <Button key={label} onClick={() => onChoose(nowMs - (nowMs % 1000) - ms)}>
              {label}
            </Button>
          ))}
        </div>
      </div>
    </section>
  );
}
