/** The effect of a host's shutdown and startup on its instances. */

import { sleep } from '#core/util/clock.ts';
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

const hasProcess = (instance: Instance): boolean => isUp(instance) || instance.stopCause === 'paused';

/** Stops the member's instances without events, which leaves `volatile.last_state.power` at RUNNING. */
export function stopWithHost(member: Member, context: Context): void {
  for (const instance of instancesOn(member, context).filter(hasProcess))
    context.instances.update(instance, { status: 'Stopped', stopCause: 'host', lastPower: 'RUNNING' });
}

/**
 * Stops the member's instances in groups by `boot.stop.priority` (`instancesShutdown` in lxd/instances.go).
 * `isAlive` is false once the daemon that began the shutdown has ended.
 */
export async function shutDownInstances(
  member: Member,
  context: Context,
  isAlive: () => boolean,
): Promise<void> {
  const { instances, clock, world } = context;
  const { instanceStopMs, powerMarkMs, secondMs } = world.timings;

  async function stop({ id, config, stopS = 0 }: Instance, index: number): Promise<void> {
    const find = () => (isAlive() ? instancesOn(member, context).find((each) => each.id === id) : undefined);
    const timeoutS = Number(config['boot.host_shutdown_timeout'] || 30);
    await sleep(clock, (index + 1) * instanceStopMs + Math.min(stopS, timeoutS) * secondMs);
    const running = find();
    if (!running || !hasProcess(running)) return;
    const requestor = noRequestor(member, context);
    instances.setStatus(running, 'Stopped', { isClean: stopS <= timeoutS, cause: 'host', requestor });
    // The mark is a separate write, so a client that reads at once after the event can still see STOPPED.
    await sleep(clock, powerMarkMs);
    const stopped = find();
    if (stopped) instances.update(stopped, { lastPower: 'RUNNING' });
  }

  const groups = Map.groupBy(instancesOn(member, context).filter(hasProcess), ({ config }) =>
    Number(config['boot.stop.priority'] ?? 0),
  );
  for (const [, group] of [...groups].toSorted(([one], [other]) => other - one))
    await Promise.all(group.map(stop));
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
