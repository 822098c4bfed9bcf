import { isInMaintenance } from '../member.ts';
import type { Member } from '../member.ts';
import { rulesOf } from './context.ts';
import type { Context } from './context.ts';

export type MaintenanceAction = 'evacuate' | 'restore';

export const operationDescriptions: Record<MaintenanceAction, string> = {
  evacuate: 'Evacuating cluster member',
  restore: 'Restoring cluster member',
};

export type Rejection = { status: number; message: string };

/**
 * Returns the error response if the server would reject the evacuation or restore before creating an
 * operation.
 */
export function rejectionOf(
  action: MaintenanceAction,
  member: Member,
  context: Context,
  force = false,
): Rejection | undefined {
  const rules = rulesOf(context);
  const { pools } = context;
  if (rules.requiresReadyPools && pools.list().some(({ name }) => !pools.isAvailable(name, member))) {
    const message = `Cannot ${action} "${member.name}" because some storage pools have not started yet`;
    return { status: 400, message };
  }
  const { networks } = context;
  if (rules.requiresReadyPools && networks.all().some((network) => !networks.isAvailable(network, member))) {
    const message = `Cannot ${action} "${member.name}" because some networks have not started yet`;
    return { status: 400, message };
  }
  const conflict = rules.rejectsConcurrent ? conflictOf(action, member, context) : undefined;
  if (conflict) return conflict;
  if (action === 'evacuate' && rules.protectsLastVoter && !force && isLastVoter(member, context))
    return { status: 400, message: 'Insufficient online voters to maintain quorum' };
  return undefined;
}

function conflictOf(action: MaintenanceAction, { name }: Member, context: Context): Rejection | undefined {
  const { operations } = context;
  const locationsOf = (kind: MaintenanceAction): string[] =>
    operations
      .list()
      .map(({ operation }) => operation)
      .filter(
        ({ id, description }) => description === operationDescriptions[kind] && operations.isRunning(id),
      )
      .map(({ location }) => location);
  const evacuating = locationsOf('evacuate');
  const restoring = locationsOf('restore');
  const rejectDuring = (work: string): Rejection => ({
    status: 400,
    message: `Cannot ${action} "${name}" while ${work} is in progress`,
  });
  if (action === 'restore' && evacuating.includes(name)) return rejectDuring('an evacuate operation');
  if (action === 'evacuate' && restoring.includes(name)) return rejectDuring('a restore operation');
  if (action === 'evacuate' && evacuating.length > 0)
    return rejectDuring('another cluster member evacuation');
  return rulesOf(context).hasExclusiveRestore && evacuating.length + restoring.length > 0
    ? {
        status: 409,
        message: `Failed creating "${operationDescriptions[action]}" operation record: An operation with this conflict reference is already running`,
      }
    : undefined;
}

/** Whether no other member can vote. A member that is down still counts as a voter until it is demoted. */
function isLastVoter(member: Member, { world }: Context): boolean {
  const canVote = (other: Member): boolean =>
    other.role === 'voter' || (other.responsive && !isInMaintenance(other, world.version));
  return member.role === 'voter' && !world.members().some((other) => other !== member && canVote(other));
}
