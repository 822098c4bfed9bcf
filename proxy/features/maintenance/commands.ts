/** The pure rules for an operator's commands. */

import { shapeOf } from '#core/domain/members/member-status.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import {
  MAINTENANCE_COMMANDS,
  type MaintenanceCommand,
  type MaintenanceCommandName,
} from '#core/wire/maintenance-run.ts';
import { describeLeftover } from './leftover.ts';
import { isCoveredBy, overridesFor, withOverrides } from './overrides.ts';
import { namesOf } from './renames.ts';
import {
  Draft,
  type ListedMember,
  type RollingMember,
  type RollingRun,
  blockingGates,
  currentMember,
  describeGates,
  isFinished,
} from './run.ts';
import { transition } from './transition.ts';

export function acceptedCommands(run: RollingRun): MaintenanceCommandName[] {
  if (run.end !== null) return [];
  return MAINTENANCE_COMMANDS.filter((command) =>
    run.members.some((member) => refusalOf(run, command, member) === null),
  );
}

/**
 * Returns the next state, or the reason why the command does not apply. `by` is the user's name, and `listed` the
 * current member list, if it is known.
 */
export function applyCommand(
  run: RollingRun,
  { command, member: name, gates = [], causes }: MaintenanceCommand,
  by: string | null,
  nowMs: number,
  listed: readonly ListedMember[] | null = null,
): Result<RollingRun, string> {
  const followed =
    listed === null ? run : transition(run, { kind: 'members-listed', members: listed }, nowMs);
  const draft = Draft.of(followed, nowMs);
  if (draft === null) return err('The run has ended.');
  // A script or an open dialog can still have the name from before a rename.
  const target = [draft.member, ...draft.run.members].find(
    (each) => name === undefined || namesOf(each).includes(name),
  );
  if (target === undefined) return err(`${name} is not part of this run.`);
  const refusal = refusalOf(draft.run, command, target);
  if (refusal !== null) return err(refusal);
  switch (command) {
    case 'pause':
      draft.run.pause = { kind: 'operator', message: `Paused by ${by ?? 'an operator'}.`, atMs: nowMs };
      draft.log('Paused the run.', by);
      break;
    case 'resume':
      draft.log('Resumed the run.', by);
      resume(draft);
      break;
    case 'continue':
      target.evidence = 'continue';
      draft.log(`Confirmed that the work on ${target.name} is finished.`, by);
      // The gates guard the reboot, which is over.
      if (draft.run.pause?.kind === 'gate') draft.run.pause = null;
      draft.enter('returning');
      break;
    case 'override':
      return override(draft, [...new Set(gates)], causes, by);
    case 'skip':
      skip(draft, target, by, listed);
      break;
    case 'abort':
      draft.end('aborted', `Aborted the run. ${describeLeftover(draft, listed)}`, by);
      break;
  }
  return ok(draft.run);
}

function refusalOf(run: RollingRun, command: MaintenanceCommandName, member: RollingMember): string | null {
  const { name, step } = member;
  switch (command) {
    case 'pause':
      return run.pause === null ? null : 'The run is already paused.';
    case 'resume':
      return run.pause === null ? 'The run is not paused.' : null;
    case 'continue':
      return step === 'ready' ? null : `${name} is not waiting for maintenance. Its step is "${step}".`;
    case 'override':
      return (step === 'gates' || step === 'ready') &&
        (run.pause === null || run.pause.kind === 'gate') &&
        blockingGates(member.gates).length > 0
        ? null
        : `The run is not waiting at a failed or unknown gate of ${name}.`;
    case 'skip':
      return skipRefusal(run, member);
    case 'abort':
      return null;
  }
}

function skipRefusal(run: RollingRun, member: RollingMember): string | null {
  const { name, step } = member;
  if (isFinished(member)) return `The turn of ${name} has ended.`;
  if (member !== currentMember(run)) return null;
  if (run.request !== null)
    return `${name} is being ${step === 'evacuating' ? 'evacuated' : 'restored'}. Wait for that to finish.`;
  const isReturning = step === 'returning' || step === 'restoring' || step === 'verifying';
  return isReturning && run.pause?.kind !== 'failure' ? `${name} is already returning to service.` : null;
}

/** A failed action is repeated from the checks that precede it, because the cluster may have changed. */
function resume(draft: Draft): void {
  const { run, member } = draft;
  run.pause = null;
  if (run.request === null && member.step === 'evacuating') draft.enter('gates');
  else if (run.request === null && member.step === 'restoring') draft.enter('returning');
  else draft.enter(member.step);
}

function override(
  draft: Draft,
  ids: readonly string[],
  seen: readonly string[] | undefined,
  by: string | null,
): Result<RollingRun, string> {
  const { run, member } = draft;
  const blocking = blockingGates(member.gates);
  const other = ids.find((id) => !blocking.some((gate) => gate.id === id));
  if (other !== undefined) {
    const choices = blocking.map(({ id }) => id).join(', ');
    return err(`"${other}" is not a failed or unknown gate of ${member.name}. Choose from: ${choices}.`);
  }
  const chosen = blocking.filter(({ id }) => ids.includes(id));
  const changed = seen && chosen.find(({ causes = [] }) => !isCoveredBy(causes, seen));
  if (changed !== undefined)
    return err(
      `The gate "${changed.label}" has a new or larger failure. Review it first: ${changed.message}`,
    );
  for (const { label, message } of chosen)
    draft.log(`Overrode the gate "${label}" for ${member.name}: ${message}`, by);
  member.overrides.push(...chosen.flatMap((gate) => overridesFor(gate, seen)));
  member.gates = withOverrides(member.gates, member.overrides);
  if (blockingGates(member.gates).length === 0) resume(draft);
  else if (run.pause !== null) run.pause.message = describeGates(member);
  return ok(run);
}

function skip(
  draft: Draft,
  target: RollingMember,
  by: string | null,
  listed: readonly ListedMember[] | null,
): void {
  const { run, member } = draft;
  const needsRestore = target.turn !== null && target.step !== 'verifying';
  const when = run.pause?.kind === 'operator' ? 'first, once the run is resumed' : 'first';
  const isEvacuated = listed?.some(
    ({ server_name, status }) => server_name === target.name && shapeOf(status) === 'evacuated',
  );
  let effect = '';
  if (isEvacuated === true) effect = needsRestore ? ` It is restored ${when}.` : ' It stays evacuated.';
  else if (listed === null && needsRestore) effect = ` If it is still evacuated, it is restored ${when}.`;
  draft.log(`Skipped ${target.name}.${effect}`, by);
  if (target !== member) return draft.enter('skipped', target);
  // Skipping resolves a pause that the member caused, but not one that an operator requested.
  if (run.pause?.kind !== 'operator') run.pause = null;
  if (!needsRestore) return draft.finishTurn('skipped');
  member.isSkipped = true;
  draft.enter('returning');
}
