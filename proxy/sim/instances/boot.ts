/** The effect of a host's shutdown and startup on its instances. */

import { requestorIn, rulesOf } from '../evacuation/context.ts';
import type { Context } from '../evacuation/context.ts';
import { isStartProtected, shouldAutostart } from '../evacuation/mode.ts';
import type { Member } from '../member.ts';
import type { Requestor } from '../operations.ts';
import type { Cluster } from '../request.ts';
import { isUp, pathOfInstance } from './instance.ts';
import type { Instance } from './instance.ts';
import { settingsOf } from './settings.ts';

/** The `requestor` of an event that no client requested: empty on LXD 6, missing elsewhere. */
export const noRequestor = (member: Member, context: Context): Requestor | null | undefined =>
  requestorIn(rulesOf(context).requestors.unrequested, member, undefined);

const instancesOn = (member: Member, { instances }: Context): Instance[] =>
  instances.list().filter(({ memberId }) => memberId === member.id);

/** Returns the reason why the instance cannot start on its member, or an empty string if it can. */
export function startError(instance: Instance, context: Context): string {
  const { world, pools, networks, seed } = context;
  const member = world.get(instance.memberId);
  if (!member) return '';
  if (instance.stopCause === 'paused') return 'The instance cannot be started as in Error status';
  for (const { pool, network } of Object.values(settingsOf(instance, seed).expanded_devices)) {
    if (pool && !pools.isAvailable(pool, member)) return `Storage pool "${pool}" unavailable on this server`;
    const managed = network ? networks.find(instance.project, network) : undefined;
    if (managed && !networks.isAvailable(managed, member))
      return `Network "${network}" unavailable on this server`;
  }
  return isStartProtected(instance) ? rulesOf(context).startProtectedError : instance.startError;
}

/**
 * Stops the member's instances and leaves `volatile.last_state.power` at RUNNING. Only a clean shutdown sends
 * events.
 */
export function stopWithHost(member: Member, context: Context, isClean: boolean): void {
  const { instances, world } = context;
  const isLocal = !world.version.forwardsShutdownEvents;
  for (const instance of instancesOn(member, context).filter(
    (each) => isUp(each) || each.stopCause === 'paused',
  )) {
    const stopped = isClean
      ? instances.setStatus(instance, 'Stopped', {
          isClean,
          isLocal,
          requestor: noRequestor(member, context),
        })
      : instance;
    if (stopped) instances.update(stopped, { status: 'Stopped', stopCause: 'host', lastPower: 'RUNNING' });
  }
}

/** Starts instances as a daemon does at startup, and again when a pool or network becomes available. */
export function autostart(member: Member, cluster: Cluster): void {
  if (member.evacuation !== 'none' || member.removed) return;
  for (const instance of instancesOn(member, cluster)) {
    if (instance.status !== 'Stopped' || !shouldAutostart(instance, cluster)) continue;
    const error = startError(instance, cluster);
    if (error === '') {
      cluster.instances.setStatus(instance, 'Running', { requestor: noRequestor(member, cluster) });
    } else if (error === instance.startError || error === rulesOf(cluster).startProtectedError) {
      // An instance that waits for a pool or network is skipped without a warning of its own.
      cluster.warnings.raise({
        location: member.name,
        type: 'Failed to autostart instance',
        last_message: error,
        project: instance.project,
        entity_url: pathOfInstance(instance),
      });
    }
  }
}
