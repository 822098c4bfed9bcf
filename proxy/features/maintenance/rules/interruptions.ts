/** Names what a maintenance plan interrupts: running instances, and Rollcall itself. */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { isRunning } from '#core/domain/placement/instance.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import type { InstanceOutcome } from '#core/wire/instance-plan.ts';
import type { MaintenancePlan } from '#core/wire/maintenance-run.ts';

/** Worst first. An instance that the evacuation leaves running goes down with its host. */
const GROUPS: readonly { label: string; outcomes: readonly InstanceOutcome[]; maxNames: number }[] = [
  { label: 'Deleted', outcomes: ['deleted'], maxNames: Infinity },
  { label: 'Down until their member is restored', outcomes: ['stops', 'unchanged'], maxNames: Infinity },
  { label: 'May be down', outcomes: ['fails', 'unknown'], maxNames: Infinity },
  { label: 'Down while they move, and again while they move back', outcomes: ['restarts'], maxNames: 30 },
];

export function plannedInterruptions(
  members: MaintenancePlan['members'],
  warnings: readonly string[] = [],
): { label: string; text: string }[] {
  const running = members.flatMap(({ evacuation }) => evacuation.instances).filter(isRunning);
  const instances = GROUPS.flatMap(({ label, outcomes, maxNames }) => {
    const names = running.filter(({ outcome }) => outcomes.includes(outcome)).map(qualifiedName);
    return names.length === 0 ? [] : { label, text: nameList(names, { max: maxNames }) };
  });
  const own = members.flatMap(({ warning }) =>
    warning === undefined ? [] : { label: 'Monitoring will be interrupted', text: warning },
  );
  return [
    ...instances,
    ...own,
    ...(warnings.length > 0 ? [{ label: 'Warning', text: warnings.join(' ') }] : []),
  ];
}
