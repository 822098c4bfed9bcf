import { useMutation } from '@tanstack/react-query';
import { explainProblem } from '~domain/instances/why-stopped.ts';
import { textParam } from '~domain/problems/kind.ts';
import { instanceError, openRecordOf } from '~domain/problems/kinds/instances.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { SECOND_MS } from '~domain/time.ts';
import type { InstanceProblem, InstanceRef } from '~wire/instance-problem.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { dismissProblem } from '#web/core/api/instance-queries.ts';
import { useAt } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { focusMain } from '#web/lib/focus-main.ts';
import { formatBetween, formatInstant } from '#web/lib/time/instant.ts';
import { Failure } from '#web/ui/Failure.tsx';
import { GatedButton } from '#web/ui/GatedButton.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { onMember } from './InstanceState.tsx';

type OpenProblemProps = {
  problem: InstanceProblem;
  /** The cluster's recorded problems, which hold the likely cause of an error. */
  records?: readonly ProblemRecord[] | undefined;
  nowMs: number;
};

/** Says since when the instance has its problem, where, and why. */
export function OpenProblem({ problem, records, nowMs }: OpenProblemProps) {
  const live = useAt() === 'live';
  const zone = useZone();
  const { since, lastRunningAtMs, member, watched } = problem;
  const error = problem.kind === 'error' ? openRecordOf(problem, records) : undefined;
  const start =
    lastRunningAtMs === undefined || since.atMs - lastRunningAtMs < SECOND_MS
      ? `${since.witnessed ? '' : 'before '}${formatInstant(since.atMs, zone, nowMs)}`
      : `a time ${formatBetween(lastRunningAtMs, since.atMs, zone)}`;
  return (
    <p role="group" aria-label="Open problem">
      Since {start}
      {since.witnessed && `, ${formatDuration(nowMs - since.atMs)} ago`}
      {onMember(member, ', on ')}.{' '}
      <UntrustedText text={explainProblem(problem, error ? textParam(error, 'fullPool') : '')} full />
      {live && error?.state === 'present' && (
        <UntrustedText prefix=" " text={instanceError.nextStep?.(error) ?? ''} />
      )}
      {!watched && ' This is only a notice, because the instance is not watched.'}
    </p>
  );
}

type DismissButtonProps = {
  cluster: string;
  problem: InstanceRef;
  what?: 'problem' | 'backupFailure';
  isOperator: boolean;
};

export function DismissButton({ cluster, problem, what = 'problem', isOperator }: DismissButtonProps) {
  const dismissal = useMutation(dismissProblem(cluster, problem, what));
  return (
    <>
      <GatedButton
        look="tool"
        disabledReason={isOperator ? null : 'Only operators can dismiss problems.'}
        disabled={dismissal.isPending || dismissal.isSuccess}
        // The button disappears with its problem.
        onClick={() => dismissal.mutate(undefined, { onSuccess: () => focusMain({ preventScroll: true }) })}
      >
        {what === 'problem' ? 'Dismiss' : 'Dismiss notice'}
      </GatedButton>
      <Failure of={dismissal.error} className="order-last w-full" />
    </>
  );
}
