import { sleep } from '../core/util/clock.ts';
import type { Clock } from '../core/util/clock.ts';
import { listenAgain } from './daemon.ts';
import type { Daemon } from './daemon.ts';
import type { Node } from './fleet.ts';
import { autostart, shutDownInstances, stopWithHost } from './instances/boot.ts';
import { maintain } from './maintenance.ts';
import type { Cluster } from './request.ts';

/** Ends the daemon only. Its instances keep running. */
export async function stopDaemon(
  { member, daemon }: Node,
  how: 'stop' | 'kill',
  { world, operations, clock }: Cluster,
): Promise<void> {
  world.powerOff(member, how);
  operations.lose(member.name);
  await daemon.close();
  if (member.isPathBlocked) await dropPackets(daemon, clock);
}

/** Returns the `exec` sessions that hold up the daemon's exit (`waitForOperations` in cmd/incusd/operations.go). */
const sessionsOn = ({ member }: Node, { world, operations }: Cluster): string[] =>
  operations
    .list()
    .map(({ operation }) => operation)
    .filter(
      ({ location, status }) =>
        world.version.waitsForExec && location === member.name && status === 'Running',
    )
    .flatMap(({ id, description }) => (description === 'Executing command' ? id : []));

async function waitForSessions(ids: readonly string[], { world, operations, clock }: Cluster): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  const cancel = clock.setTimeout(resolve, world.timings.shutdownTimeoutMs);
  await Promise.race([promise, Promise.all(ids.map((id) => operations.ended(id)))]);
  cancel();
}

/** Ends the daemon as SIGTERM does. */
export async function terminate(node: Node, cluster: Cluster): Promise<void> {
  const { member } = node;
  const { pid } = member;
  const sessions = member.responsive ? sessionsOn(node, cluster) : [];
  if (sessions.length > 0) {
    cluster.world.beginShutdown(member);
    await waitForSessions(sessions, cluster);
    if (member.power !== 'up' || member.pid !== pid) return;
  }
  await stopDaemon(node, 'stop', cluster);
}

/** The host then refuses connections until its daemon starts. */
export async function bootHost({ member, daemon }: Node, { clock }: Cluster): Promise<void> {
  member.isHostOff = false;
  member.bootedAtMs = clock.nowMs();
  if (!member.isPathBlocked) await daemon.close();
}

/** Boots the host if it is off, and starts the daemon. `prepare` runs just before it starts listening. */
export async function startDaemon(node: Node, cluster: Cluster, prepare = (): void => {}): Promise<void> {
  const { world, clock } = cluster;
  const { member, daemon } = node;
  if (member.power === 'up') return;
  if (member.isHostOff) await bootHost(node, cluster);
  await sleep(clock, world.timings.startUpMs);
  prepare();
  await listenAgain(daemon, clock);
  world.powerOn(member);
  if (world.upgrades.isWaiting(member)) void autostartAfterUpgrade(node, cluster);
  else autostart(member, cluster);
}

async function autostartAfterUpgrade({ member }: Node, cluster: Cluster): Promise<void> {
  await cluster.world.upgrades.whenServing(member);
  if (member.power === 'up') autostart(member, cluster);
}

/** Stops the instances and then the daemon, as `lxd shutdown` does. */
export async function shutDown(node: Node, cluster: Cluster): Promise<void> {
  const { world, clock, operations, serverConfig } = cluster;
  const { member } = node;
  const evacuates = world.version.evacuatesAtShutdown && serverConfig['core.shutdown_action'] === 'evacuate';
  if (evacuates && world.isClustered && member.evacuation === 'none')
    await operations.ended(maintain('evacuate', member, cluster, { atShutdown: true }).id);
  const { pid } = member;
  const isAlive = (): boolean => member.power === 'up' && member.pid === pid;
  if (!isAlive()) return;
  world.beginShutdown(member);
  const sessions = sessionsOn(node, cluster);
  if (sessions.length > 0) await waitForSessions(sessions, cluster);
  await shutDownInstances(member, cluster, isAlive);
  await sleep(clock, world.timings.shutdownMs);
  if (isAlive()) await stopDaemon(node, 'stop', cluster);
}

export async function cutPower(node: Node, cluster: Cluster): Promise<void> {
  const { member, daemon } = node;
  await stopDaemon(node, 'kill', cluster);
  stopWithHost(member, cluster);
  member.isHostOff = true;
  await dropPackets(daemon, cluster.clock);
}

/** Accepts connections without responding, so that clients time out. */
export async function dropPackets(daemon: Daemon, clock: Clock): Promise<void> {
  daemon.freeze();
  await listenAgain(daemon, clock);
}
