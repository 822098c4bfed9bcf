/** The effect of an evacuation, restore or move on one instance. */

import { startError } from '../instances/boot.ts';
import { isUp } from '../instances/instance.ts';
import type { Instance } from '../instances/instance.ts';
import type { Member } from '../member.ts';
import type { Requestor } from '../operations.ts';
import { requestorIn, rulesOf } from './context.ts';
import type { Context } from './context.ts';
import {
  carriedVolumes,
  isStartProtected,
  isStatefulVm,
  leavesVolumeBehind,
  modeOf,
  shouldAutostart,
} from './mode.ts';
import { chooseTarget, projectAllows } from './targets.ts';

export const ORIGIN = 'volatile.evacuate.origin';

/** `member` is being evacuated or restored. `client` is undefined for the control API. */
export type Run = { context: Context; member: Member; mode: string; client: Requestor | undefined };

export type Step = {
  /** The member that the instance moves to. Undefined if the evacuation does not move it. */
  target: Member | undefined;
  /**
   * Applies the step to the instance's latest state. Returns an error message, or an empty string on success.
   */
  apply: (instance: Instance) => string;
};

export const describeInstance = ({ name, project }: Instance): string => `"${name}" in project "${project}"`;

/** Sorts instances as real servers do: by project ID, then by name. */
function inDatabaseOrder(instances: readonly Instance[], { projects }: Context): Instance[] {
  return instances.toSorted((one, other) => projects.idOf(one.project) - projects.idOf(other.project));
}

const stays = (instance: Instance, { mode, context }: Run): boolean =>
  modeOf(instance, mode, context).endsWith('stop');

export function instancesToEvacuate(run: Run): Instance[] {
  const { context, member } = run;
  const local = inDatabaseOrder(
    context.instances.list().filter(({ memberId }) => memberId === member.id),
    context,
  );
  return rulesOf(context).plansEvacuation
    ? local.toSorted((one, other) => Number(stays(one, run)) - Number(stays(other, run)))
    : local;
}

const BOOT_ORDER_KEYS = ['boot.stop.priority', 'boot.autostart.priority', 'boot.autostart.delay'];

/** Stops the cold moves of the project of `next` at once, if one of them has a boot order. Returns their IDs. */
export function stopBeforeMoves(next: Instance, run: Run): Instance['id'][] {
  const { context, mode } = run;
  if (!rulesOf(context).plansEvacuation || stays(next, run)) return [];
  const cold = instancesToEvacuate(run).filter(
    (each) =>
      each.project === next.project &&
      (isUp(each)
        ? modeOf(each, mode, context) === 'migrate'
        : !stays(each, run) && shouldAutostart(each, context)),
  );
  if (!cold.some(({ config }) => BOOT_ORDER_KEYS.some((key) => config[key]))) return [];
  // An ephemeral instance keeps its turn, because its move has to fail.
  return cold.flatMap((each) => (isUp(each) && !each.ephemeral ? (stopInPlace(each, run)?.id ?? []) : []));
}

/** Returns the instances to restore: first those to start on the member, then those to move back to it. */
export function instancesToRestore({ context, member, mode }: Run): Instance[] {
  if (mode === 'skip') return [];
  const all = inDatabaseOrder(context.instances.list(), context);
  return [
    ...all.filter((each) => each.memberId === member.id && each.lastPower === 'RUNNING' && !isUp(each)),
    ...all.filter((each) => each.memberId !== member.id && each.config[ORIGIN] === member.name),
  ];
}

export function evacuationStep(instance: Instance, run: Run, hasFailed: boolean, wasStopped: boolean): Step {
  const mode = modeOf(instance, run.mode, run.context);
  const mayMove = !hasFailed || rulesOf(run.context).afterError === 'continue';
  const moves = mayMove && (mode === 'migrate' || mode === 'live-migrate');
  const target = moves ? chooseTarget(instance, run.context) : undefined;
  return {
    target,
    apply(current) {
      if (current.memberId !== run.member.id) return '';
      if (target) return moveAway(current, target, mode, run, wasStopped);
      const { withoutTarget } = rulesOf(run.context);
      if (mode !== 'live-migrate' || withoutTarget === 'stop')
        stopInPlace(current, run, mode === 'force-stop');
      return moves && withoutTarget === 'fail'
        ? `Couldn't find a cluster member for instance ${describeInstance(current)}`
        : '';
    },
  };
}

/**
 * Stops the instance without moving it. Returns undefined if it was ephemeral and has therefore been deleted.
 */
function stopInPlace(
  instance: Instance,
  { context, member, client }: Run,
  force = false,
): Instance | undefined {
  if (!isUp(instance)) return instance;
  const requestor = requestorIn(rulesOf(context).requestors.evacuationStop, member, client);
  const stopped = context.instances.setStatus(instance, 'Stopped', {
    requestor,
    isClean: !force,
    cause: 'planned',
  });
  return stopped && context.instances.update(stopped, { lastPower: 'RUNNING' });
}

function moveAway(instance: Instance, target: Member, mode: string, run: Run, wasStopped: boolean): string {
  const { context, member, client } = run;
  const { instances } = context;
  const rules = rulesOf(context);
  const failed = `Failed to migrate instance ${describeInstance(instance)}`;
  const ready = mode === 'live-migrate' ? instance : stopInPlace(instance, run);
  if (!ready) return `${failed}: Instance not found`;
  // Real servers set `volatile.evacuate.origin` before migrating, so the key remains set if the migration
  // fails.
  const marked = instances.configure(ready, { [ORIGIN]: ready.config[ORIGIN] || member.name });
  const error = migrationError(marked, target, context);
  if (error !== '') return `${failed}: ${error}`;
  const lacksVolume = leavesVolumeBehind(marked, context);
  if (lacksVolume && (rules.localVolumeFails === 'move' || isUp(marked)))
    return `${failed}: Storage volume not found`;
  const moved = migrate(marked, target, context);
  const starts =
    isUp(instance) ||
    wasStopped ||
    (shouldAutostart(instance, context) && rules.autostartModes.includes(mode));
  if (!starts || isUp(moved)) return '';
  if (lacksVolume) return `Failed to start instance ${describeInstance(instance)}: Storage volume not found`;
  const requestor = requestorIn(rules.requestors.evacuationStart, member, client);
  return startInstance(moved, requestor, context);
}

/** Returns an error message, or an empty string on success. */
function startInstance(
  instance: Instance,
  requestor: Requestor | null | undefined,
  context: Context,
): string {
  const error = startError(instance, context);
  if (error !== '') return `Failed to start instance ${describeInstance(instance)}: ${error}`;
  context.instances.setStatus(instance, 'Running', { requestor });
  return '';
}

export function restoreStep(run: Run): Step {
  return { target: run.member, apply: (current) => restore(current, run) };
}

function restore(instance: Instance, { context, member, client }: Run): string {
  const { instances } = context;
  const { requestors, restoresReadyOrFrozen, completesRestore } = rulesOf(context);
  const start = (stopped: Instance): string =>
    startInstance(stopped, requestorIn(requestors.restoreStart, member, client), context);
  if (instance.memberId === member.id) return isUp(instance) ? '' : start(instance);
  if (!context.world.get(instance.memberId)?.responsive)
    return `Failed to get instance "${instance.name}": connection refused`;
  const restarts = isUp(instance) && modeOf(instance, '', context) !== 'live-migrate';
  if (restarts && instance.status !== 'Running' && !restoresReadyOrFrozen)
    return 'Migration API failure: Instance must be stopped to be moved statelessly';
  const requestor = requestorIn(requestors.restoreStop, member, client);
  const ready = restarts
    ? instances.setStatus(instance, 'Stopped', { requestor, isClean: true, cause: 'planned' })
    : instance;
  if (!ready) return 'Migration API failure: Instance not found';
  if (ready.backups?.length) return 'Migration API failure: Instance has backups';
  const error = migrationError(ready, member, context);
  if (error !== '') return `Migration API failure: ${error}`;
  const back = instances.configure(migrate(ready, member, context), { [ORIGIN]: '' });
  const wasLeftStopped = completesRestore && !isUp(instance) && instance.lastPower === 'RUNNING';
  return restarts || wasLeftStopped ? start(back) : '';
}

/**
 * Returns the reason why the instance cannot migrate, or an empty string if it can. A running instance
 * requires live migration.
 */
export function migrationError(instance: Instance, target: Member, context: Context): string {
  if (target.power === 'down' || target.isPartitioned) return `Unable to connect to "${target.name}"`;
  if (isUp(instance) && instance.type === 'container') return rulesOf(context).containerLiveError;
  if (isUp(instance) && !isStatefulVm(instance))
    return 'Stateful migration requires migration.stateful to be set to true';
  if (isUp(instance) && isStartProtected(instance)) return rulesOf(context).startProtectedError;
  if (rulesOf(context).projectGroups === 'fails' && !projectAllows(instance, target, context))
    return "Project isn't allowed to use this cluster member";
  return context.pools.isAvailable(instance.pool, target)
    ? ''
    : `Storage pool "${instance.pool}" unavailable on this server`;
}

export function migrate(instance: Instance, target: Member, context: Context): Instance {
  const { requestors, movesByCopy } = rulesOf(context);
  const requestor = requestorIn(requestors.migration, target, undefined);
  for (const volume of carriedVolumes(instance, context)) volume.memberId = target.id;
  // A copy does not include the stored backups.
  const moving = movesByCopy ? context.instances.update(instance, { backups: [] }) : instance;
  return context.instances.moveTo(moving, target, { requestor, byCopy: movesByCopy });
}
