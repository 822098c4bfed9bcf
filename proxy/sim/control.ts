import { z } from 'zod';
import { sleep } from '../core/util/clock.ts';
import { apiMember } from './api-member.ts';
import { makeAllAvailable } from './availability.ts';
import { connectionFaults } from './connection-control.ts';
import { listenAgain } from './daemon.ts';
import { rejectionOf } from './evacuation/rejection.ts';
import type { MaintenanceAction } from './evacuation/rejection.ts';
import { ControlError, fault, faultWith, Name, Text } from './fault.ts';
import { urlsOf } from './fleet.ts';
import type { Fleet, Node } from './fleet.ts';
import { garbageKinds } from './garbage.ts';
import { heal } from './healing.ts';
import { instanceFaults } from './instance-fault-control.ts';
import { maintain } from './maintenance.ts';
import { placementControls } from './placement-control.ts';
import { bootHost, cutPower, shutDown, startDaemon, stopDaemon, terminate } from './power.ts';
import type { Cluster } from './request.ts';
import { quorumOf } from './roles.ts';
import type { LoggedRequest } from './shared-server.ts';
import { workloadFaults } from './workload-control.ts';

const example = { member: 'node-2' };

type ControlOptions = {
  cluster: Cluster;
  fleet: Fleet;
  log: LoggedRequest[];
  /** Makes the node present its own certificate instead of the cluster certificate. */
  giveOwnCertificate: (node: Node) => Promise<void>;
  /** Replaces the cluster certificate for new connections. */
  updateCertificate: () => Promise<void>;
  /** `index` is the member's zero-based position in join order. */
  failureDomainOf: (index: number) => string;
  clusterNetwork: boolean;
};

export type SimControl = ReturnType<typeof createControl>;
/** A member's simulation state, including fields that the LXD API does not expose. */
export type MemberView = Awaited<ReturnType<SimControl['members']>>[number];
export type InstanceView = Awaited<ReturnType<SimControl['instances']>>[number];

/**
 * Creates the methods that inspect the cluster and inject faults. They reject with `ControlError` if the
 * member does not exist or its state does not allow the change.
 */
export function createControl({
  cluster,
  fleet,
  log,
  giveOwnCertificate,
  updateCertificate,
  failureDomainOf,
  clusterNetwork,
}: ControlOptions) {
  const { world, clock, trust } = cluster;

  const nodeNamed = (name: string): Node => {
    const member =
      world.find(name) ?? world.members().find(({ hostname }) => hostname === name && !world.isClustered);
    const node = member && fleet.nodeOf(member);
    if (!node) throw new ControlError('unknown-member', `member ${JSON.stringify(name)} not found`);
    return node;
  };

  const connections = connectionFaults(cluster, nodeNamed);

  const powerOff = (node: Node, how: 'stop' | 'kill') => stopDaemon(node, how, cluster);
  const powerOn = (node: Node, prepare?: () => void) => startDaemon(node, cluster, prepare);

  const shutDownIfUp = async (node: Node): Promise<void> => {
    if (!node.member.responsive)
      throw new ControlError('not-possible', `${node.member.name} does not respond and cannot shut down`);
    await shutDown(node, cluster);
  };

  const thaw = ({ member, daemon }: Node): void => {
    if (!member.frozen) return;
    world.thaw(member);
    if (!member.isPathBlocked) daemon.thaw();
  };

  /**
   * Restarts the daemon as a standalone server. If the daemon is stopped or frozen, this takes effect when it
   * resumes.
   */
  const restartStandalone = async (node: Node): Promise<void> => {
    const { member, daemon } = node;
    await giveOwnCertificate(node);
    if (!member.responsive) return;
    await daemon.close();
    await sleep(clock, world.timings.replacementMs);
    if (member.power === 'up') await listenAgain(daemon, clock);
  };

  const runMaintenance = async (action: MaintenanceAction, node: Node): Promise<void> => {
    const rejection = rejectionOf(action, node.member, cluster);
    if (rejection) throw new ControlError('not-possible', rejection.message);
    const { id } = maintain(action, node.member, cluster);
    const operation = await cluster.operations.ended(id);
    if (operation?.err) throw new ControlError('not-possible', operation.err);
  };

  const view = ({ member, daemon: { slowMs }, garbage }: Node) => {
    const { name, url, power, frozen, role, failureDomain, description, groups } = member;
    const { status, message } = apiMember(world, member, clock.nowMs());
    const state = { name, url, power, frozen, role, leader: member === world.leader(), status, message };
    return { ...state, failureDomain, description, groups, slowMs, garbage };
  };

  const members = () =>
    fleet
      .nodes()
      .filter(({ member }) => !member.removed)
      .map(view);

  const onMember = <Result>(summary: string, act: (node: Node) => Result | Promise<Result>) =>
    fault(summary, example, z.tuple([Name]), (member) => act(nodeNamed(member)));

  const onAll = <Result>(summary: string, act: () => Result | Promise<Result>) =>
    fault(summary, {}, z.tuple([]), act);

  return {
    stop: onMember('Stops the daemon cleanly (SIGTERM). A leader transfers leadership first.', (node) =>
      terminate(node, cluster),
    ),
    start: onMember(
      'Starts the host, the daemon and its autostart instances. The member stays Offline until its next heartbeat.',
      (node) => powerOn(node),
    ),
    shutdown: onMember('Stops the instances and then the daemon, as `lxd shutdown` does.', shutDownIfUp),
    cutPower: onMember(
      'Switches the host off. Its instances stop without events, and connections time out.',
      (node) => cutPower(node, cluster),
    ),
    boot: onMember(
      'Switches the host on without its daemon, so it refuses connections until `start`.',
      async (node) => {
        if (node.member.isHostOff) await bootHost(node, cluster);
      },
    ),
    reboot: faultWith(
      'Shuts the host down and starts it again. Optional: `kernel`, `clean` (true by default).',
      { ...example, kernel: '6.8.0-51-generic' },
      z.strictObject({ member: Name, kernel: Name.optional(), clean: z.boolean().optional() }),
      async ({ member, kernel, clean = true }) => {
        const node = nodeNamed(member);
        if (clean && node.member.responsive) await shutDown(node, cluster);
        await cutPower(node, cluster);
        node.member.kernel = kernel ?? node.member.kernel;
        await powerOn(node);
      },
    ),
    enableClustering: faultWith(
      'Turns a standalone server into a cluster, with a new certificate unless `keepCertificate` is set.',
      { name: 'node-1' },
      z.strictObject({ name: Name, keepCertificate: z.boolean().optional() }),
      async ({ name, keepCertificate = false }) => {
        if (world.isClustered) throw new ControlError('not-possible', 'the server is already clustered');
        if (!keepCertificate) await updateCertificate();
        world.enableClustering(name);
      },
    ),
    freeze: onMember(
      'Freezes the daemon (SIGSTOP). TCP connects, but TLS handshakes, requests and event sockets hang.',
      ({ member, daemon }) => {
        if (member.power === 'down')
          throw new ControlError('not-possible', `${member.name} is down and cannot be frozen`);
        daemon.freeze();
        world.freeze(member);
      },
    ),
    thaw: onMember('Resumes the daemon (SIGCONT) and its pending requests.', thaw),
    kill: onMember('Kills the daemon (SIGKILL). Killing the leader causes an election.', (node) =>
      powerOff(node, 'kill'),
    ),
    slow: fault(
      'Delays every response by `ms`, regardless of the speed. 0 resets it.',
      { ...example, ms: 1500 },
      z.tuple([Name, z.int().min(0).max(600_000)]),
      (member, ms) => {
        nodeNamed(member).daemon.slowMs = ms;
      },
    ),
    garbage: fault(
      'Sends malformed responses of the given kind. `null` resets it.',
      { ...example, kind: 'not-json' },
      z.tuple([Name, z.enum(garbageKinds).nullable()]),
      (member, kind) => {
        nodeNamed(member).garbage = kind;
      },
    ),
    setClock: fault(
      'Skews the `Date` response header by `seconds`. 0 resets it.',
      { ...example, seconds: 300 },
      z.tuple([Name, z.int().min(-31_536_000).max(31_536_000)]),
      (member, seconds) => {
        nodeNamed(member).daemon.clockAheadMs = seconds * 1000;
      },
    ),
    evacuate: onMember('Evacuates the member and waits for the operation.', (node) =>
      runMaintenance('evacuate', node),
    ),
    restore: onMember('Restores an evacuated member.', (node) => runMaintenance('restore', node)),
    heal: onMember('Heals an unresponsive member now, regardless of the threshold.', ({ member }) => {
      if (member.responsive)
        throw new ControlError('not-possible', `${member.name} is up and needs no healing`);
      if (!heal(member, cluster)) throw new ControlError('not-possible', `healing of ${member.name} failed`);
    }),
    block: onMember('Sets the status to Blocked, as a version mismatch does.', ({ member }) => {
      member.blocked = true;
    }),
    unblock: onMember('Clears the Blocked status.', ({ member }) => {
      member.blocked = false;
    }),
    upgrade: onMember('Restarts the member with the next version.', async (node) => {
      if (world.upgrades.isWaiting(node.member))
        throw new ControlError(
          'not-possible',
          `${node.member.name} is already upgraded and is waiting for the other members`,
        );
      await powerOff(node, 'stop');
      await powerOn(node, () => world.upgrades.upgrade(node.member));
    }),
    add: fault(
      'Adds a member. `name` is optional.',
      { name: 'node-6' },
      z.tuple([Name.optional()]),
      async (wanted?: string) => {
        if (!world.isClustered) throw new ControlError('not-possible', 'the server is not clustered');
        const count = fleet.nodes().length;
        const chosen = wanted ?? `node-${count + 1}`;
        if (world.find(chosen)) throw new ControlError('not-possible', `member ${chosen} already exists`);
        const daemon = await fleet.launch(0);
        const urls = urlsOf(daemon, clusterNetwork);
        fleet.assign(daemon, world.add({ name: chosen, ...urls, failureDomain: failureDomainOf(count) }));
        return chosen;
      },
    ),
    remove: onMember('Removes the member from the cluster.', async (node) => {
      if (world.members().length === 1)
        throw new ControlError('not-possible', 'the last member cannot be removed');
      world.remove(node.member);
      cluster.instances.forget(node.member);
      cluster.volumes.forget(node.member);
      await restartStandalone(node);
    }),
    rename: fault(
      'Renames the member.',
      { ...example, to: 'node-x' },
      z.tuple([Name, Name]),
      (member, to) => {
        if (world.find(to)) throw new ControlError('not-possible', `member ${to} already exists`);
        world.rename(nodeNamed(member).member, to);
      },
    ),
    changeLeader: fault(
      'Transfers leadership to `to`, or to any voter if omitted.',
      { to: 'node-2' },
      z.tuple([Name.optional()]),
      async (to?: string) => {
        const target = to === undefined ? undefined : nodeNamed(to).member;
        if (!world.changeLeader(target)) {
          throw new ControlError(
            'not-possible',
            to ? `${to} is not a responsive voter` : 'no voter can become leader',
          );
        }
        await world.waitForDatabase('usual');
        return world.leader()?.name ?? '';
      },
    ),
    loseQuorum: onAll('Kills voters, leader first, until quorum is lost.', async () => {
      const voters = fleet.nodes().filter(({ member }) => member.role === 'voter');
      const up = voters.filter(({ member }) => member.responsive);
      const leader = world.leader();
      const victims = up
        .toSorted((one, other) => Number(other.member === leader) - Number(one.member === leader))
        .slice(0, Math.max(0, up.length - quorumOf(voters.length) + 1));
      await Promise.all(victims.map((node) => powerOff(node, 'kill')));
      return victims.map(({ member }) => member.name);
    }),
    staleView: onAll('Reports all members Offline until the next heartbeat round.', () =>
      world.expireHeartbeats(),
    ),
    refuseCertificate: fault(
      'Treats every client as untrusted.',
      { on: true },
      z.tuple([z.boolean()]),
      (on) => {
        trust.refusesAll = on;
      },
    ),
    /** Existing connections stay open. Returns the new certificate's SHA-256 fingerprint in lowercase hex. */
    updateCertificate: onAll('Permanently replaces the cluster certificate.', async () => {
      await updateCertificate();
      cluster.events.lifecycle('cluster-certificate-updated', '/1.0/cluster/certificate', world.actor());
      return cluster.serverFingerprint;
    }),
    setFailureDomain: fault(
      'Sets the failure domain.',
      { ...example, failureDomain: 'rack-3' },
      z.tuple([Name, Name]),
      (member, failureDomain) => world.configure(nodeNamed(member).member, { failureDomain }),
    ),
    setUptime: fault(
      "Sets the host's uptime, without a reboot.",
      { ...example, ms: 3_600_000 },
      z.tuple([Name, z.number().min(0)]),
      (member, ms) => void (nodeNamed(member).member.bootedAtMs = clock.nowMs() - ms),
    ),
    setDescription: fault(
      'Sets the description.',
      { ...example, description: 'spare parts' },
      z.tuple([Name, Text]),
      (member, description) => world.configure(nodeNamed(member).member, { description }),
    ),
    setConfig: fault(
      'Replaces the member configuration.',
      { ...example, config: { 'scheduler.instance': 'manual' } },
      z.tuple([Name, z.record(Name, Text)]),
      (member, config) => world.configure(nodeNamed(member).member, { config }),
    ),
    setGroups: fault(
      'Sets the groups in addition to `default`, creating missing ones.',
      { ...example, groups: ['gpu'] },
      z.tuple([Name, z.array(Name).max(100).readonly()]),
      (member, groups) => {
        const own = [...new Set(groups)].filter((group) => group !== 'default');
        world.configure(nodeNamed(member).member, { groups: own, isInDefaultGroup: true });
      },
    ),
    setGroupDescription: fault(
      'Sets the description of a group, creating it if missing.',
      { group: 'gpu', description: 'With graphics cards' },
      z.tuple([Name, Text]),
      (group, description) => world.describeGroup(group, description),
    ),
    mend: onAll('Clears all faults, and starts and restores all members.', async () => {
      trust.refusesAll = false;
      cluster.pools.clearFaults();
      world.upgrades.finish();
      await connections.loseEvents(false);
      await connections.setInstanceLists('normal');
      for (const each of cluster.instances.list())
        if (each.isHung) cluster.instances.update(each, { isHung: false });
      await Promise.all(
        fleet.nodes().map(async (node) => {
          node.garbage = null;
          node.daemon.slowMs = 0;
          node.daemon.clockAheadMs = 0;
          node.member.blocked = false;
          node.member.forced = { load: null, memory: null };
          thaw(node);
          world.setPartitioned(node.member, false);
          if (node.member.isPathBlocked) await connections.blockPath(node.member.name, false);
          makeAllAvailable(node.member, cluster);
          await powerOn(node);
          if (node.member.evacuation === 'evacuated') await runMaintenance('restore', node);
        }),
      );
    }),

    ...workloadFaults(cluster, (member) => nodeNamed(member).member),
    ...connections,
    ...instanceFaults(cluster),
    ...placementControls(cluster, (member) => nodeNamed(member).member),

    /** The live state, for tests that compare a client's view with what really happened. */
    state: (): Cluster => cluster,
    world: async () => ({
      name: cluster.name,
      // This field holds the simulated version. Its name is kept for compatibility with control API clients.
      // oxfmt-ignore
      // The simulated server version.
      'guise': world.version.name,
      database: world.databaseState(),
      leader: world.leader()?.name ?? null,
      refusesCertificates: trust.refusesAll,
      members: members(),
    }),
    members: async () => members(),
    instances: async () =>
      cluster.instances.list().map(({ name, project, type, status, memberId }) => {
        const member = world.get(memberId)?.name ?? '';
        return { name, project, type, status, member };
      }),
    /** Null during an election or without quorum. */
    leader: async () => world.leader()?.name ?? null,
    requests: async () => [...log],
    clearRequests: async () => {
      log.length = 0;
    },
  };
}
