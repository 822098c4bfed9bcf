import { z } from 'zod';

import { apiMember } from './api-member.ts';
import { sleep } from '../clock.ts';
import { listenAgain } from './daemon.ts';
import { rejectionOf } from './evacuation/rejection.ts';
import type { MaintenanceAction } from './evacuation/rejection.ts';
import { ControlError, fault, Name, Text } from './fault.ts';
import { urlsOf } from './fleet.ts';
import type { Fleet, Node } from './fleet.ts';
import { maintain } from './maintenance.ts';
import type { LoggedRequest } from './front.ts';
import { garbageKinds } from './garbage.ts';
import { placementControls } from './placement-control.ts';
import type { Cluster } from './request.ts';
import { quorumOf } from './roles.ts';
import { workloadFaults } from './workload-control.ts';

const example = { member: 'node-2' };

type Machine = {
  cluster: Cluster;
  fleet: Fleet;
  log: LoggedRequest[];
  /** From now on the node's connections are shown a certificate of its own, and no longer the cluster's. */
  giveOwnCertificate: (node: Node) => Promise<void>;
  /** From now on new connections to all members are shown another certificate. */
  updateCertificate: () => Promise<void>;
  /** The failure domain of the member that joins as the n-th, from 0. */
  failureDomainOf: (index: number) => string;
  /** Members have a network of their own. */
  clusterNetwork: boolean;
};

export type SimControl = ReturnType<typeof controlOf>;
/** A member as the simulation knows it, which is more than its API tells. */
export type MemberView = Awaited<ReturnType<SimControl['members']>>[number];
/** An instance, with the name of the member that it is on. */
export type InstanceView = Awaited<ReturnType<SimControl['instances']>>[number];

/** Everything that can be done to the simulated cluster, on the world and on the daemons together, and what there is to see. A
 *  method rejects with `ControlError` when there is no such member or it can't be done in its state. */
export function controlOf({
  cluster,
  fleet,
  log,
  giveOwnCertificate,
  updateCertificate,
  failureDomainOf,
  clusterNetwork,
}: Machine) {
  const { world, clock, trust } = cluster;

  const nodeNamed = (name: string): Node => {
    const member = world.find(name);
    const node = member && fleet.nodeOf(member);
    if (!node) throw new ControlError('unknown-member', `there is no member ${JSON.stringify(name)}`);
    return node;
  };

  const powerOff = async ({ member, daemon }: Node, how: 'stop' | 'kill'): Promise<void> => {
    world.powerOff(member, how);
    cluster.operations.lose(member.name);
    await daemon.close();
  };

  /** `prepare`: what is done just before it listens. */
  const powerOn = async ({ member, daemon }: Node, prepare = (): void => {}): Promise<void> => {
    if (member.power === 'up') return;
    await sleep(clock, world.timings.startUpMs);
    prepare();
    await listenAgain(daemon, clock);
    world.powerOn(member);
  };

  const thaw = ({ member, daemon }: Node): void => {
    if (!member.frozen) return;
    world.thaw(member);
    daemon.thaw();
  };

  /** Replaces the daemon by one that is in no cluster. One that is down or frozen can't do so before it is up again. */
  const goAlone = async (node: Node): Promise<void> => {
    const { member, daemon } = node;
    await giveOwnCertificate(node);
    if (!member.responsive) return;
    await daemon.close();
    await sleep(clock, world.timings.replacementMs);
    if (member.power === 'up') await listenAgain(daemon, clock);
  };

  const carryOut = async (action: MaintenanceAction, node: Node): Promise<void> => {
    const rejection = rejectionOf(action, node.member, cluster);
    if (rejection) throw new ControlError('not-possible', rejection.message);
    const { id } = maintain(action, node.member, cluster);
    const operation = await cluster.operations.ended(id);
    if (operation?.err) throw new ControlError('not-possible', operation.err);
  };

  const view = ({ member, daemon: { slowMs }, garbage }: Node) => {
    const { name, url, power, frozen, role, failureDomain, description, groups } = member;
    /** As a daemon with a working database would say it now. */
    const { status, message } = apiMember(world, member, clock.nowMs());
    const told = { name, url, power, frozen, role, leader: member === world.leader(), status, message };
    return { ...told, failureDomain, description, groups, slowMs, garbage };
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
    stop: onMember(
      'Stops the daemon properly (SIGTERM): its port is refused, a leader hands over first.',
      (node) => powerOff(node, 'stop'),
    ),
    start: onMember('Starts it again; Offline until its next heartbeat.', (node) => powerOn(node)),
    freeze: onMember(
      'Freezes it (SIGSTOP): connections are accepted, TLS and requests in flight are never answered.',
      ({ member, daemon }) => {
        if (member.power === 'down')
          throw new ControlError('not-possible', `${member.name} is down and can't be frozen`);
        daemon.freeze();
        world.freeze(member);
      },
    ),
    thaw: onMember('Thaws it (SIGCONT): everything that waited is answered at once.', thaw),
    kill: onMember(
      'Crashes it (SIGKILL): port and connections go at once; a leader leaves an election behind.',
      (node) => powerOff(node, 'kill'),
    ),
    slow: fault(
      'Delays each of its answers by `ms` of real time; 0 ends that.',
      { ...example, ms: 1500 },
      z.tuple([Name, z.int().min(0).max(600_000)]),
      (member, ms) => {
        nodeNamed(member).daemon.slowMs = ms;
      },
    ),
    garbage: fault(
      'Has it answer nonsense of a kind (below); `null` ends that.',
      { ...example, kind: 'not-json' },
      z.tuple([Name, z.enum(garbageKinds).nullable()]),
      (member, kind) => {
        nodeNamed(member).garbage = kind;
      },
    ),
    setClock: fault(
      'Sets its clock wrong by `seconds`, as the `Date` of its answers tells; 0 ends that.',
      { ...example, seconds: 300 },
      z.tuple([Name, z.int().min(-31_536_000).max(31_536_000)]),
      (member, seconds) => {
        nodeNamed(member).daemon.clockAheadMs = seconds * 1000;
      },
    ),
    evacuate: onMember('Evacuates it; done when the operation has ended.', (node) =>
      carryOut('evacuate', node),
    ),
    restore: onMember('Restores it after an evacuation.', (node) => carryOut('restore', node)),
    heal: onMember('Has the cluster evacuate it by itself while it is away.', ({ member }) => {
      if (member.responsive)
        throw new ControlError('not-possible', `${member.name} is up and needs no healing`);
      member.evacuation = 'evacuated';
      world.reviewVotes();
      cluster.events.lifecycle('cluster-member-healed', `/1.0/cluster/members/${member.name}`, world.actor());
    }),
    block: onMember('Has it read Blocked, as a member of another version does.', ({ member }) => {
      member.blocked = true;
    }),
    unblock: onMember('Ends that.', ({ member }) => {
      member.blocked = false;
    }),
    upgrade: onMember(
      'Restarts it with the next version (LXD 6 alone): it answers nothing until all have that, and all read Blocked.',
      async (node) => {
        if (!world.guise.waitsForUpgrades)
          throw new ControlError('not-possible', `it is not known how ${world.guise.name} is upgraded`);
        if (world.upgrades.gapOf(node.member) === 'newer')
          throw new ControlError(
            'not-possible',
            `${node.member.name} has the next version and waits for the others`,
          );
        await powerOff(node, 'stop');
        await powerOn(node, () => world.upgrades.upgrade(node.member));
      },
    ),
    add: fault(
      'Joins a new member, named if you like.',
      { name: 'node-6' },
      z.tuple([Name.optional()]),
      async (wanted?: string) => {
        const count = fleet.nodes().length;
        const chosen = wanted ?? `node-${count + 1}`;
        if (world.find(chosen)) throw new ControlError('not-possible', `there is a member ${chosen} already`);
        const daemon = await fleet.launch(0);
        const urls = urlsOf(daemon, clusterNetwork);
        fleet.assign(daemon, world.add({ name: chosen, ...urls, failureDomain: failureDomainOf(count) }));
        return chosen;
      },
    ),
    remove: onMember(
      'Takes it out of the cluster; its daemon goes on alone and trusts nobody.',
      async (node) => {
        if (world.members().length === 1) throw new ControlError('not-possible', 'the last member stays');
        world.remove(node.member);
        cluster.instances.forget(node.member);
        cluster.volumes.forget(node.member);
        await goAlone(node);
      },
    ),
    rename: fault('Renames it.', { ...example, to: 'node-x' }, z.tuple([Name, Name]), (member, to) => {
      if (world.find(to)) throw new ControlError('not-possible', `there is a member ${to} already`);
      world.rename(nodeNamed(member).member, to);
    }),
    changeLeader: fault(
      'Hands leadership over, to a voter of your choice or to any.',
      { to: 'node-2' },
      z.tuple([Name.optional()]),
      async (to?: string) => {
        const target = to === undefined ? undefined : nodeNamed(to).member;
        if (!world.changeLeader(target)) {
          throw new ControlError(
            'not-possible',
            to ? `${to} has no vote or is not up` : 'there is no one to take over',
          );
        }
        await world.waitForDatabase('usual');
        return world.leader()?.name ?? '';
      },
    ),
    loseQuorum: onAll('Kills as many voters as it takes, the leader first.', async () => {
      const voters = fleet.nodes().filter(({ member }) => member.role === 'voter');
      const up = voters.filter(({ member }) => member.responsive);
      const leader = world.leader();
      const victims = up
        .toSorted((one, other) => Number(other.member === leader) - Number(one.member === leader))
        .slice(0, Math.max(0, up.length - quorumOf(voters.length) + 1));
      await Promise.all(victims.map((node) => powerOff(node, 'kill')));
      return victims.map(({ member }) => member.name);
    }),
    staleView: onAll('Has every member read Offline until the next round of heartbeats.', () =>
      world.forgetHeartbeats(),
    ),
    refuseCertificate: fault(
      'Treats every client as a stranger, as when the certificate was taken out of the trust store.',
      { on: true },
      z.tuple([z.boolean()]),
      (on) => {
        trust.refusesAll = on;
      },
    ),
    /** Connections from before stay. The answer is the SHA-256 of the new certificate, lower-case hex. */
    updateCertificate: onAll(
      'Has all members present a new cluster certificate, as `lxc cluster update-certificate` does; for good.',
      async () => {
        await updateCertificate();
        cluster.events.lifecycle('cluster-certificate-updated', '/1.0/cluster/certificate', world.actor());
        return cluster.serverFingerprint;
      },
    ),
    setFailureDomain: fault(
      'Puts it into a failure domain.',
      { ...example, failureDomain: 'rack-3' },
      z.tuple([Name, Name]),
      (member, failureDomain) => world.configure(nodeNamed(member).member, { failureDomain }),
    ),
    setDescription: fault(
      'Describes it.',
      { ...example, description: 'spare parts' },
      z.tuple([Name, Text]),
      (member, description) => world.configure(nodeNamed(member).member, { description }),
    ),
    setConfig: fault(
      'Gives it these configuration keys and no others.',
      { ...example, config: { 'scheduler.instance': 'manual' } },
      z.tuple([Name, z.record(Name, Text)]),
      (member, config) => world.configure(nodeNamed(member).member, { config }),
    ),
    setGroups: fault(
      'Puts it into these groups, besides `default`; missing ones are made.',
      { ...example, groups: ['gpu'] },
      z.tuple([Name, z.array(Name).max(100).readonly()]),
      (member, groups) => {
        const own = [...new Set(groups)].filter((group) => group !== 'default');
        world.configure(nodeNamed(member).member, { groups: own, isInDefaultGroup: true });
      },
    ),
    setGroupDescription: fault(
      'Describes a group, and makes it if there is none.',
      { group: 'gpu', description: 'With graphics cards' },
      z.tuple([Name, Text]),
      (group, description) => world.describeGroup(group, description),
    ),
    mend: onAll('Undoes every fault: all members up, restored, quick and making sense.', async () => {
      trust.refusesAll = false;
      cluster.pools.letBe();
      world.upgrades.finish();
      await Promise.all(
        fleet.nodes().map(async (node) => {
          node.garbage = null;
          node.daemon.slowMs = 0;
          node.daemon.clockAheadMs = 0;
          node.member.blocked = false;
          node.member.forced = { load: null, memory: null };
          thaw(node);
          await powerOn(node);
          if (node.member.evacuation === 'evacuated') await carryOut('restore', node);
        }),
      );
    }),

    ...workloadFaults(cluster, (member) => nodeNamed(member).member),
    ...placementControls(cluster, (member) => nodeNamed(member).member),

    world: async () => ({
      name: cluster.name,
      guise: world.guise.name,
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
    /** Null in an election and without a majority. */
    leader: async () => world.leader()?.name ?? null,
    requests: async () => [...log],
    clearRequests: async () => {
      log.length = 0;
    },
  };
}
