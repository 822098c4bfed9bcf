import { HOST_LABELS, holdReason } from '~domain/maintenance/maintenance-run.ts';
import type { MaintenanceRun } from '~wire/maintenance-run.ts';
import { isBlocking } from '../GateList.tsx';
import { describeProgress } from '../run-state.ts';

export type Headline = { title: string; detail: string };

/** Describes the state of a run and what the operator should do next. */
export function headlineOf(run: MaintenanceRun): Headline {
  const member = run.members.find(({ name }) => name === run.current);
  if (member === undefined || run.endedAtMs !== null) {
    const isAborted = run.state === 'aborted';
    return {
      title: `${isAborted ? 'Maintenance was aborted' : 'Maintenance is complete'}: ${describeProgress(run)}.`,
      // The last entry of an aborted run names the member that was left evacuated.
      detail: isAborted ? (run.log.at(-1)?.text ?? '') : '',
    };
  }
  const { name, step } = member;
  if (holdReason(run) !== null && run.pause?.kind !== 'blocked')
    return {
      title: `Do not reboot ${name}.`,
      detail:
        run.pause?.message ??
        'It stays evacuated, and becomes ready when these gates pass. If the work is already finished, you can continue.',
    };
  if (run.pause?.error !== undefined)
    return step === 'evacuating'
      ? {
          title: `The evacuation of ${name} did not complete.`,
          detail: 'Fix the cause and resume, or skip the member to bring its instances back.',
        }
      : {
          title: `The restore of ${name} did not complete.`,
          detail: 'Some of its instances may be stopped or on other members. Fix the cause and resume.',
        };
  if (run.pause !== null) {
    const titles = {
      operator: `The run is paused at ${name}.`,
      gate:
        step === 'ready' ? `The run is paused at ${name}.` : `The run is paused before evacuating ${name}.`,
      failure: `The run is paused after a failure on ${name}.`,
      blocked: 'All members must be upgraded now.',
    };
    return { title: titles[run.pause.kind], detail: run.pause.message };
  }
  if (run.hold !== undefined)
    return { title: `Checking the gates for ${name}.`, detail: 'Do not reboot the host yet.' };
  if (step === 'gates' && member.gates.some(isBlocking))
    return {
      title: `Waiting to evacuate ${name}.`,
      detail: 'The run continues when these gates pass, and pauses if that takes too long.',
    };
  if (run.host !== undefined) {
    const next =
      run.waitFor === 'reboot'
        ? 'Rollcall restores the member when it detects the reboot.'
        : 'When the work is finished, press Continue to restore the member.';
    return {
      title: `${name} is ${HOST_LABELS[run.host]}.`,
      detail: run.host === 'overdue' ? `Check the console of its host. ${next}` : next,
    };
  }
  switch (step) {
    case 'evacuating':
      return { title: `Evacuating ${name}.`, detail: 'Do not reboot the host yet.' };
    case 'ready':
      return {
        title: `${name} is ready for maintenance.`,
        detail:
          run.waitFor === 'reboot'
            ? 'Update and reboot the host now. Rollcall restores the member after the reboot.'
            : 'Do the work on the host now, then press Continue to restore the member.',
      };
    case 'returning':
      return {
        title: `Waiting for ${name} to return.`,
        detail: 'Rollcall restores it as soon as it is available.',
      };
    case 'restoring':
      return { title: `Restoring ${name}.`, detail: 'Its instances are moving back and starting.' };
    case 'verifying':
      return {
        title: `Verifying ${name}.`,
        detail: 'Its pools must be available, and every instance that was running must be running again.',
      };
    default:
      return {
        title: `Checking the gates for ${name}.`,
        detail: 'It is evacuated only if every gate passes.',
      };
  }
}
