import { INSTANCE_OUTCOMES } from '~wire/instance-plan.ts';
import type { MaintenancePlan } from '~wire/maintenance-run.ts';
import { OutcomeLabel } from '#web/features/actions/dialog/OutcomeLabel.tsx';
import { formatCount } from '#web/lib/text/units.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** Counts the predicted outcomes of all evacuations, and names the members that have no prediction. */
export function PlanTotals({ members }: Pick<MaintenancePlan, 'members'>) {
  const instances = members.flatMap(({ evacuation }) => evacuation.instances);
  // A blocked evacuation lists at most the instances that block it.
  const unpredicted = members.filter(({ evacuation }) => evacuation.refusal !== null);
  return (
    <>
      {instances.length > 0 && (
        <ul aria-label="Predicted outcomes for instances" className="flex flex-wrap gap-x-5 gap-y-1">
          {INSTANCE_OUTCOMES.map((outcome) => {
            const count = instances.filter((instance) => instance.outcome === outcome).length;
            return (
              count > 0 && (
                <li key={outcome}>
                  <OutcomeLabel outcome={outcome} /> {formatCount(count)}
                </li>
              )
            );
          })}
        </ul>
      )}
      {unpredicted.length > 0 && (
        <p className="text-soft">
          There is no complete prediction for the instances on{' '}
          <UntrustedText text={unpredicted.map(({ name }) => name).join(', ')} />, where evacuation is
          currently blocked.
        </p>
      )}
    </>
  );
}
