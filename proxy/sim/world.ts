import { sleep } from '../core/util/clock.ts';
import type { Clock } from '../core/util/clock.ts';
import { Database } from './database.ts';
import type { DatabaseWaitResult, LossReason, DatabaseTimeout } from './database.ts';
import type { EventBus } from './lifecycle.ts';
import { acceptsHeartbeats, isInMaintenance, memberFrom } from './member.ts';
import type { Member, NewMember } from './member.ts';
import type { Random } from './random.ts';
import { rebalance } from './roles.ts';
import { isOverdue } from './status.ts';
import type { Timings } from './timings.ts';
import { Upgrades } from './upgrades.ts';
import type { SimulatedVersion } from './versions.ts';

export type WorldOptions = {
  clock: Clock;
  timings: Timings;
  random: Random;
  version: SimulatedVersion;
  events: EventBus;
  /** Called for each follower at the end of a heartbeat round. */
  onHeartbeat?: (leader: Member, member: Member, isHeard: boolean) => void;
  /** Must not be empty. The first member is the initial leader. */
  members: readonly NewMember[];
};

/**
 * The cluster's members, database and heartbeats. It is independent of HTTP and reads time only from `clock`.
 */
export class World {
  readonly version: SimulatedVersion;
  readonly timings: Timings;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #events: EventBus;
  readonly #onHeartbeat: NonNullable<WorldOptions['onHeartbeat']>;
  readonly #database: Database;
  /** Cancels the current heartbeat round and discards its results. */
  #endRound = (): void => {};
  /** When the next heartbeat step is due, or Infinity while there is no leader. */
  #stepAtMs = Infinity;
  readonly #members = new Map<number, Member>();
  /** Descriptions by group name. */
  readonly groups = new Map([['default', 'Default cluster group']]);
  readonly upgrades = new Upgrades(
    () => this.members(),
    (member) => isInMaintenance(member, this.version),
  );
  isClustered = true;
  #nextId = 1;

  constructor({ clock, timings, random, version, events, onHeartbeat, members }: WorldOptions) {
    this.#clock = clock;
    this.timings = timings;
    this.#random = random;
    this.version = version;
    this.#events = events;
    this.#onHeartbeat = onHeartbeat ?? (() => {});
    for (const member of members) this.#insert(member);
    this.#rebalance(undefined);
    const first = this.members().find((member) => member.role === 'voter');
    if (!first) throw new RangeError('a cluster has at least one member');
    this.#database = new Database(
      {
        clock,
        timings,
        random,
        voters: () => this.members().filter((member) => member.role === 'voter'),
        onElected: (_leaderId, afterFault) => this.#onElected(afterFault),
      },
      first.id,
    );
    this.#startRound();
  }

  /** Returns the current members in the order in which they joined. */
  members(): Member[] {
    return [...this.#members.values()].filter((member) => !member.removed);
  }

  /** Finds a member by name. Falls back to a removed member if no current member has that name. */
  find(name: string): Member | undefined {
    const all = [...this.#members.values()].filter((member) => member.name === name);
    return all.find((member) => !member.removed) ?? all[0];
  }

  get(id: number): Member | undefined {
    return this.#members.get(id);
  }

  /** Undefined during an election or without quorum. */
  leader(): Member | undefined {
    const id = this.#database.leaderId;
    return id === undefined ? undefined : this.#members.get(id);
  }

  databaseState(): 'ready' | 'electing' | 'lost' {
    return this.#database.kind;
  }

  /** `from` is the member that needs the database. While it is partitioned, it retries once per second. */
  async waitForDatabase(timeout: DatabaseTimeout, from?: Member): Promise<DatabaseWaitResult> {
    const deadlineMs = this.#clock.nowMs() + this.timings.slowDatabaseErrorMs;
    while (from?.isPartitioned === true) {
      if (this.#clock.nowMs() >= deadlineMs) return { ok: false, error: 'transaction-deadline' };
      await sleep(this.#clock, this.timings.secondMs);
    }
    return this.#database.wait(timeout);
  }

  /**
   * The time of the last heartbeat, corrected for late timers so that a busy host does not make healthy
   * members Offline.
   */
  lastHeartbeatAtMs(member: Member): number {
    const lateMs = Math.max(0, this.#clock.nowMs() - this.#stepAtMs);
    return member.heartbeatAtMs + (acceptsHeartbeats(member) && member.isHeard ? lateMs : 0);
  }

  /** Whether the last heartbeat is older than the offline threshold. */
  isOverdue(member: Member): boolean {
    return isOverdue(this.lastHeartbeatAtMs(member), this.#clock.nowMs(), this.timings.offlineThresholdMs);
  }

  /** The daemon hands over its leadership before it stops any instance (`Stop` in lxd/daemon.go). */
  beginShutdown(member: Member): void {
    if (acceptsHeartbeats(member)) member.changedAtMs = this.#clock.nowMs();
    member.isShuttingDown = true;
    if (member === this.leader()) this.changeLeader(undefined);
  }

  powerOff(member: Member, how: 'stop' | 'kill'): void {
    member.power = 'down';
    member.frozen = false;
    this.#setResponsive(member, how === 'stop' ? 'handover' : 'crash');
    member.isShuttingDown = false;
  }

  powerOn(member: Member): void {
    member.power = 'up';
    member.nameAtStart = member.name;
    member.pid += 1 + Math.floor(this.#random() * 400);
    this.#setResponsive(member, 'crash');
    member.awaitsQuorum = this.#database.kind === 'lost';
  }

  /** Resolves when the member's daemon has finished its start, or has stopped again. */
  async waitForStart(member: Member): Promise<void> {
    while (member.awaitsQuorum && member.power === 'up') await this.#database.wait('long');
  }

  freeze(member: Member): void {
    member.frozen = true;
    this.#setResponsive(member, 'freeze');
  }

  thaw(member: Member): void {
    member.frozen = false;
    this.#setResponsive(member, 'freeze');
  }

  setPartitioned(member: Member, isPartitioned: boolean): void {
    member.isPartitioned = isPartitioned;
    this.#setResponsive(member, 'partition');
  }

  setEvacuation(member: Member, evacuation: Member['evacuation']): void {
    member.evacuation = evacuation;
    this.upgrades.checkComplete();
  }

  /** Returns false if there is no leader or the member cannot become leader. */
  changeLeader(to: Member | undefined): boolean {
    if (to && to.id === this.#database.leaderId) return true;
    const done = this.#database.handOver(to?.id);
    if (done) this.#endRound();
    return done;
  }

  /**
   * Call after an evacuation or restore. On versions where evacuated members lose their vote, an evacuated
   * leader transfers leadership first.
   */
  reviewVotes(): void {
    const leader = this.leader();
    if (!this.version.dropsAbsentVoters || !leader) return;
    if (leader.evacuation === 'none' || !this.changeLeader(undefined)) this.#rebalance(leader.id);
  }

  /**
   * Backdates all heartbeats, so that every member, including the leader, is Offline until the next round.
   */
  expireHeartbeats(): void {
    const nowMs = this.#clock.nowMs();
    for (const member of this.#members.values()) {
      const ageMs = Math.ceil(this.timings.offlineThresholdMs * (1.02 + this.#random() * 0.3));
      member.heartbeatAtMs = Math.min(member.heartbeatAtMs, nowMs - ageMs);
    }
  }

  /**
   * Adds a member and assigns it a database role if one is vacant. It starts with a current heartbeat,
   * because it may have missed the heartbeat round in progress.
   */
  add(newMember: NewMember): Member {
    const member = this.#insert(newMember);
    member.heartbeatAtMs = this.#clock.nowMs();
    member.changedAtMs = member.heartbeatAtMs;
    member.upgrades = this.upgrades.schema;
    member.hasTrustStore = this.version.name !== 'lxd-5.0';
    this.#rebalance(this.leader()?.id);
    this.#events.lifecycle('cluster-member-added', `/1.0/cluster/members/${member.name}`, member.name);
    return member;
  }

  /** The removed member's daemon may keep running, but with an empty trust store. */
  remove(member: Member): void {
    member.removed = true;
    member.hasTrustStore = false;
    member.role = 'spare';
    this.upgrades.checkComplete();
    const actor = this.actor();
    this.#database.checkQuorum('handover');
    if (this.#database.kind !== 'ready') this.#endRound();
    this.#rebalance(this.leader()?.id);
    const source = `/1.0/cluster/members/${member.name}`;
    if (this.version.product === 'incus')
      this.#events.lifecycle('cluster-disabled', '/1.0/cluster', member.name);
    this.#events.lifecycle('cluster-member-removed', source, actor);
  }

  /** The database of a standalone server has one member, named `none`. */
  makeStandalone(): void {
    this.isClustered = false;
    for (const member of this.members()) member.name = 'none';
  }

  enableClustering(name: string): void {
    this.isClustered = true;
    for (const member of this.members()) Object.assign(member, { name, nameAtStart: name });
    this.#events.lifecycle('cluster-enabled', '/1.0/cluster', name);
  }

  rename(member: Member, name: string): void {
    const old_name = member.name;
    member.name = name;
    this.#events.lifecycle('cluster-member-renamed', `/1.0/cluster/members/${name}`, this.actor(), {
      context: { old_name },
    });
  }

  /** Updates the member's editable fields. The lifecycle event does not list the changes. */
  configure(
    member: Member,
    change: Partial<
      Pick<
        Member,
        'failureDomain' | 'description' | 'config' | 'groups' | 'isInDefaultGroup' | 'assignedRoles'
      >
    >,
  ): void {
    Object.assign(member, change);
    for (const group of change.groups ?? []) this.describeGroup(group, this.groups.get(group) ?? '');
    this.#events.lifecycle('cluster-member-updated', `/1.0/cluster/members/${member.name}`, this.actor());
  }

  /** Sets the description of a group, and creates the group if it does not exist. */
  describeGroup(name: string, description: string): void {
    if (this.groups.get(name) === description) return;
    const action = this.groups.has(name) ? 'cluster-group-updated' : 'cluster-group-created';
    this.groups.set(name, description);
    this.#events.lifecycle(action, `/1.0/cluster/groups/${name}`, this.actor());
  }

  /** The member to use as the location of events: the leader, or else any responsive member. */
  actor(): string {
    return (this.leader() ?? this.members().find((member) => member.responsive))?.name ?? '';
  }

  #insert(newMember: NewMember): Member {
    const { heartbeatSpreadMs } = this.timings;
    const nowMs = this.#clock.nowMs();
    const member = memberFrom(newMember, this.#nextId++, { nowMs, heartbeatSpreadMs, random: this.#random });
    this.#members.set(member.id, member);
    return member;
  }

  #setResponsive(member: Member, reason: LossReason): void {
    const responsive = member.power === 'up' && !member.frozen && !member.isPartitioned;
    if (responsive === member.responsive) return;
    member.responsive = responsive;
    if (!member.isShuttingDown) member.changedAtMs = this.#clock.nowMs();
    this.#database.checkQuorum(reason);
    if (this.#database.kind !== 'ready') this.#endRound();
  }

  /**
   * After a failover, the new leader has only outdated heartbeats. Until its first heartbeat round, it
   * reports all members as Offline. LXD 6 does so only for members whose heartbeat has expired.
   */
  #onElected(afterFault: boolean): void {
    for (const member of this.members()) member.awaitsQuorum = false;
    if (afterFault && !this.version.keepsHeartbeats) this.expireHeartbeats();
    if (!afterFault && this.version.dropsAbsentVoters) this.#rebalance(this.leader()?.id);
    this.#startRound();
  }

  /**
   * Starts a heartbeat round, using one timer for all members. Each member is contacted at a random time
   * within `heartbeatSpreadMs`, and all results are recorded at the end. A healthy member's last heartbeat
   * can therefore be up to 13 s old at normal speed.
   */
  #startRound(): void {
    this.#endRound();
    const { heartbeatIntervalMs, heartbeatSpreadMs } = this.timings;
    this.#stepAfter(heartbeatSpreadMs, () => {
      this.#stepAfter(heartbeatIntervalMs - heartbeatSpreadMs, () => this.#startRound());
      this.#writeRound(this.#clock.nowMs() - heartbeatSpreadMs);
    });
  }

  #stepAfter(delayMs: number, step: () => void): void {
    this.#stepAtMs = this.#clock.nowMs() + delayMs;
    const cancel = this.#clock.setTimeout(() => {
      this.#endRound();
      step();
    }, delayMs);
    this.#endRound = () => {
      cancel();
      for (const member of this.#members.values()) member.heartbeatAtMs = this.lastHeartbeatAtMs(member);
      this.#stepAtMs = Infinity;
    };
  }

  #writeRound(startedAtMs: number): void {
    const leader = this.leader();
    for (const member of this.members()) {
      const isLeader = member === leader;
      const contactedAtMs = isLeader
        ? this.#clock.nowMs()
        : startedAtMs + Math.floor(this.#random() * this.timings.heartbeatSpreadMs);
      // Estimate whether the member was responsive when it was contacted, based on its most recent state
      // change.
      const accepts = acceptsHeartbeats(member);
      member.isHeard = isLeader || (contactedAtMs >= member.changedAtMs ? accepts : !accepts);
      // A heartbeat carries the statuses from the start of its round (`EventsUpdateListeners` in lxd/cluster).
      const wasOffline = isOverdue(member.heartbeatAtMs, startedAtMs, this.timings.offlineThresholdMs);
      member.hasEventConnection = member.isHeard || !wasOffline;
      if (leader && !isLeader) this.#onHeartbeat(leader, member, member.isHeard);
      if (!member.isHeard) continue;
      member.heartbeatAtMs = contactedAtMs;
      member.hasTrustStore = true;
    }
    this.#rebalance(leader?.id);
  }

  #rebalance(leaderId: number | undefined): void {
    const dropsAbsent = this.version.dropsAbsentVoters;
    const isAvailable = (member: Member): boolean =>
      dropsAbsent ? member.isHeard && member.evacuation === 'none' : !this.isOverdue(member);
    // If at least three members have the `control-plane` role, only those members can hold database roles.
    const controlPlane = this.members().filter(({ assignedRoles }) =>
      assignedRoles.includes('control-plane'),
    );
    const mayHoldRole = (member: Member): boolean => controlPlane.length < 3 || controlPlane.includes(member);
    const holders = this.members().map((member) => ({
      ...member,
      online: isAvailable(member) && mayHoldRole(member),
    }));
    for (const [id, role] of rebalance(holders, leaderId, dropsAbsent)) {
      const member = this.#members.get(id);
      if (member) member.role = role;
    }
  }
}
