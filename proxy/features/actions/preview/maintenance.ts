/** Previews an evacuation, a restore or a move-back. */

import { isAbsent, memberCondition } from '#core/domain/conditions.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { instanceId, instanceLabel } from '#core/domain/instances/instance.ts';
import { productName, shapeOf } from '#core/domain/members/member-status.ts';
import { isRunning, planned, wasRunning } from '#core/domain/placement/instance.ts';
import { rulesFor } from '#core/domain/placement/rules.ts';
import type { PlacementInstance, Plan } from '#core/domain/placement/types.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { currentUnavailable } from '#core/domain/resources/unavailable.ts';
import type { Action } from '#core/wire/action.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { planEvacuation } from '../rules/evacuation.ts';
import { crashPreventionCommand } from '../rules/method.ts';
import { type IsLeftStopped, planMoveBack, planRestore } from '../rules/restore.ts';
import { describeMaintenance, runningMaintenance } from './conflicts.ts';
import {
  type Context,
  type Effect,
  type Findings,
  findMember,
  listNames,
  loss,
  noSuchMember,
  plain,
  visibilityEffects,
  warning,
} from './findings.ts';
import { inErrorEffects } from './in-error.ts';
import { evacuationQuorum, isLastVoter } from './quorum.ts';
import { roundTripEffects } from './round-trip.ts';

type MaintenanceAction = Extract<Action, { kind: 'evacuate' | 'restore' | 'move-back' }>;

export function previewMaintenance(action: MaintenanceAction, context: Context): Findings {
  const member = findMember(context, action.member);
  if (member === undefined) return noSuchMember(action.member);
  const findings = findingsOf(action, member, context);
  // Check first whether the action would crash the daemon, because that refusal is always enforced. Clients
  // may ignore the others and let the server decide.
  const crash = findings.plan === undefined ? null : crashGuard(action, findings.plan, context);
  if (crash !== null) return crash;
  const refusal = refusalOf(action, member, context);
  return refusal === null ? (exclusionGuard(action, context) ?? findings) : { refusal };
}

function exclusionGuard({ kind }: MaintenanceAction, context: Context): Findings | null {
  const { exclusiveMaintenance: exclusive } = rulesFor(context.server);
  if (kind === 'move-back' || !exclusive.includes(kind)) return null;
  const other = runningMaintenance(context).find((each) => exclusive.includes(each.kind));
  if (other === undefined) return null;
  const work = exclusive.includes('restore') ? 'evacuates or restores' : 'evacuates';
  return {
    refusal: `${describeMaintenance(other)}, and ${productName(context.server)} ${work} only one member at a time.`,
    blocker: 'busy',
  };
}

function findingsOf(action: MaintenanceAction, member: Member, context: Context): Findings {
  const { state } = context;
  const name = member.server_name;
  if (action.kind === 'restore' && !action.moveBack)
    return { effects: [plain('No instance is moved or started. Stopped instances stay stopped.')] };
  const plan =
    action.kind === 'evacuate'
      ? planEvacuation(state, name, action.mode)
      : (action.kind === 'restore' ? planRestore : planMoveBack)(
          state,
          name,
          leftStoppedBefore(action, context),
        );
  const isEmpty = plan.instances.length === 0 && context.visibility === 'all';
  const nothing =
    action.kind === 'evacuate' ? `${name} has no instances.` : 'No instance is moved or started.';
  return {
    plan,
    effects: [
      ...inErrorEffects(plan, state),
      ...failureEffects(action, plan, context),
      ...visibilityEffects(context),
      ...networkEffects(member, plan, context),
      ...(isEmpty ? [plain(nothing)] : []),
      ...(action.kind === 'evacuate' ? evacuationEffects(member, plan, context) : []),
    ],
  };
}

/**
 * Uses two sources: a failed start can reset the server's record of the power state, and Rollcall records a
 * problem only for the instances that it monitors.
 */
function leftStoppedBefore({ kind, member }: MaintenanceAction, { snapshot }: Context): IsLeftStopped {
  const { instanceProblems = [], actions = [] } = snapshot;
  const recorded = new Set(
    instanceProblems
      .filter(
        ({ cause }) =>
          (cause?.kind === 'evacuate' || (cause?.kind === 'restore' && kind === 'move-back')) &&
          cause.member === member,
      )
      .map(instanceId),
  );
  const followsFailure =
    kind === 'move-back' ||
    actions.some(
      ({ action, state }) => action.kind === 'evacuate' && action.member === member && state === 'failed',
    );
  return (instance) => recorded.has(instanceId(instance)) || (followsFailure && wasRunning(instance));
}

function refusalOf(action: MaintenanceAction, member: Member, context: Context): string | null {
  const { server_name: name, status } = member;
  const isEvacuated = shapeOf(status) === 'evacuated';
  if (action.kind === 'evacuate' && isEvacuated && action.retry !== true)
    return `${name} is already evacuated.`;
  if (action.kind === 'restore' && !isEvacuated) return `${name} is not evacuated.`;
  if (action.kind === 'move-back' && isEvacuated) return `${name} is evacuated. Restore it instead.`;
  // The server refuses requests for an Offline member even if it responds.
  if (status === 'Offline' || isAbsent(memberCondition(member, context.snapshot, context.nowMs)))
    return `${name} is down. It must be running for this action.`;
  if (action.kind === 'move-back') return null;

  const rules = rulesFor(context.server);
  const product = productName(context.server);
  const [pool] =
    context.state.members.find(({ server_name }) => server_name === name)?.unavailablePools ?? [];
  if (rules.requiresReadyPools && pool !== undefined)
    return `Pool ${pool} is unavailable on ${name}. ${product} rejects this action until the pool is ready.`;
  if (action.kind === 'restore') return null;
  if (action.mode === 'refresh-migrate' && !rules.hasRefreshMigration)
    return `${product} ${context.server.version} does not support the mode refresh-migrate. Use migrate.`;
  if (isLastVoter(member, context)) return `${name} is the last voter. ${product} does not evacuate it.`;
  return null;
}

function crashGuard(action: MaintenanceAction, plan: Plan, context: Context): Findings | null {
  const { server, visibility } = context;
  const release = `${productName(server)} ${server.version}`;
  const operation = action.kind === 'evacuate' ? 'evacuation' : 'restore';
  if (
    action.kind === 'evacuate' &&
    visibility === 'unreadable' &&
    rulesFor(server).crashesOnDiskWithoutPool
  ) {
    const refusal = `The instances could not be read, and one with a host directory would crash the daemon of ${release}. Try again.`;
    return { refusal, blocker: 'daemon-crash' };
  }
  const [first] = plan.crashes;
  if (first === undefined) return null;
  const mode = action.kind === 'evacuate' ? 'stop' : 'migrate';
  const key = `cluster.evacuate=${mode}`;
  const isOne = plan.crashes.length === 1;
  const command = crashPreventionCommand(first, mode);
  const refusal =
    `This ${operation} would crash the daemon on ${action.member}: ${labelsOf(plan.crashes, context)} ${isOne ? 'has' : 'have'} ` +
    `a disk without a pool, such as a host directory, which ${release} cannot handle. ` +
    `Set ${key} on ${isOne ? 'it' : 'each of them'} first${command === null ? '.' : `: ${command}`}`;
  const reason = `A disk without a pool crashes the daemon. Set ${key}.`;
  const instances = plan.crashes.map((instance) => planned(instance, 'fails', reason));
  return { refusal, blocker: 'daemon-crash', plan: { ...plan, instances } };
}

const labelsOf = (instances: readonly PlacementInstance[], { state }: Context): string =>
  listNames(instances.map((instance) => instanceLabel(instance, state.instances)));

/** Warns about unavailable networks on the member and on the possible targets of its instances. */
function networkEffects(subject: Member, { instances }: Plan, { snapshot, nowMs }: Context): Effect[] {
  const targets = new Set(instances.flatMap(({ possibleTargets }) => possibleTargets));
  return snapshot.members
    .filter(({ server_name: name }) => name === subject.server_name || targets.has(name))
    .flatMap((member) =>
      currentUnavailable(member, snapshot, nowMs)
        .filter(({ kind }) => kind === 'network')
        .map((network) =>
          warning(
            `network:${member.server_name}:${qualifiedName(network)}`,
            `Network ${qualifiedName(network)} is unavailable on ${member.server_name}. Instances that use it cannot start there.`,
          ),
        ),
    );
}

function failureEffects(action: MaintenanceAction, { failure, instances }: Plan, context: Context): Effect[] {
  if (failure === null) return [];
  const { member } = action;
  const at = `will fail at ${labelsOf(failure.at, context)}`;
  if (action.kind !== 'evacuate')
    return [
      loss(
        'failure',
        failure.memberStatus === 'Online'
          ? `The restore ${at}. It continues with the other instances, and ${member} becomes Online.`
          : `The restore ${at}. ${member} is then Evacuated again, even if some instances have moved back.`,
      ),
    ];
  const running = instances.flatMap(({ instance, outcome, keepsRunning }) =>
    isRunning(instance) && (outcome === 'unchanged' || keepsRunning) ? instance : [],
  );
  const status = failure.memberStatus === 'Online' ? 'goes back to Online' : 'stays Evacuated';
  const left = running.length === 0 ? '' : `, with ${labelsOf(running, context)} still running on it`;
  const hasMoves = instances.some(({ possibleTargets }) => possibleTargets.length > 0);
  const moved = hasMoves ? ' Instances that have moved stay on their targets.' : '';
  return [loss('failure', `The evacuation ${at}. ${member} ${status}${left}.${moved}`)];
}

function evacuationEffects(member: Member, plan: Plan, context: Context): Effect[] {
  const targets = new Set(plan.instances.flatMap(({ possibleTargets }) => possibleTargets));
  const unreachable = context.snapshot.members.flatMap((each) =>
    targets.has(each.server_name) && memberCondition(each, context.snapshot, context.nowMs) === 'suspect'
      ? each.server_name
      : [],
  );
  return [
    ...roundTripEffects(plan, context.state),
    ...runningMaintenance(context).map((other) =>
      warning(
        `maintenance ${other.member}`,
        `${describeMaintenance(other)}, so the targets may differ from this preview.`,
      ),
    ),
    ...(unreachable.length === 0
      ? []
      : [
          warning(
            'unreachable-target',
            `Rollcall cannot reach ${nameList(unreachable)}. The evacuation fails if the server chooses a target that is down.`,
          ),
        ]),
    ...evacuationQuorum(member, context),
  ];
}
