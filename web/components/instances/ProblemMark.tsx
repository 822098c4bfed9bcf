import { KINDS } from '~domain/problems/registry.ts';
import type { InstanceProblemKind } from '~wire/instance-problem.ts';
import { StatusShape } from '../StatusShape.tsx';
import type { InstanceRow } from './instance-rows.ts';

const LABELS: Readonly<Record<InstanceProblemKind, string>> = {
  stopped: 'Unexpected stop',
  'not-restarted': 'Did not come back',
  error: 'Failed',
  'restart-loop': 'Restart loop',
};

/** A short label for each open problem. It is gray if the problem does not affect the cluster status. */
export function ProblemMark({ problem, quiet = [] }: Pick<InstanceRow, 'problem' | 'quiet'>) {
  const marks = new Map(problem && [[LABELS[problem.kind], problem.watched]]);
  for (const { code, level } of quiet) marks.set(KINDS[code].label, level !== 'notice');
  return [...marks].map(([label, watched]) => (
    <span
      key={label}
      className={`flex items-center gap-2 text-sm ${watched ? 'font-semibold' : 'text-soft'}`}
    >
      <StatusShape shape="attention" past={!watched} className="size-3" />
      <span className="first-letter:uppercase">{label}</span>
    </span>
  ));
}
