import type { ReactNode } from 'react';
import { useParams } from 'react-router';
import { holdReason } from '~domain/maintenance/maintenance-run.ts';
import { formatPreciseDuration } from '~domain/text/duration.ts';
import type { MaintenanceRun } from '~wire/maintenance-run.ts';
import { Sentence } from '#web/core/components/Sentence.tsx';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { latestActionOf } from '#web/features/actions/runs/maintenance-actions.ts';
import { RunFailure } from '#web/features/actions/runs/RunFailure.tsx';
import { ErrorDetails } from '#web/ui/ErrorDetails.tsx';
import { Message } from '#web/ui/Message.tsx';
import { Meter } from '#web/ui/Meter.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { GateList, isBlocking } from '../GateList.tsx';
import { RUN_STATES } from '../run-state.ts';
import { Warnings } from '../Warnings.tsx';
import { headlineOf } from './headline.ts';

type RunHeaderProps = {
  run: MaintenanceRun;
  stale: boolean;
  nowMs: number;
  commands: ReactNode;
  children: ReactNode;
};

export function RunHeader({ run, stale, nowMs, commands, children }: RunHeaderProps) {
  const { cluster = '' } = useParams();
  const { actions = [] } = useDashboard(cluster).view.snapshot;
  const index = run.members.findIndex(({ name }) => name === run.current);
  const member = run.members[index];
  const isReady = run.state === 'running' && member?.step === 'ready' && run.host === undefined;
  const { label, shape } = stale
    ? ({ label: 'Status unknown', shape: 'unknown' } as const)
    : run.pause === null && holdReason(run) !== null
      ? ({ label: 'Not ready', shape: 'attention' } as const)
      : run.host === 'overdue'
        ? ({ label: 'Action needed', shape: 'attention' } as const)
        : RUN_STATES[run.state];
  const headline = headlineOf(run);
  // An outdated "ready" must not invite a reboot: the member may be back in service.
  const { title, detail } = stale
    ? {
        title: 'The state of this run is unknown.',
        detail: `Do not reboot a host until it is known again. Last known: ${headline.title}`,
      }
    : headline;
  const action = stale || member === undefined ? undefined : latestActionOf(run.id, actions);
  const hasFailed =
    run.pause?.kind === 'failure' && (action?.state === 'failed' || action?.state === 'unknown');
  const progress = action?.state === 'running' ? action.progress : null;
  const gates =
    member?.gates.filter((gate) => run.pause?.kind === 'gate' || (!stale && isBlocking(gate))) ?? [];
  const tint = stale ? 'hatched' : isReady ? '[--tint:18%]' : '';
  return (
    <section
      aria-label="Run status"
      className={`${TONES[shape]} ${tint} tint-tone flex flex-col gap-3 rounded-md border border-line border-l-[6px] border-l-(--glow) py-3.5 pr-5 pl-[0.9375rem]`}
    >
      {/* Above the status, whose height changes with every command. */}
      {commands}
      <div className="flex flex-col gap-1">
        <p className="flex flex-wrap items-center gap-x-2.5">
          <StatusShape shape={shape} className="size-4" />
          <span className="font-semibold text-tone">{isReady && !stale ? 'Action needed' : label}</span>{' '}
          <span className="text-sm text-soft">
            {member !== undefined && `Member ${index + 1} of ${run.members.length} · `}
            Started <Timestamp atMs={run.startedAtMs} nowMs={nowMs} />
            <UntrustedText prefix=" by " text={run.by} />
            {run.endedAtMs !== null && ` · Took ${formatPreciseDuration(run.endedAtMs - run.startedAtMs)}`}
          </span>
        </p>
        <div role="status" className="flex flex-col gap-1">
          <h2
            className={`font-medium tracking-[-0.012em] ${(isReady || holdReason(run) !== null) && !stale ? 'text-verdict' : 'text-xl'}`}
          >
            <Sentence text={title} members={member === undefined ? [] : [member.name]} />
          </h2>
          <p className="max-w-[90ch] text-pretty text-soft empty:hidden md:text-lg">
            <Message text={detail} />
          </p>
        </div>
      </div>
      {progress !== null && progress.total > 0 && (
        <p className="flex items-center gap-3 text-soft">
          <Meter share={progress.done / progress.total} className="w-40" />
          {progress.done} of {progress.total} instances
        </p>
      )}
      {hasFailed && <RunFailure run={action} inMaintenance />}
      {gates.length > 0 && <GateList gates={gates} />}
      {!stale && <Warnings warnings={run.warnings} />}
      {run.storeWarning !== undefined && (
        <p role="alert" className="max-w-[90ch] font-medium">
          {run.storeWarning}
        </p>
      )}
      {children}
      {!stale && <ErrorDetails message={run.pause?.error ?? null} />}
    </section>
  );
}
