/** Compares a preview with what the server did. */

import type { InstancePlan } from '#core/wire/instance-plan.ts';
import { type InstanceState, type InstanceStates, instanceKey, observedOutcome } from './observe.ts';

export type Prediction = { instances: readonly InstancePlan[]; fails: boolean };

/** `error` is null if the operation succeeded. */
export type Observation = { before: InstanceStates; after: InstanceStates; error: string | null };

export function findMismatches(prediction: Prediction, { before, after, error }: Observation): string[] {
  const mismatches: string[] = [];
  if (prediction.fails !== (error !== null))
    mismatches.push(
      error === null ? 'predicted a failure, but it succeeded' : `failed unexpectedly: ${error}`,
    );

  const plans = new Map(prediction.instances.map((plan) => [instanceKey(plan), plan]));
  if (plans.size < prediction.instances.length) mismatches.push('an instance has several rows');
  for (const key of new Set([...before.keys(), ...after.keys(), ...plans.keys()])) {
    const instance = before.get(key);
    const problem =
      instance === undefined
        ? 'did not exist before'
        : checkInstance(plans.get(key), instance, after.get(key));
    if (problem !== null) mismatches.push(`${key}: ${problem}`);
  }
  return mismatches;
}

function checkInstance(
  plan: InstancePlan | undefined,
  before: InstanceState,
  after: InstanceState | undefined,
): string | null {
  const observed = observedOutcome(before, after);
  if (plan === undefined) return observed === 'unchanged' ? null : `has no row, observed ${observed}`;
  if (plan.status !== before.status || plan.location !== before.location)
    return `listed as ${plan.status} on ${plan.location}, but was ${before.status} on ${before.location}`;

  const accepted = {
    // The instance at which the operation fails is either left alone or left stopped.
    fails: observed === 'unchanged' || observed === 'stops',
    // A deletion must always be announced.
    unknown: observed !== 'deleted',
  };
  const matches =
    plan.outcome === 'fails' || plan.outcome === 'unknown'
      ? accepted[plan.outcome]
      : plan.outcome === observed;
  if (!matches) return `predicted ${plan.outcome} (${plan.reason}), observed ${observed}`;
  if (after === undefined) return null;

  if (after.location === before.location)
    return plan.outcome === 'unknown' || plan.eligible.length === 0
      ? null
      : `predicted a move to ${plan.eligible.join(' or ')}, but it stayed`;
  if (!plan.eligible.includes(after.location))
    return `moved to ${after.location}, which is not in [${plan.eligible.join(', ')}]`;
  return plan.target === null || plan.target === after.location
    ? null
    : `moved to ${after.location} instead of ${plan.target}`;
}
