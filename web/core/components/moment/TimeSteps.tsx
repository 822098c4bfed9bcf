import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link, useSearchParams } from 'react-router';
import { describeChange } from '~domain/activity/change.ts';
import type { ClusterResponse } from '~wire/api.ts';
import type { RecordedChange } from '~wire/change.ts';
import { formatInstant } from '../../../lib/time/instant.ts';
import { Icon } from '../../../ui/Icon.tsx';
import { nextChangeQuery } from '../../api/next-change.ts';
import { clusterQuery } from '../../api/queries.ts';
import { withAt } from '../../url/at.tsx';
import { useZone } from '../../url/display.tsx';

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
  const { data: next } = useQuery({
    ...nextChangeQuery(cluster ?? '', {
      atMs,
      firstMs: view?.moment?.firstMs ?? null,
      nowMs: presentMs,
      last: now?.changes[0]?.id ?? null,
    }),
    enabled: view !== undefined,
  });
  const previous = view?.changes.find((change) => change.atMs < atMs);
  return (
    <nav
      aria-label="Time navigation"
      className="flex items-stretch divide-x divide-current/30 rounded-sm border border-current/45 text-sm"
    >
      {cluster !== null && (
        <ChangeStep change={previous ?? null} presentMs={presentMs} which="Previous">
          <Icon name="left" />
        </ChangeStep>
      )}
      {STEPS.map(({ byMs, label }) => (
        <Step key={byMs} toMs={atMs + byMs} presentMs={presentMs}>
          {label}
        </Step>
      ))}
      {cluster !== null && (
        <ChangeStep change={next ?? null} presentMs={presentMs} which="Next">
          <Icon name="right" />
        </ChangeStep>
      )}
    </nav>
  );
}

const stepClass = 'flex h-8 items-center gap-1 px-2 whitespace-nowrap';

type StepProps = {
  toMs: number;
  presentMs: number;
  /** The accessible name, for a button that shows only an icon. */
  label?: string;
  children: ReactNode;
};

/**
 * A link to another time. It replaces the browser history entry, so that Back does not revisit every step.
 */
function Step({ toMs, presentMs, label, children }: StepProps) {
  const [params] = useSearchParams();
  return (
    <Link
      to={{ search: withAt(params, toMs < presentMs ? toMs : 'live').toString() }}
      replace
      preventScrollReset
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
  which: 'Previous' | 'Next';
  children: ReactNode;
};

function ChangeStep({ change, presentMs, which, children }: ChangeStepProps) {
  const zone = useZone();
  if (change === null) {
    return (
      <span aria-hidden="true" className={`${stepClass} opacity-40`}>
        {children}
      </span>
    );
  }
  const description = `${change.member ?? ''} ${describeChange(change)}`.trim();
  return (
    <Step
      toMs={change.atMs}
      presentMs={presentMs}
      label={`${which} change: ${description}, ${formatInstant(change.atMs, zone, presentMs)}`}
    >
      {children}
    </Step>
  );
}
