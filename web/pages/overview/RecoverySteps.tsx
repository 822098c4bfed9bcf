import { useState } from 'react';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { Verdict } from '~wire/verdict.ts';
import { formatCount } from '../../lib/units.ts';
import { Button } from '../../ui/Button.tsx';
import { NextStepItem } from './NextStepItem.tsx';
import { downSteps } from './down-steps.ts';
import { instanceNoticeSteps, nextSteps } from './next-steps.ts';

/** Larger outages usually have a common cause, so listing every member or instance would not help. */
const MAX_LISTED = 3;

type RecoveryStepsProps = { snapshot: ClusterSnapshot; verdict: Verdict; nowMs: number };

/**
 * Lists the next steps, most urgent first. To keep the members in view, only the first step shows its details
 * at first, and on a phone none does.
 */
export function RecoverySteps({ snapshot, verdict: { quorum, reasons }, nowMs }: RecoveryStepsProps) {
  const [expanded, setExpanded] = useState(false);
  const { steps: others, more } = nextSteps(snapshot, nowMs, MAX_LISTED);
  const steps = [...downSteps(snapshot, quorum, nowMs, MAX_LISTED), ...others];
  if (steps.length === 0) return null;
  // Notices do not cause the cluster's status, so their step only follows those that do.
  steps.push(...instanceNoticeSteps(reasons, snapshot, MAX_LISTED));
  const hasDetails = steps.some(
    ({ commands, recovery, serverError }) =>
      commands.length > 0 || recovery !== undefined || Boolean(serverError),
  );
  return (
    <section
      aria-label="What to do"
      className="panel flex min-w-0 flex-col gap-1.5 rounded-md border border-line bg-surface px-5 py-3 xl:w-[46%] xl:shrink-0"
    >
      <header className="flex items-center justify-between gap-4">
        <h2 className="font-semibold">What to do</h2>
        {hasDetails && (
          <Button
            look="link"
            aria-expanded={expanded}
            onClick={() => setExpanded(!expanded)}
            className={`-my-0.5 min-h-6 text-sm ${steps.length > 1 || quorum.state === 'lost' ? '' : 'md:hidden'}`}
          >
            {expanded ? 'Hide details' : 'Show details'}
          </Button>
        )}
      </header>
      <ol className="flex flex-col gap-2">
        {steps.map((step, index) => (
          <NextStepItem key={step.key} {...{ step, snapshot, nowMs, expanded }} number={index + 1} />
        ))}
      </ol>
      {more > 0 && (
        <p className="pl-7 text-sm text-soft">
          {formatCount(more)} more {more === 1 ? 'problem is' : 'problems are'} not shown here.
        </p>
      )}
    </section>
  );
}
