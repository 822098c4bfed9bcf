import type { MaintenanceCommand, MaintenanceCommandName, MaintenanceRun } from '~wire/maintenance-run.ts';
import { GatedButton } from '#web/ui/GatedButton.tsx';
import { isBlocking } from '../GateList.tsx';

const ORDER = ['resume', 'continue', 'override', 'pause', 'skip', 'abort'] as const;

type RunCommandsProps = {
  run: MaintenanceRun;
  disabledReason: string | null;
  isPending: boolean;
  onCommand(command: MaintenanceCommand): void;
};

/** A button for each command that the run accepts now. */
export function RunCommands({ run, disabledReason, isPending, onCommand }: RunCommandsProps) {
  const member = run.members.find(({ name }) => name === run.current);
  if (member === undefined) return null;
  const awaitsReboot = run.waitFor === 'reboot';
  const labels: Record<MaintenanceCommandName, string> = {
    continue: awaitsReboot ? 'Continue without reboot' : 'Continue',
    resume: run.pause?.kind === 'failure' ? 'Resume and retry' : 'Resume',
    override: 'Override…',
    pause: 'Pause',
    skip: 'Skip member…',
    abort: 'Abort…',
  };
  const blocking = member.gates.filter(isBlocking);
  const bodyOf = (command: MaintenanceCommandName): MaintenanceCommand => ({
    command,
    ...(['continue', 'override', 'skip'].includes(command) && { member: member.name }),
    ...(command === 'override' && {
      gates: blocking.map(({ id }) => id),
      causes: blocking.flatMap(({ causes = [] }) => causes),
    }),
  });
  // `commands` also contains `skip` if only a waiting member can be skipped.
  const canSkip = member.step === 'gates' || member.step === 'ready' || run.pause?.kind === 'failure';
  const accepted = ORDER.filter(
    (command) => run.commands.includes(command) && (command !== 'skip' || canSkip),
  );
  const primary = accepted.find(
    (command) => (command === 'continue' && !awaitsReboot && run.hold === undefined) || command === 'resume',
  );
  return (
    <div role="group" aria-label="Commands" aria-busy={isPending} className="flex flex-wrap gap-2">
      {accepted.map((command) => (
        <GatedButton
          key={command}
          look={command === primary && disabledReason === null ? 'primary' : 'secondary'}
          disabledReason={disabledReason}
          onClick={() => onCommand(bodyOf(command))}
        >
          {labels[command]}
        </GatedButton>
      ))}
    </div>
  );
}
