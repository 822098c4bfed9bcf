import type { MaintenanceCommand, MaintenanceCommandName, MaintenanceRun } from '~wire/maintenance-run.ts';
import { GatedButton } from '#web/ui/GatedButton.tsx';
import { isBlocking } from '../GateList.tsx';

type RunCommandsProps = {
  run: MaintenanceRun;
  disabledReason: string | null;
  isPending: boolean;
  onCommand(command: MaintenanceCommand): void;
};

/** The buttons keep their places: an unavailable one shows its reason, and only the last one comes and goes. */
export function RunCommands({ run, disabledReason, isPending, onCommand }: RunCommandsProps) {
  const member = run.members.find(({ name }) => name === run.current);
  if (member === undefined) return null;
  const awaitsReboot = run.waitFor === 'reboot';
  const labels: Record<MaintenanceCommandName, string> = {
    continue: awaitsReboot ? 'Continue without reboot…' : 'Continue',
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
  const reasons: Partial<Record<MaintenanceCommandName, string>> = {
    ...(member.step !== 'ready' && { continue: `${member.name} is not waiting for maintenance.` }),
    ...(!(canSkip && run.commands.includes('skip')) && {
      skip: `${member.name} cannot be skipped during this step.`,
    }),
  };
  const shown: MaintenanceCommandName[] = [
    run.pause === null ? 'pause' : 'resume',
    'continue',
    'skip',
    'abort',
  ];
  if (run.commands.includes('override')) shown.push('override');
  const expectsContinue = !awaitsReboot && run.hold === undefined && member.step === 'ready';
  const primary = run.pause !== null ? 'resume' : expectsContinue ? 'continue' : null;
  return (
    <div role="group" aria-label="Commands" aria-busy={isPending} className="flex flex-wrap gap-2">
      {shown.map((command, index) => (
        <GatedButton
          key={command}
          look={command === primary && disabledReason === null ? 'primary' : 'secondary'}
          disabledReason={disabledReason ?? reasons[command] ?? null}
          // The labels and font weights of the first two change.
          className={index < 2 ? 'min-w-36' : ''}
          onClick={() => onCommand(bodyOf(command))}
        >
          {labels[command]}
        </GatedButton>
      ))}
    </div>
  );
}
