/** Converts an action into a sequence of write requests. */

import type { WriteRequest } from '#core/cluster/calls.ts';
import { isStandby, isVoter } from '#core/domain/database/roles.ts';
import { isHiddenValue } from '#core/domain/members/hidden-value.ts';
import { startedAfterReturn } from '#core/domain/placement/started-after-return.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { Action, CurrentSettings } from '#core/wire/action.ts';
import type { InstancePlan } from '#core/wire/instance-plan.ts';
import type { ListedInstance } from './acting.ts';
import { ALLOWED, ORIGIN_KEY, SHUTDOWN_TIMEOUT_S, buildRequest } from './requests.ts';
import { instanceKey } from './tracked-instances.ts';

/** Each step starts after the previous one has succeeded. The failure of an `optional` step is logged and ignored. */
export type Step = WriteRequest & { optional?: true };

/** The cluster state that some actions depend on. */
export type StepInputs = {
  /** The current settings of the member or group being edited. */
  current?: CurrentSettings;
  /**
   * Whether to restore the member before evacuating it. Needed if a failed evacuation left its status as
   * Evacuated.
   */
  restoreFirst?: boolean;
  /** The planned instance moves. Used by `restore` and `move-back`. */
  plan?: readonly InstancePlan[];
  instances?: readonly ListedInstance[];
};

/** The server copies the member's images before it responds. The official clients also wait for an hour. */
const REMOVAL_TIMEOUT_MS = HOUR_MS;

type InstanceName = Pick<InstancePlan, 'project' | 'name'>;
type StateChange = Extract<Action, { kind: 'change-instances' }>['change'];

export function stepsOf(action: Action, inputs: StepInputs = {}): Step[] {
  const { current, restoreFirst = false, plan = [], instances = [] } = inputs;
  switch (action.kind) {
    case 'evacuate': {
      // The API has no "auto" mode. Omitting the mode selects the automatic behavior.
      const mode = action.mode === 'auto' ? {} : { mode: action.mode };
      const evacuate = buildRequest(ALLOWED.evacuate, [action.member], { action: 'evacuate', ...mode });
      // Restoring the member without moving its instances back preserves their recorded origin and power
      // state, so a later restore also undoes the first evacuation attempt.
      return restoreFirst ? [restore(action.member, false), evacuate] : [evacuate];
    }
    case 'restore': {
      // A rename does not update the origins, so the server would leave these instances where they are.
      const origins = instances
        .filter(({ config }) => action.formerNames?.includes(config[ORIGIN_KEY] ?? ''))
        .map((each) => setOrigin(each, action.member));
      return [...origins, restore(action.member, action.moveBack), ...startReturned(plan, action.member)];
    }
    case 'move-back': {
      const listed = new Map(instances.map((each) => [instanceKey(each), each]));
      // A failed start resets the power state. Another failure must not prevent a move.
      const hasFailedHere = (row: InstancePlan): boolean =>
        row.location === action.member &&
        listed.get(instanceKey(row))?.config['volatile.last_state.power'] === 'STOPPED';
      const moves = plan
        .toSorted((a, b) => Number(hasFailedHere(a)) - Number(hasFailedHere(b)))
        .flatMap((row) => moveBack(row, action.member, listed.get(instanceKey(row))));
      return [...moves, ...startReturned(plan, action.member)];
    }
    case 'edit-member':
      return current === undefined ? [] : [editMember(action, current)];
    case 'rename-member':
      return [buildRequest(ALLOWED.renameMember, [action.member], { server_name: action.to })];
    case 'remove-member': {
      const row = action.force ? ALLOWED.removeDeadMember : ALLOWED.removeMember;
      const request = buildRequest(row, [action.member], undefined);
      return [{ ...request, notBy: action.member, timeoutMs: REMOVAL_TIMEOUT_MS }];
    }
    case 'add-member':
      return [buildRequest(ALLOWED.addMember, [], { server_name: action.member })];
    case 'create-group': {
      const { group: name, description, members } = action;
      return [buildRequest(ALLOWED.createGroup, [], { name, description, members })];
    }
    case 'edit-group':
      return current === undefined ? [] : [editGroup(action, current)];
    case 'remove-group':
      return [buildRequest(ALLOWED.removeGroup, [action.group], undefined)];
    case 'cancel-operation':
      return [buildRequest(ALLOWED.cancelOperation, [action.operation], undefined)];
    case 'acknowledge-warning':
      return [buildRequest(ALLOWED.acknowledgeWarning, [action.warning], { status: 'acknowledged' })];
    case 'delete-warning':
      return [buildRequest(ALLOWED.deleteWarning, [action.warning], undefined)];
    case 'change-instances':
      return action.instances.map((instance) => changeState(instance, action.change, action.force));
    case 'move-instances':
      return action.instances.map((instance) => move(instance, action.to));
  }
}

/** Whether each step handles one instance, so that progress is the number of completed steps. */
export const hasStepPerInstance = ({ kind }: Action): boolean =>
  kind === 'change-instances' || kind === 'move-instances';

const restore = (member: string, withInstances: boolean): Step =>
  buildRequest(ALLOWED.restore, [member], { action: 'restore', ...(!withInstances && { mode: 'skip' }) });

const changeState = ({ project, name }: InstanceName, action: StateChange, force = false): Step =>
  buildRequest(ALLOWED.changeInstance, [name, project], { action, timeout: SHUTDOWN_TIMEOUT_S, force });

const move = ({ project, name }: InstanceName, target: string): Step =>
  buildRequest(ALLOWED.moveInstance, [name, project, target], { name, migration: true });

/** These instances have failed to start before. They come last, so that another failure prevents no move. */
const startReturned = (plan: readonly InstancePlan[], member: string): Step[] =>
  startedAfterReturn(plan, member).map((row) => changeState(row, 'start'));

function moveBack(row: InstancePlan, member: string, listed: ListedInstance | undefined): Step[] {
  // Without an origin, a later restore does not move the instance again.
  const cleanup = listed?.config[ORIGIN_KEY] === undefined ? [] : [setOrigin(listed, '')];
  switch (row.outcome) {
    case 'restarts':
      return [changeState(row, 'stop'), move(row, member), changeState(row, 'start'), ...cleanup];
    case 'moves-stopped':
      return [move(row, member), ...cleanup];
    case 'starts':
      return row.location === member ? [changeState(row, 'start')] : [move(row, member), ...cleanup];
    default:
      return [];
  }
}

/** The description is included because PATCH would otherwise erase it. */
function setOrigin({ project, name, description }: ListedInstance, origin: string): Step {
  const body = { description, config: { [ORIGIN_KEY]: origin } };
  return { ...buildRequest(ALLOWED.setOrigin, [name, project], body), optional: true };
}

const isDatabaseRole = (role: string): boolean => isVoter([role]) || isStandby([role]);

/**
 * Sends the unchanged settings too, because PUT replaces every field and the server rejects any change to the
 * database roles.
 */
function editMember(action: Extract<Action, { kind: 'edit-member' }>, current: CurrentSettings): Step {
  const { roles: currentRoles = [], etag } = current;
  const edited = Object.entries(action.config ?? {}).filter(([, value]) => !isHiddenValue(value));
  const config = Object.entries({ ...current.config, ...Object.fromEntries(edited) });
  const body = {
    roles:
      action.roles === undefined
        ? currentRoles
        : [...currentRoles.filter(isDatabaseRole), ...action.roles.filter((role) => !isDatabaseRole(role))],
    failure_domain: action.failure_domain ?? current.failure_domain ?? 'default',
    description: action.description ?? current.description,
    config: Object.fromEntries(config.filter((entry): entry is [string, string] => entry[1] !== null)),
    groups: action.groups ?? current.groups ?? [],
  };
  return { ...buildRequest(ALLOWED.editMember, [action.member], body), etag };
}

function editGroup(action: Extract<Action, { kind: 'edit-group' }>, current: CurrentSettings): Step {
  const { config, etag } = current;
  const body = {
    description: action.description ?? current.description,
    members: action.members ?? current.members ?? [],
    ...(config && { config }),
  };
  return { ...buildRequest(ALLOWED.editGroup, [action.group], body), etag };
}
