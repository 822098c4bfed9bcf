import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link, useSearchParams } from 'react-router';
import { describeObservedChange } from '~domain/activity/change.ts';
import type { ClusterResponse } from '~wire/api.ts';
import type { RecordedChange } from '~wire/change.ts';
import { nextChangeQuery } from '#web/core/api/next-change.ts';
import { clusterQuery } from '#web/core/api/queries.ts';
import { withAt } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { formatInstant } from '#web/lib/time/instant.ts';
import { Icon } from '#web/ui/Icon.tsx';
import { type TimeStep, useTimeSteps } from './useTimeSteps.ts';

type TimeStepsProps = {
  atMs: number;
  presentMs: number;
  /** Null on the all-clusters page, which has no previous and next change buttons. */
  cluster: string | null;
  /** The cluster at the selected time. Undefined while loading. */
  view: ClusterResponse | undefined;
};

const STEPS = [
  { byMs: -60_000, label: '−1 min' },
  { byMs: -10_000, label: '−10 s' },
  { byMs: 10_000, label: '+10 s' },
  { byMs: 60_000, label: '+1 min' },
] as const;

/**
 * Buttons that move the selected time by a fixed interval or to the previous or next change. Moving past the
 * current time returns to live data.
 */
export function TimeSteps({ atMs, presentMs, cluster, view }: TimeStepsProps) {
  const { data: now } = useQuery({ ...clusterQuery(cluster ?? ''), enabled: false });
  const client = useQueryClient();
  const take = useTimeSteps();
  const nextQuery = (fromMs: number) =>
    nextChangeQuery(cluster ?? '', {
      atMs: fromMs,
      firstMs: view?.moment?.firstMs ?? null,
      nowMs: presentMs,
      last: now?.changes[0]?.id ?? null,
    });
  const { data: next, isLoading } = useQuery({ ...nextQuery(atMs), enabled: view !== undefined });
  const toNext: TimeStep = async (fromMs) => (await client.fetchQuery(nextQuery(fromMs)))?.atMs;
  const toPrevious: TimeStep = async (fromMs) =>
    changeBefore(await client.ensureQueryData(clusterQuery(cluster ?? '', fromMs)), fromMs)?.atMs;
  return (
    <nav
      aria-label="Time navigation"
      className="flex items-stretch divide-x divide-current/30 rounded-sm border border-current/45 text-sm"
    >
      {cluster !== null && (
        <ChangeStep
          change={changeBefore(view, atMs) ?? null}
          onStep={() => take(toPrevious)}
          presentMs={presentMs}
          which="Previous"
        >
          <Icon name="left" />
        </ChangeStep>
      )}
      {STEPS.map(({ byMs, label }) => (
        <Step
          key={byMs}
          toMs={atMs + byMs}
          onStep={() => take((fromMs) => fromMs + byMs)}
          presentMs={presentMs}
        >
          {label}
        </Step>
      ))}
      {cluster !== null && (
        <ChangeStep
          change={next ?? null}
          isLoading={isLoading}
          onStep={() => take(toNext)}
          presentMs={presentMs}
          which="Next"
        >
          <Icon name="right" />
        </ChangeStep>
      )}
    </nav>
  );
}

const changeBefore = (view: ClusterResponse | undefined, atMs: number): RecordedChange | undefined =>
  view?.changes.find((change) => change.atMs < atMs);

const stepClass = 'flex h-8 items-center gap-1 px-2 whitespace-nowrap';

type StepProps = {
  /** Null while it is being looked up. */
  toMs: number | null;
  presentMs: number;
  /** The accessible name, for a button that shows only an icon. */
  label?: string;
  onStep(): void;
  children: ReactNode;
};

/** A link, so that it can be opened in a new tab. A plain click takes the step instead, as `toMs` may be outdated. */
function Step({ toMs, presentMs, label, onStep, children }: StepProps) {
  const [params] = useSearchParams();
  return (
    <Link
      to={{ search: String(toMs === null ? params : withAt(params, toMs < presentMs ? toMs : 'live')) }}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
        event.preventDefault();
        onStep();
      }}
      aria-label={label}
      title={label}
      className={`${stepClass} hover:bg-surface/15`}
    >
      {children}
    </Link>
  );
}

type ChangeStepProps = {
  change: RecordedChange | null;
  presentMs: number;
  isLoading?: boolean;
  which: 'Previous' | 'Next';
  onStep(): void;
  children: ReactNode;
};

function ChangeStep({ change, presentMs, isLoading = false, which, onStep, children }: ChangeStepProps) {
  const zone = useZone();
  if (change === null && !isLoading) {
    return (
      <span aria-hidden="true" className={`${stepClass} opacity-40`}>
        {children}
      </span>
    );
  }
  const description =
    change &&
    `${change.member ?? ''} ${describeObservedChange(change)}, ${formatInstant(change.atMs, zone, presentMs)}`.trim();
  return (
    <Step
      toMs={change?.atMs ?? null}
      onStep={onStep}
      presentMs={presentMs}
      label={description === null ? `${which} change` : `${which} change: ${description}`}
    >
      {children}
    </Step>
  );
}
