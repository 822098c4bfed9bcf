/**
 * An evacuation or restore treats an instance in Error as stopped, although its process can be alive. For example,
 * QEMU pauses a VM whose pool is full.
 */

import { isInError } from '#core/domain/placement/instance.ts';
import type { PlannedInstance } from '#core/domain/placement/types.ts';

/** Replaces the prediction that was made for a stopped instance. */
export function withErrorState(plan: PlannedInstance): PlannedInstance {
  const { instance, eligible, breaksOperation } = plan;
  if (!isInError(instance)) return plan;
  const cause = eligible.length > 0 ? 'runs-twice' : 'in-error';
  const risk =
    cause === 'runs-twice'
      ? 'The server moves it without stopping it, so it can end up running twice and corrupt its disk.'
      : 'This action does not stop it.';
  const reason = `Its process may still be running on ${instance.location}. ${risk}`;
  return breaksOperation
    ? { ...plan, cause, reason: `${plan.reason} ${reason}` }
    : { ...plan, cause, outcome: 'unknown', reason };
}
