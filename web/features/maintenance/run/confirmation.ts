import { isEvacuated } from '~features/maintenance/rules/stopped-member.ts';
import type { Gate, MaintenanceCommand, MaintenanceRun } from '~wire/maintenance-run.ts';
import type { MaintenanceStep } from '~wire/maintenance-summary.ts';

export type Confirmation = {
  command: MaintenanceCommand;
  title: string;
  submitLabel: string;
  /** What the command does, one paragraph each. */
  effects: string[];
  /** The gates that the command overrides. */
  gates: Gate[];
};

const OUT_OF_SERVICE: ReadonlySet<MaintenanceStep> = new Set(['evacuating', 'ready', 'returning']);

/** Returns null for commands that need no confirmation. */
export function confirmationOf(run: MaintenanceRun, command: MaintenanceCommand): Confirmation | null {
  const name = command.member ?? run.current;
  const member = run.members.find((each) => each.name === name);
  if (member === undefined) return null;
  const step = name === run.current && run.hold !== undefined ? 'ready' : member.step;
  // A member returns to the gates to repeat its evacuation. The first one records the kernel.
  const isUntouched = step === 'waiting' || (step === 'gates' && member.kernelBefore === null);
  // Continuing ends a pause at a gate, but no other.
  const isHeld = run.pause !== null && run.pause.kind !== 'gate';
  if (command.command === 'continue' && run.waitFor === 'reboot')
    return {
      command,
      title: `Continue without rebooting ${name}`,
      submitLabel: 'Continue without reboot',
      effects: [
        `Rollcall stops waiting for a reboot and restores ${name}${isHeld ? ' once you resume the run' : ''}. Make sure that no work is in progress on the host.`,
        run.members.some((each) => each.step === 'waiting')
          ? 'The next member is then evacuated.'
          : 'The run then ends.',
      ],
      gates: [],
    };
  if (command.command === 'override')
    return {
      command,
      title: `Override the gates for ${name}`,
      submitLabel: step === 'ready' ? 'Override and allow reboot' : 'Override and evacuate',
      effects: [
        `Rollcall will ${step === 'ready' ? `report ${name} as ready` : `evacuate ${name}`} although these gates did not pass, which can cause an outage.`,
        'The override applies only to this member and these failures, and is recorded in the audit log.',
      ],
      gates: member.gates.filter(({ id }) => command.gates?.includes(id)),
    };
  // Skipping ends only a pause that the member caused.
  const staysPaused = run.pause !== null && (run.pause.kind === 'operator' || name !== run.current);
  if (command.command === 'skip')
    return {
      command,
      title: `Skip ${name}`,
      submitLabel: 'Skip member',
      effects: [
        isUntouched
          ? `${name} ${isEvacuated(member) ? 'stays evacuated' : 'will not be evacuated in this run'}.`
          : `If ${name} is still evacuated, Rollcall restores it first. Make sure that no work is in progress on the host.`,
        staysPaused
          ? 'The run stays paused, and does nothing until you resume it.'
          : 'The run continues with the remaining members.',
      ],
      gates: [],
    };
  if (command.command === 'abort')
    return {
      command,
      title: 'Abort the run',
      submitLabel: 'Abort run',
      effects: [
        'The run ends and cannot be resumed. Aborting changes nothing on the cluster: an evacuation or restore in progress continues.',
        OUT_OF_SERVICE.has(step) && isEvacuated(member)
          ? `${name} stays evacuated until you restore it from its page. To have the run restore it, skip the member instead.`
          : 'A member that is evacuated by then stays evacuated until you restore it from its page.',
      ],
      gates: [],
    };
  return null;
}

/** The run goes on while a dialog is open, which changes what its command does. The gates stay as confirmed. */
export const refreshed = (opened: Confirmation, run: MaintenanceRun): Confirmation => ({
  ...(confirmationOf(run, opened.command) ?? opened),
  gates: opened.gates,
});
