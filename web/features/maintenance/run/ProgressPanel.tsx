import { HOST_LABELS, STEP_LABELS } from '~domain/maintenance/maintenance-run.ts';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { describeStoppedMember } from '~features/maintenance/rules/stopped-member.ts';
import type { MaintenanceCommand, MaintenanceRun, RunMember } from '~wire/maintenance-run.ts';
import { MemberLink } from '#web/core/components/MemberLink.tsx';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { GatedButton } from '#web/ui/GatedButton.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { RUN_STATES, describeProgress } from '../run-state.ts';

const STEPS = ['gates', 'evacuating', 'ready', 'returning', 'restoring', 'verifying'] as const;

const EVIDENCE = {
  uptime: 'Reboot detected.',
  kernel: 'Reboot detected.',
  'daemon-restart': 'The daemon restarted. A reboot of the host is not confirmed.',
  continue: 'Continued on request.',
} as const;

function notesOf({ evidence, kernelBefore, kernelAfter, gates }: RunMember): string {
  const overridden = gates.filter(({ state }) => state === 'overridden').map(({ label }) => label);
  const notes: string[] = evidence === null ? [] : [EVIDENCE[evidence]];
  if (kernelBefore !== null && kernelAfter !== null)
    notes.push(
      kernelBefore === kernelAfter ? 'Kernel unchanged.' : `Kernel ${kernelBefore} → ${kernelAfter}.`,
    );
  if (overridden.length > 0) notes.push(`Overridden: ${overridden.join(', ')}.`);
  return notes.join(' ');
}

function labelOf(member: RunMember, { state, hold, host }: MaintenanceRun): string {
  const { step } = member;
  if (step === 'done' || step === 'skipped') return STEP_LABELS[step];
  if (step === 'waiting') return state === 'aborted' ? 'not started' : STEP_LABELS.waiting;
  if (state === 'running' && hold !== undefined) return 'evacuated, not ready';
  if (state === 'running') return host === undefined ? STEP_LABELS[step] : HOST_LABELS[host];
  // "Ready for maintenance" would be misleading for a run that has stopped.
  return `${RUN_STATES[state].label}: ${step === 'ready' ? describeStoppedMember(member) : STEP_LABELS[step]}`;
}

type ProgressPanelProps = {
  run: MaintenanceRun;
  stale: boolean;
  nowMs: number;
  disabledReason: string | null;
  onCommand(command: MaintenanceCommand): void;
};

export function ProgressPanel({ run, stale, nowMs, disabledReason, onCommand }: ProgressPanelProps) {
  return (
    <Panel title="Progress" count={describeProgress(run)}>
      <ol className="divide-y divide-line">
        {run.members.map((member) => {
          const { name, step, stepSinceMs } = member;
          const isCurrent = name === run.current;
          const isIdle = step === 'waiting' || step === 'skipped';
          const shape = step === 'done' ? 'online' : stale ? 'unknown' : RUN_STATES[run.state].shape;
          return (
            <li
              key={name}
              aria-current={isCurrent ? 'step' : undefined}
              className="grid min-h-10 grid-cols-[minmax(0,1fr)_auto] items-center gap-x-4 gap-y-0.5 px-5 py-2 md:grid-cols-[15rem_7rem_minmax(0,1fr)_auto]"
            >
              <MemberLink name={name} className="w-fit max-w-full font-medium wrap-anywhere" />
              <StepBar step={isCurrent && run.hold !== undefined ? 'ready' : step} shape={shape} />
              <div>
                <p
                  className={`flex items-center gap-1.5 ${isIdle ? 'text-faint' : isCurrent ? 'font-semibold' : ''}`}
                >
                  {isIdle ? <span className="w-3.5" /> : <StatusShape shape={shape} />}
                  <span className="first-letter:uppercase">{labelOf(member, run)}</span>{' '}
                  {/* The step began before the host went down, so its duration is not the downtime. */}
                  {isCurrent && !stale && run.host === undefined && (
                    <span className="text-sm font-normal text-faint">
                      {formatDuration(nowMs - stepSinceMs)}
                    </span>
                  )}
                </p>
                <p className="pl-5 text-sm text-soft empty:hidden">
                  <UntrustedText text={notesOf(member)} />
                </p>
              </div>
              {step === 'waiting' && !isCurrent && run.endedAtMs === null && (
                <GatedButton
                  look="small"
                  aria-label={`Skip ${name}`}
                  disabledReason={disabledReason}
                  onClick={() => onCommand({ command: 'skip', member: name })}
                  className="justify-self-end"
                >
                  Skip
                </GatedButton>
              )}
            </li>
          );
        })}
      </ol>
    </Panel>
  );
}

/** One segment for each step. Completed steps are filled, and the current one is outlined. */
function StepBar({ step, shape }: { step: RunMember['step']; shape: StatusShapeKind }) {
  const current = step === 'done' ? STEPS.length : STEPS.findIndex((each) => each === step);
  return (
    <div aria-hidden="true" className={`${TONES[shape]} flex w-28 gap-0.5 forced-color-adjust-none`}>
      {STEPS.map((each, index) => (
        <span
          key={each}
          title={STEP_LABELS[each]}
          className={`h-2 flex-1 rounded-[1px] ${index < current ? 'bg-(--mark)' : index === current ? 'border border-(--mark)' : 'bg-line'}`}
        />
      ))}
    </div>
  );
}
