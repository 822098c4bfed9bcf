import type { InstanceProblem, InstanceProblemKind } from '~wire/instance-problem.ts';
import { StatusShape } from '../StatusShape.tsx';

const LABELS: Readonly<Record<InstanceProblemKind, string>> = {
  stopped: 'Unexpected stop',
  'not-restarted': 'Did not come back',
  error: 'Failed',
  'restart-loop': 'Restart loop',
};

/** A short label for an open problem. It is gray if the problem does not affect the cluster status. */
export function ProblemMark({ problem: { kind, watched } }: { problem: InstanceProblem }) {
  return (
    <span className={`flex items-center gap-2 text-sm ${watched ? 'font-semibold' : 'text-soft'}`}>
      <StatusShape shape="attention" past={!watched} className="size-3" />
      {LABELS[kind]}
    </span>
  );
}
