/** The order in which the server handles instances, and what an error at one of them means for the others. */
import { instanceLabel } from '../instance.ts';
import { planned } from './instance.ts';
import type { PlacementRules } from './rules.ts';
import type { PlacementInstance, PlacementMember, PlannedInstance } from './types.ts';

const compareBytes = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

/** The server sorts by project ID, then by name. */
export const inServerOrder = (instances: readonly PlacementInstance[]): PlacementInstance[] =>
  instances.toSorted(
    (a, b) =>
      Number(b.project === 'default') - Number(a.project === 'default') ||
      compareBytes(a.project, b.project) ||
      compareBytes(a.name, b.name),
  );

/** The API does not expose project IDs. Only `default` is known to be first. */
export const isOrderKnown = (a: PlacementInstance, b: PlacementInstance): boolean =>
  a.project === b.project || a.project === 'default' || b.project === 'default';

export function parallelMovesOn(member: PlacementMember | undefined, rules: PlacementRules): number {
  if (rules.threadsPerParallelMove === null) return 1;
  // Without the thread count, assume the smallest host that moves instances in parallel.
  const threads = member?.cpuThreads ?? 2 * rules.threadsPerParallelMove;
  return Math.max(1, Math.floor(threads / rules.threadsPerParallelMove));
}

type Interruption = {
  /** The plan of an instance that the server handles after the error. */
  afterError(plan: PlannedInstance, reason: string): PlannedInstance;
  isParallel: boolean;
  allInstances: readonly PlacementInstance[];
};

/** Replaces the plans of the instances that come after the first error. `plans` is in server order. */
export function interruptAtError(
  plans: readonly PlannedInstance[],
  { afterError, isParallel, allInstances }: Interruption,
): PlannedInstance[] {
  const errors = plans.flatMap((plan, index) => (plan.breaksOperation ? { plan, index } : []));
  return plans.map((plan, index) => {
    const isOrdered = (error: PlannedInstance): boolean =>
      !isParallel && isOrderKnown(error.instance, plan.instance);
    const earlier = errors.find((error) => error.index < index && isOrdered(error.plan));
    const error = earlier ?? errors.find((each) => each.index !== index && !isOrdered(each.plan));
    if (error === undefined) return plan;
    const label = instanceLabel(error.plan.instance, allInstances);
    const interrupted = afterError(plan, `The operation fails at ${label} first.`);
    if (earlier !== undefined) return interrupted;
    if (interrupted.outcome === plan.outcome) return plan;
    const reason = `Depends on whether the operation fails at ${label} first. ${plan.reason}`;
    // A possible deletion must not be shown as anything milder.
    return { ...plan, outcome: plan.outcome === 'deleted' ? 'deleted' : 'unknown', reason };
  });
}

export const skipAfterError = ({ instance }: PlannedInstance, reason: string): PlannedInstance =>
  planned(instance, 'unchanged', reason);
