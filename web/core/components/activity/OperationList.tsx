import { isFinal, moveTarget } from '~domain/activity/operation.ts';
import { actorOfOperation } from '~domain/activity/operator.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { ActionRun } from '~wire/action.ts';
import type { Operation } from '~wire/operation.ts';
import { useCanAct } from '#web/core/api/useCanAct.ts';
import { progressShare, subjectLabels } from '#web/lib/activity/progress.ts';
import { Meter } from '#web/ui/Meter.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { MemberLink } from '../MemberLink.tsx';
import { RowTools } from '../slots.tsx';
import { Timestamp } from '../time/Timestamp.tsx';

type OperationListProps = {
  operations: readonly Operation[];
  runs: readonly ActionRun[] | undefined;
  cluster: string;
  nowMs: number;
  /** Set on a member's page, so that the list does not repeat the member's name. */
  member?: string;
};

/** Lists those of `operations` that are running. The finished ones only show the target of a move. */
export function OperationList({ operations, runs, cluster, nowMs, member }: OperationListProps) {
  const mayAct = useCanAct(cluster);
  return (
    <ul aria-label="Operations">
      {operations
        .filter((each) => !isFinal(each))
        .map((operation) => {
          const { id, description, status, location, progress, may_cancel, createdAtMs } = operation;
          const share = progressShare(progress);
          const target = moveTarget(operation, operations);
          const run = runs?.find((each) => each.operation === id);
          const operator = run && (run.by ?? 'a Rollcall operator');
          return (
            <li key={id} className="flex flex-col gap-0.5 border-t border-line px-5 py-2 first:border-t-0">
              <p className="flex flex-wrap items-center gap-x-2.5">
                <span className="flex min-w-0 items-baseline gap-x-2.5">
                  <RunningShape />
                  <UntrustedText text={description} className="min-w-0 font-medium" />
                </span>
                <UntrustedText text={subjectLabels(operation).join(', ')} className="min-w-0" />
                {target !== null && (
                  <span>
                    to <MemberLink name={target} />
                  </span>
                )}
                <span className="ml-auto text-sm text-soft">
                  <UntrustedText text={status} />
                </span>
              </p>
              {progress !== null && (
                <p className="flex flex-wrap items-center gap-x-3 pl-[1.375rem] text-sm">
                  {share !== null && <Meter share={share} className="w-40 max-w-full" />}
                  <UntrustedText text={progress} />
                </p>
              )}
              <p className="flex flex-wrap gap-x-3 pl-[1.375rem] text-sm text-faint">
                {createdAtMs !== null && (
                  <span>
                    for {formatDuration(nowMs - createdAtMs)}, since{' '}
                    <Timestamp atMs={createdAtMs} nowMs={nowMs} />
                  </span>
                )}
                {location !== '' && location !== member && (
                  <span>
                    on <MemberLink name={location} />
                  </span>
                )}
                {operation.requestor !== null && (
                  <span title={operation.requestor}>
                    by <UntrustedText text={operator ?? actorOfOperation(operation)} />
                  </span>
                )}
                {may_cancel && mayAct ? (
                  <RowTools kind="operation" operation={operation} />
                ) : (
                  <span>{may_cancel ? 'cancelable' : 'not cancelable'}</span>
                )}
              </p>
            </li>
          );
        })}
    </ul>
  );
}

function RunningShape() {
  return (
    <svg aria-hidden="true" viewBox="0 0 16 16" className="size-3 shrink-0 text-accent">
      <path
        d="M8 2.5a5.5 5.5 0 1 1-5.5 5.5"
        fill="none"
        stroke="currentColor"
        strokeWidth="2"
        strokeLinecap="round"
      />
    </svg>
  );
}
