/** Cluster healing: the leader evacuates members that have been offline for `cluster.healing_threshold`. */

import { requestorIn, rulesOf } from './evacuation/context.ts';
import type { Context } from './evacuation/context.ts';
import { crashesDaemon, hasLocalVolume, modeOf, shouldAutostart } from './evacuation/mode.ts';
import { ORIGIN, describeInstance, instancesToEvacuate, migrate } from './evacuation/steps.ts';
import { chooseTarget } from './evacuation/targets.ts';
import { startError } from './instances/boot.ts';
import type { Instance } from './instances/instance.ts';
import type { Member } from './member.ts';
import type { Cluster } from './request.ts';

type HealingContext = Context & Pick<Cluster, 'serverConfig'>;

/** Checks for members to heal once per simulated minute, until the clock is closed. */
export function scheduleHealing(context: HealingContext): void {
  context.clock.setTimeout(() => {
    scheduleHealing(context);
    // A failure ends the round, so the remaining members wait for the next one.
    for (const member of membersToHeal(context)) if (!heal(member, context)) break;
  }, context.world.timings.healingIntervalMs);
}

function membersToHeal({ world, clock, serverConfig }: HealingContext): Member[] {
  const { version, timings } = world;
  const seconds = Number(serverConfig['cluster.healing_threshold'] ?? 0);
  if (!(seconds > 0) || !version.extensions.includes('cluster_healing') || !world.leader()) return [];
  const thresholdMs = Math.max(seconds * timings.secondMs, timings.offlineThresholdMs);
  return world.members().filter(
    (member) =>
      !member.responsive &&
      member.evacuation === 'none' &&
      clock.nowMs() - member.heartbeatAtMs > thresholdMs &&
      // Incus pings the host first, and leaves the member alone if only its daemon is down.
      (version.product === 'lxd' || member.isHostOff),
  );
}

/** Moves the instances of an unresponsive member and marks it Evacuated. Returns false if that fails. */
export function heal(member: Member, context: Context): boolean {
  const { world, events, operations } = context;
  const { afterError, staysEvacuatedAfterFailure } = rulesOf(context);
  const operation = operations.start({ description: 'Healing cluster', location: world.actor() });
  const errors: string[] = [];
  member.evacuationResult = 'healed';
  for (const instance of instancesToEvacuate({ context, member, mode: '', client: undefined })) {
    const leader = world.leader();
    if (leader && crashesDaemon(instance, context)) {
      // The member is already Evacuated at this point, so the next leader does not heal it again.
      world.setEvacuation(member, 'evacuated');
      context.crash(leader);
      return false;
    }
    const error = healInstance(instance, member, context);
    if (error === '') continue;
    errors.push(error);
    if (afterError !== 'continue') break;
  }
  const isHealed = errors.length === 0;
  if (isHealed || staysEvacuatedAfterFailure) world.setEvacuation(member, 'evacuated');
  world.reviewVotes();
  if (isHealed)
    events.lifecycle('cluster-member-healed', `/1.0/cluster/members/${member.name}`, world.actor());
  operations.finish(operation.id, isHealed ? undefined : errors.join('\n'));
  return isHealed;
}

/** Returns an error message, or an empty string if the instance was moved or skipped. */
function healInstance(instance: Instance, member: Member, context: Context): string {
  const { instances, pools } = context;
  const rules = rulesOf(context);
  if (!['migrate', 'live-migrate'].includes(modeOf(instance, '', context))) return '';
  // Real servers choose the target before they look at the root disk.
  const target = chooseTarget(instance, context);
  if (!target)
    return rules.withoutTarget === 'fail'
      ? `Couldn't find a cluster member for instance ${describeInstance(instance)}`
      : '';
  if (pools.find(instance.pool)?.isShared !== true) return '';
  if (rules.carriesDependentVolumes && hasLocalVolume(instance, context)) return '';
  if (instance.backups?.length) return 'Instance has backups';
  if (!pools.isAvailable(instance.pool, target))
    return `Storage pool "${instance.pool}" unavailable on this server`;

  // The server assumes that the instance is not running, without being able to check.
  const stopped = instances.update(instance, { status: 'Stopped', stopCause: instance.stopCause ?? 'host' });
  const marked = instances.configure(stopped, { [ORIGIN]: stopped.config[ORIGIN] || member.name });
  const moved = migrate(marked, target, context);
  if (!shouldAutostart(moved, context)) return '';
  const error = hasLocalVolume(moved, context) ? 'Storage volume not found' : startError(moved, context);
  if (error !== '') return `Failed to start instance ${describeInstance(instance)}: ${error}`;
  const requestor = requestorIn(rules.requestors.evacuationStart, target, undefined);
  instances.setStatus(moved, 'Running', { requestor });
  return '';
}
