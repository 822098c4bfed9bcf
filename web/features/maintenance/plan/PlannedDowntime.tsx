import { plannedInterruptions } from '~features/maintenance/rules/interruptions.ts';
import type { MaintenancePlan } from '~wire/maintenance-run.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** Names the running instances that the run interrupts. */
export function PlannedDowntime({ members, warnings }: Pick<MaintenancePlan, 'members' | 'warnings'>) {
  const groups = plannedInterruptions(members, warnings);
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
