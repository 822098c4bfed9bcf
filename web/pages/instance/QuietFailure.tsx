import { clauseOf, predicateOf } from '~domain/problems/describe.ts';
import { KINDS } from '~domain/problems/registry.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { Timestamp } from '../../components/time/Timestamp.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';

type QuietFailureProps = { problem: ProblemRecord; stale: boolean; nowMs: number };

export function QuietFailure({ problem, stale, nowMs }: QuietFailureProps) {
  const { code, level, state, since } = problem;
  const isPresent = state === 'present' && !stale;
  return (
    <div className="mt-1.5 flex gap-2.5 border-t border-line pt-3">
      <StatusShape shape="attention" past={level === 'notice' || !isPresent} className="mt-[3px] size-3.5" />
      <p className="min-w-0">
        <span className="font-medium">
          <UntrustedText text={clauseOf([problem], predicateOf(problem, isPresent ? 'present' : 'past'))} />
          {!isPresent && ' when last observed'}.
        </span>
        <span className="block text-sm text-soft">
          Since <Timestamp atMs={since.atMs} nowMs={nowMs} />
          {!since.witnessed && ' or earlier'}. <UntrustedText text={KINDS[code].nextStep?.(problem) ?? ''} />
        </span>
      </p>
    </div>
  );
}
