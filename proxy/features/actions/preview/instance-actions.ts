/** Previews moving instances and changing their state. */

import { instanceNames } from '#core/domain/activity/action.ts';
import { instanceLabel } from '#core/domain/instances/instance.ts';
import { isRunning } from '#core/domain/placement/instance.ts';
import type { PlacementInstance } from '#core/domain/placement/types.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import type { Action } from '#core/wire/action.ts';
import { planMove, planStateChange } from '../rules/instance-actions.ts';
import { type Context, type Findings, loss, noSuchMember, plain, visibilityEffects } from './findings.ts';

type InstanceAction = Extract<Action, { kind: 'change-instances' | 'move-instances' }>;
type InstanceName = InstanceAction['instances'][number];

export function previewInstanceAction(action: InstanceAction, context: Context): Findings {
  const { state, visibility } = context;
  if (visibility === 'forbidden' || visibility === 'unreadable')
    return { effects: visibilityEffects(context) };
  const find = ({ project, name }: InstanceName): PlacementInstance | undefined =>
    state.instances.find((each) => each.project === project && each.name === name);
  const missing = action.instances.filter((each) => find(each) === undefined);
  if (missing.length > 0) return { refusal: `There is no instance ${labelsOf(missing, context)}.` };
  const instances = action.instances.flatMap((each) => find(each) ?? []);
  return action.kind === 'move-instances'
    ? previewMove(instances, action.to, context)
    : previewChange(instances, action, context);
}

const labelsOf = (instances: readonly InstanceName[], { state }: Context): string =>
  nameList(instances.map((instance) => instanceLabel(instance, state.instances)));

const subjectOf = (instances: readonly InstanceName[], context: Context): string =>
  `${labelsOf(instances, context)} ${instances.length === 1 ? 'is' : 'are'}`;

function previewMove(instances: readonly PlacementInstance[], to: string, context: Context): Findings {
  const target = context.state.members.find(({ server_name }) => server_name === to);
  if (target === undefined) return noSuchMember(to);
  if (target.status !== 'Online')
    return { refusal: `${to} is ${target.status}, so instances cannot run there. Choose an online member.` };
  const there = instances.filter(({ location }) => location === to);
  if (there.length > 0) return { refusal: `${subjectOf(there, context)} already on ${to}.` };
  const running = instances.filter(isRunning);
  if (running.length > 0)
    return { refusal: `${subjectOf(running, context)} running. Rollcall only moves stopped instances.` };
  return { plan: planMove(context.state, instances, target) };
}

function previewChange(
  instances: readonly PlacementInstance[],
  { change, force }: Extract<Action, { kind: 'change-instances' }>,
  context: Context,
): Findings {
  if (change === 'freeze' || change === 'unfreeze') {
    const verb = instances.length === 1 ? 'is' : 'are';
    return {
      effects: [plain(`${instanceNames(instances)} ${verb} ${change === 'freeze' ? 'frozen' : 'resumed'}.`)],
    };
  }
  const isKilled = force && change !== 'start';
  return {
    plan: planStateChange(context.state, instances, change, force),
    effects: isKilled
      ? [loss('forced', `${subjectOf(instances, context)} stopped without a shutdown. Unsaved data is lost.`)]
      : [],
  };
}
