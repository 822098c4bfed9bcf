/** Converts a stored run to the forms that the API and the snapshot use. */

import type { MaintenanceRun } from '#core/wire/maintenance-run.ts';
import type { MaintenanceSummary } from '#core/wire/maintenance-summary.ts';
import type { Turn } from './checks/types.ts';
import { acceptedCommands } from './commands.ts';
import { type ListedMember, type RollingMember, type RollingRun, currentMember } from './run.ts';

/** Clients take the step `ready` of a running run as permission to reboot, so a hold must show as another step. */
const shownStep = (
  { hold, pause }: RollingRun,
  { step, stepSinceMs }: RollingMember,
): Pick<RollingMember, 'step' | 'stepSinceMs'> =>
  step === 'ready' && hold !== null && pause === null
    ? { step: 'gates', stepSinceMs: hold.sinceMs }
    : { step, stepSinceMs };

/** With the current member list, the view has the status of each member. */
export function viewOf(run: RollingRun, listed: readonly ListedMember[] | null = null): MaintenanceRun {
  const statuses = new Map(listed?.map(({ server_name, status }) => [server_name, status]));
  const { id, requester, waitFor, startedAtMs, end, pause, hold, log } = run;
  return {
    id,
    by: requester.name,
    state: end?.state ?? (pause === null ? 'running' : 'paused'),
    waitFor,
    startedAtMs,
    endedAtMs: end?.atMs ?? null,
    pause,
    ...(hold && { hold }),
    current: end === null ? (currentMember(run)?.name ?? null) : null,
    members: run.members.map((member) => {
      const { name, gates, evidence, kernelBefore, kernelAfter } = member;
      const status = statuses.get(name);
      return {
        name,
        ...(status !== undefined && { status }),
        ...shownStep(run, member),
        gates,
        evidence,
        kernelBefore,
        kernelAfter,
      };
    }),
    commands: acceptedCommands(run),
    log,
  };
}

/** Returns null if the run has ended. */
export function summaryOf(run: RollingRun): MaintenanceSummary | null {
  const member = currentMember(run);
  if (run.end !== null || member === undefined) return null;
  const { id, startedAtMs, pause, hold, members } = run;
  const position = members.indexOf(member) + 1;
  return {
    id,
    startedAtMs,
    member: member.name,
    position,
    total: members.length,
    ...shownStep(run, member),
    pause,
    ...(hold && { hold }),
  };
}

export const turnsOf = ({ members }: RollingRun): Turn[] =>
  members.flatMap(({ name, turn }) => (turn === null ? [] : { member: name, ...turn }));
