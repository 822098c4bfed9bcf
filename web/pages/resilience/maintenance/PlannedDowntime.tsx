import { qualifiedName } from '~domain/instance-name.ts';
import { isRunning } from '~domain/placement/instance.ts';
import type { InstanceOutcome } from '~wire/instance-plan.ts';
import type { MaintenancePlan } from '~wire/maintenance-run.ts';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';

/** Worst first. An instance that the evacuation leaves running goes down with its host. */
const GROUPS: readonly { label: string; outcomes: readonly InstanceOutcome[]; maxNames: number }[] = [
  { label: 'Deleted', outcomes: ['deleted'], maxNames: Infinity },
  { label: 'Down until their member is restored', outcomes: ['stops', 'unchanged'], maxNames: Infinity },
  { label: 'May be down', outcomes: ['fails', 'unknown'], maxNames: Infinity },
  { label: 'Down while they move, and again while they move back', outcomes: ['restarts'], maxNames: 30 },
];

/** Names the running instances that the run interrupts. */
export function PlannedDowntime({ members }: Pick<MaintenancePlan, 'members'>) {
  const running = members.flatMap(({ evacuation }) => evacuation.instances).filter(isRunning);
  const groups = GROUPS.flatMap(({ label, outcomes, maxNames }) => {
    const names = running.filter(({ outcome }) => outcomes.includes(outcome)).map(qualifiedName);
    const more = names.length > maxNames ? ` and ${names.length - maxNames} more` : '';
    return names.length === 0 ? [] : { label, text: `${names.slice(0, maxNames).join(', ')}${more}` };
  });
  if (groups.length === 0) return null;
  return (
    <dl className="flex flex-col gap-2">
      {groups.map(({ label, text }) => (
        <div key={label}>
          <dt className="font-medium">{label}</dt>
          <dd className="text-sm text-soft">
            <UntrustedText text={text} full />
          </dd>
        </div>
      ))}
    </dl>
  );
}
