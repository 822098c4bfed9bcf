import { useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { textParam } from '~domain/problems/kind.ts';
import { instanceError, openRecordOf } from '~domain/problems/kinds/instances.ts';
import type { InstanceProblem } from '~wire/instance-problem.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { dismissProblem } from '../../api/instance-queries.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { Timestamp } from '../../components/time/Timestamp.tsx';
import { Button } from '../../../ui/Button.tsx';
import { Failure } from '../../../ui/Failure.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { useAt } from '../../url/at.tsx';
import { operationNoun } from '~domain/instances/instance-requests.ts';

type OpenProblemProps = {
  cluster: string;
  problem: InstanceProblem;
  /** The cluster's recorded problems, which hold the likely cause of an error. */
  records?: readonly ProblemRecord[] | undefined;
  isOperator: boolean;
  nowMs: number;
};

/** Describes the instance's open problem and lets operators dismiss it. */
export function OpenProblem({ cluster, problem, records, isOperator, nowMs }: OpenProblemProps) {
  const live = useAt() === 'live';
  const dismissal = useMutation(dismissProblem(cluster, problem));
  const error = problem.kind === 'error' ? openRecordOf(problem, records) : undefined;
  const fullPool = error === undefined ? '' : textParam(error, 'fullPool');
  return (
    <div
      role="group"
      aria-label="Open problem"
      className="mt-1.5 flex flex-wrap items-center gap-x-4 gap-y-2 border-t border-line pt-3"
    >
      <div className="flex min-w-0 flex-[1_1_20rem] gap-2.5">
        <StatusShape shape="attention" past={!problem.watched} className="mt-[3px] size-3.5" />
        <p className="min-w-0">
          <span className="font-medium">
            {describeProblem(problem, nowMs)}
            {problem.outOfMemory === true && ' It ran out of memory.'}
            {problem.needs && (
              <>
                {' '}
                It needs the unavailable {problem.needs.kind} <UntrustedText text={problem.needs.name} />.
              </>
            )}
            {fullPool !== '' && (
              <>
                {' '}
                Storage pool <UntrustedText text={fullPool} /> probably ran out of space.
              </>
            )}
          </span>
          {live && error?.state === 'present' && (
            <span className="block">
              <UntrustedText text={instanceError.nextStep?.(error) ?? ''} />
            </span>
          )}
          <span className="block text-sm text-soft">
            {problem.watched
              ? 'This problem affects the cluster status.'
              : 'This is only a notice, because the instance is not watched.'}
            {live && !isOperator && ' Only operators can dismiss it.'}
          </span>
        </p>
      </div>
      {live && (
        <Button
          look="tool"
          disabled={!isOperator || dismissal.isPending || dismissal.isSuccess}
          onClick={() => dismissal.mutate()}
        >
          Dismiss
        </Button>
      )}
      <Failure of={dismissal.error} className="w-full" />
    </div>
  );
}

const CAUSES = { healing: 'automatic evacuation', evacuate: 'evacuation', restore: 'restore' } as const;

function describeProblem(
  { kind, member, since, lastRunningAtMs, restarts, cause, unresponsive, operation }: InstanceProblem,
  nowMs: number,
): ReactNode {
  const time = (atMs: number): ReactNode => <Timestamp atMs={atMs} nowMs={nowMs} />;
  const start = (
    <>
      {!since.witnessed && 'before '}
      {time(since.atMs)}
    </>
  );
  if (kind !== 'error' && cause !== undefined && cause.kind !== 'outage')
    return (
      <>
        Still stopped after the {cause.failed && 'failed '}
        {CAUSES[cause.kind]} of <UntrustedText text={cause.member} />.
      </>
    );
  switch (kind) {
    case 'frozen':
      return <>Frozen since {start}. No request or running operation explains it.</>;
    case 'stopped':
      if (operation !== undefined)
        return (
          <>
            Stopped since {start}, because its {operationNoun(operation.description)}{' '}
            {operation.error === null ? (
              'did not finish.'
            ) : (
              <UntrustedText prefix="failed: " text={operation.error} />
            )}
          </>
        );
      return lastRunningAtMs === undefined ? (
        <>
          Stopped {since.witnessed && 'at '}
          {start} without a request.
        </>
      ) : (
        <>
          Stopped between {time(lastRunningAtMs)} and {time(since.atMs)}. No request was seen.
        </>
      );
    case 'not-restarted':
      return (
        <>
          Did not come back after <UntrustedText text={cause?.member ?? member} /> restarted. Down since{' '}
          {start}.
        </>
      );
    case 'error':
      return (
        <>
          {unresponsive ? 'Unresponsive' : 'In error'} since {start}, although its member is healthy.
        </>
      );
    case 'restart-loop':
      return (
        <>
          Restarted {restarts === undefined ? 'repeatedly' : `${restarts} times`} without a request since{' '}
          {start}.
        </>
      );
  }
}
