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
import { StatusShape } from '../StatusShape.tsx';
import { Timestamp } from '../time/Timestamp.tsx';

type OperationListProps = {
  operations: readonly Operation[];
  runs: readonly ActionRun[] | undefined;
  cluster: string;
  nowMs: number;
  /** Set on a member's page, so that the list does not repeat the member's name. */
  member?: string;
};

/** Running and recently finished operations. */
export function OperationList({ operations, runs, cluster, nowMs, member }: OperationListProps) {
  const mayAct = useCanAct(cluster);
  return (
    <ul aria-label="Operations">
      {operations.map((operation) => {
        const { id, description, status, location, progress, err, may_cancel } = operation;
        const share = isFinal(operation) ? null : progressShare(progress);
        const target = moveTarget(operation, operations);
        const run = runs?.find((each) => each.operation === id);
        const operator = run && (run.by ?? 'a Rollcall operator');
        return (
          <li key={id} className="flex flex-col gap-0.5 border-t border-line px-5 py-2 first:border-t-0">
            <p className="flex flex-wrap items-center gap-x-2.5">
              <span className="flex min-w-0 items-baseline gap-x-2.5">
                <OperationShape operation={operation} />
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
            {progress !== null && !isFinal(operation) && (
              <p className="flex flex-wrap items-center gap-x-3 pl-[1.375rem] text-sm">
                {share !== null && <Meter share={share} className="w-40 max-w-full" />}
                <UntrustedText text={progress} />
              </p>
            )}
            {err !== '' && (
              <p className="line-clamp-3 pl-[1.375rem]">
                <UntrustedText text={err} />
              </p>
            )}
            <p className="flex flex-wrap gap-x-3 pl-[1.375rem] text-sm text-faint">
              <Times operation={operation} nowMs={nowMs} />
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
              {!isFinal(operation) &&
                (may_cancel && mayAct ? (
                  <RowTools kind="operation" operation={operation} />
                ) : (
                  <span>{may_cancel ? 'cancelable' : 'not cancelable'}</span>
                ))}
            </p>
          </li>
        );
      })}
    </ul>
  );
}

/**
 * An open circle while the operation runs, then its result. LXD status codes: 200 Success, 400 Failure, 401
 * Cancelled.
 */
function OperationShape({ operation }: { operation: Operation }) {
  const { status_code } = operation;
  if (isFinal(operation)) {
    const shape = status_code === 200 ? 'online' : status_code === 401 ? 'unknown' : 'offline';
    return <StatusShape shape={shape} className="size-3" />;
  }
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

function Times({ operation, nowMs }: { operation: Operation; nowMs: number }) {
  const { createdAtMs, updatedAtMs } = operation;
  if (isFinal(operation) && updatedAtMs !== null) {
    return (
      <span>
        ended at <Timestamp atMs={updatedAtMs} nowMs={nowMs} />
      </span>
    );
  }
  if (createdAtMs === null) return null;
  return (
    <span>
      for {formatDuration(nowMs - createdAtMs)}, since <Timestamp atMs={createdAtMs} nowMs={nowMs} />
    </span>
  );
}
