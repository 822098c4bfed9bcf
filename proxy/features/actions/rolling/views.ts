/** Converts a stored run to the forms that the API and the snapshot use. */
import type { MaintenanceRun } from '../../../wire/maintenance-run.ts';
import type { MaintenanceSummary } from '../../../wire/maintenance-summary.ts';
import type { Turn } from './checks/types.ts';
import { acceptedCommands } from './commands.ts';
import { type RollingRun, currentMember } from './run.ts';

export function viewOf(run: RollingRun): MaintenanceRun {
  const { id, requester, waitFor, startedAtMs, end, pause, log } = run;
  return {
    id,
    by: requester.name,
    state: end?.state ?? (pause === null ? 'running' : 'paused'),
    waitFor,
    startedAtMs,
    endedAtMs: end?.atMs ?? null,
    pause,
    current: end === null ? (currentMember(run)?.name ?? null) : null,
    members: run.members.map(({ name, step, stepSinceMs, gates, evidence, kernelBefore, kernelAfter }) => ({
      name,
      step,
      stepSinceMs,
      gates,
      evidence,
      kernelBefore,
      kernelAfter,
    })),
    commands: acceptedCommands(run),
    log,
  };
}

/** Returns null if the run has ended. */
export function summaryOf(run: RollingRun): MaintenanceSummary | null {
  const member = currentMember(run);
  if (run.end !== null || member === undefined) return null;
  const { id, startedAtMs, pause, members } = run;
  const { name, step, stepSinceMs } = member;
  const position = members.indexOf(member) + 1;
  return { id, startedAtMs, member: name, position, total: members.length, step, stepSinceMs, pause };
}

export const turnsOf = ({ members }: RollingRun): Turn[] =>
  members.flatMap(({ name, turn }) => (turn === null ? [] : { member: name, ...turn }));
