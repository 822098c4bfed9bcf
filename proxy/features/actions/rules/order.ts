/** Models the order in which the server processes instances, and how an error affects the remaining ones. */

import { instanceLabel } from '#core/domain/instances/instance.ts';
import { planned } from '#core/domain/placement/instance.ts';
import type { PlacementRules } from '#core/domain/placement/rules.ts';
import type {
  PlacementInstance,
  PlacementMember,
  Plan,
  PlannedInstance,
} from '#core/domain/placement/types.ts';

const compareBytes = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

/** The server sorts by project ID, then by name. */
export const inServerOrder = (instances: readonly PlacementInstance[]): PlacementInstance[] =>
  instances.toSorted(
    (a, b) =>
      Number(b.project === 'default') - Number(a.project === 'default') ||
      compareBytes(a.project, b.project) ||
      compareBytes(a.name, b.name),
  );

/**
 * The server sorts by project ID, which the API does not expose. The only known order across projects is that
 * `default` comes first.
 */
export const isOrderKnown = (a: PlacementInstance, b: PlacementInstance): boolean =>
  a.project === b.project || a.project === 'default' || b.project === 'default';

export function parallelMovesOn(member: PlacementMember | undefined, rules: PlacementRules): number {
  if (rules.threadsPerParallelMove === null) return 1;
  // If the CPU thread count is unknown, assume the smallest host that moves instances in parallel.
  const threads = member?.cpuThreads ?? 2 * rules.threadsPerParallelMove;
  return Math.max(1, Math.floor(threads / rules.threadsPerParallelMove));
}

const BOOT_ORDER_KEYS = ['boot.stop.priority', 'boot.autostart.priority', 'boot.autostart.delay'];

/** Names the projects that the server stops as a whole. See `evacuateProjectInstances` in Incus 7.8. */
export function bootOrderLimits(plans: readonly PlannedInstance[]): Plan['limits'] {
  const starting = plans.filter(({ outcome }) => outcome === 'restarts' || outcome === 'starts');
  return [...Map.groupBy(starting, ({ instance }) => instance.project)].flatMap(([project, group]) => {
    const ordered = group.find(({ instance }) =>
      BOOT_ORDER_KEYS.some((key) => instance.expanded_config[key]),
    );
    const { length } = group.filter(({ outcome }) => outcome === 'restarts');
    if (ordered === undefined || length < 2) return [];
    const text = `The ${length} instances of project ${project} that restart are all stopped before the first one moves, because ${ordered.instance.name} has a boot priority or delay.`;
    return { kind: 'boot-order', text, major: false };
  });
}

type Interruption = {
  /** Returns the revised plan for an instance that the server processes after the error. */
  afterError(plan: PlannedInstance, reason: string): PlannedInstance;
  /** The server works in parallel or in random order. */
  isUnordered: boolean;
  allInstances: readonly PlacementInstance[];
};

/**
 * Revises the plans of the instances that come after the first error. `plans` must be in the server's
 * processing order.
 */
export function interruptAtError(
  plans: readonly PlannedInstance[],
  { afterError, isUnordered, allInstances }: Interruption,
): PlannedInstance[] {
  const errors = plans.flatMap((plan, index) => (plan.breaksOperation ? { plan, index } : []));
  return plans.map((plan, index) => {
    const isOrdered = (error: PlannedInstance): boolean =>
      !isUnordered && isOrderKnown(error.instance, plan.instance);
    const earlier = errors.find((error) => error.index < index && isOrdered(error.plan));
    const error = earlier ?? errors.find((each) => each.index !== index && !isOrdered(each.plan));
    if (error === undefined) return plan;
    const label = instanceLabel(error.plan.instance, allInstances);
    const interrupted = afterError(plan, `The operation fails at ${label} first.`);
    if (earlier !== undefined) return interrupted;
    if (interrupted.outcome === plan.outcome) return plan;
    const reason = `Depends on whether the operation fails at ${label} first. ${plan.reason}`;
    // Keep the `deleted` outcome, so that the user is still warned about possible data loss.
    return {
      ...plan,
      outcome: plan.outcome === 'deleted' ? 'deleted' : 'unknown',
      reason,
      cause: plan.cause ?? 'order',
    };
  });
}

export const skipAfterError = ({ instance }: PlannedInstance, reason: string): PlannedInstance =>
  planned(instance, 'unchanged', reason);
