import type { Clock } from '#core/util/clock.ts';
import type { EventBus } from '../lifecycle.ts';
import type { Member } from '../member.ts';
import type { Requestor } from '../operations.ts';
import type { PlacementGroup } from '../placement-groups.ts';
import { hashOf, seededRandom, seededUuid } from '../random.ts';
import type { Pool } from '../storage/pools.ts';
import type { SimulatedVersion } from '../versions.ts';
import { isUp, pathOfInstance, withoutFaults } from './instance.ts';
import type { Instance, InstanceStatus, InstanceType, StopCause } from './instance.ts';
import { populate } from './populate.ts';

type Options = {
  clock: Clock;
  events: EventBus;
  version: SimulatedVersion;
  seed: number;
  /** The initial number of instances. */
  count: number;
  pools: readonly Pool[];
  /** Looks up a member by ID, including removed members. */
  memberOf: (id: number) => Member | undefined;
};

export type NewInstance = {
  name: string;
  project: string;
  type: InstanceType;
  member: Member;
  pool: string;
} & Partial<Pick<Instance, 'config' | 'devices' | 'ephemeral' | 'architecture' | 'memoryUsage' | 'backups'>>;

/**
 * If `requestor` is null, the event omits the field. If it is undefined, the event is attributed to the
 * control API.
 */
type EventOptions = {
  requestor?: Requestor | null | undefined;
  context?: Record<string, string>;
  delayMs?: number;
};

const actions: Partial<Record<InstanceStatus, string>> = {
  Running: 'started',
  Stopped: 'stopped',
  Frozen: 'paused',
  Ready: 'ready',
};

const lastPowers = { Running: 'RUNNING', Frozen: 'RUNNING', Ready: 'RUNNING', Stopped: 'STOPPED' } as const;

const keyOf = (project: string, name: string): string => `${project}/${name}`;

/**
 * Stores all instances as immutable objects. Every change creates a new object, so the objects can be used as
 * cache keys.
 */
export class Instances {
  readonly #options: Options;
  readonly #all = new Map<string, Instance>();
  #sorted: readonly Instance[] | undefined;
  #nextId = 1;

  constructor(options: Options, members: readonly Member[]) {
    this.#options = options;
    const { clock, seed, count, pools } = options;
    const random = seededRandom(hashOf(`${seed}/instances`));
    for (const instance of populate(count, { random, nowMs: clock.nowMs(), members, pools })) {
      this.#put({ ...instance, id: this.#nextId++ });
    }
  }

  /** Sorted by project and name. Returns the same array until an instance changes. */
  list(): readonly Instance[] {
    this.#sorted ??= [...this.#all.values()].toSorted((one, other) =>
      one.project === other.project ? compare(one.name, other.name) : compare(one.project, other.project),
    );
    return this.#sorted;
  }

  find(project: string, name: string): Instance | undefined {
    return this.#all.get(keyOf(project, name));
  }

  /** Creates a stopped instance. The name must be unused in the project. */
  create({ name, project, type, member, pool, ...settings }: NewInstance): Instance {
    const id = this.#nextId++;
    // The generated UUID depends on the name, which a deleted instance may have had.
    const uuid = seededUuid(seededRandom(hashOf(`${this.#options.seed}/uuid/${id}`)));
    const instance: Instance = {
      id,
      name,
      project,
      type,
      status: 'Stopped',
      memberId: member.id,
      pool,
      description: '',
      ephemeral: false,
      createdAtMs: this.#options.clock.nowMs(),
      lastUsedAtMs: null,
      architecture: member.architecture,
      devices: {},
      lastPower: 'STOPPED',
      memoryUsage: null,
      ...withoutFaults,
      ...settings,
      config: { 'volatile.uuid': uuid, ...settings.config },
    };
    this.#put(instance);
    const location = this.#options.version.product === 'incus' ? { location: member.name } : {};
    this.emit('created', instance, { context: { ...location, 'storage-pool': pool, type } });
    return instance;
  }

  remove(instance: Instance, options: EventOptions = {}): void {
    this.#all.delete(keyOf(instance.project, instance.name));
    this.#sorted = undefined;
    this.emit('deleted', instance, options);
  }

  inPlacementGroup(group: PlacementGroup): Instance[] {
    return this.list().filter(
      ({ project, config }) => project === group.project && config['placement.group'] === group.name,
    );
  }

  /**
   * Changes the status and emits a lifecycle event. With `isClean`, a stop is reported as a shutdown. Returns
   * undefined if stopping an ephemeral instance deleted it.
   */
  setStatus(
    instance: Instance,
    status: InstanceStatus,
    {
      isClean = false,
      cause = 'requested',
      ...options
    }: EventOptions & { isClean?: boolean; cause?: StopCause } = {},
  ): Instance | undefined {
    if (instance.status === status) return instance;
    const isStart = status === 'Running' && !isUp(instance);
    const after = this.update(instance, {
      status,
      stopCause: status === 'Stopped' ? cause : undefined,
      lastUsedAtMs: isStart ? this.#options.clock.nowMs() : instance.lastUsedAtMs,
      oomKills: isStart ? 0 : instance.oomKills,
      lastPower: status === 'Error' ? instance.lastPower : lastPowers[status],
    });
    let action = actions[status];
    if (instance.status === 'Frozen' && status === 'Running') action = 'resumed';
    if (isClean && status === 'Stopped') action = 'shutdown';
    if (action !== undefined) this.emit(action, after, options);
    if (status !== 'Stopped' || !instance.ephemeral) return after;
    this.remove(after, options);
    return undefined;
  }

  /** Unlike a stop, a restart does not delete an ephemeral instance. */
  restart(instance: Instance, options: EventOptions): void {
    const lastUsedAtMs = this.#options.clock.nowMs();
    this.emit(
      'restarted',
      this.update(instance, {
        status: 'Running',
        stopCause: undefined,
        lastPower: 'RUNNING',
        lastUsedAtMs,
        oomKills: 0,
      }),
      options,
    );
  }

  /** The name must be unused in the project. */
  rename(instance: Instance, name: string, options: EventOptions): void {
    const renamed = { ...instance, name, originalName: instance.originalName ?? instance.name };
    this.#all.delete(keyOf(instance.project, instance.name));
    this.#put(renamed);
    this.emit('renamed', renamed, { ...options, context: { old_name: instance.name } });
  }

  /** Updates the instance without emitting a lifecycle event. */
  update(instance: Instance, change: Partial<Omit<Instance, 'id' | 'name' | 'project'>>): Instance {
    const updated = { ...instance, ...change };
    if (updated.isHung && !isUp(updated)) updated.isHung = false;
    this.#put(updated);
    return updated;
  }

  /** Merges config keys without an event. An empty value removes a key. */
  configure(instance: Instance, changes: Record<string, string>): Instance {
    return this.update(instance, { config: { ...instance.config, ...changes } });
  }

  /**
   * Moves an instance to another member. With `byCopy`, the events describe the move as creating a temporary
   * copy, deleting the original and renaming the copy.
   */
  moveTo(
    instance: Instance,
    member: Member,
    { byCopy, ...options }: EventOptions & { byCopy: boolean },
  ): Instance {
    const moved = this.update(instance, { memberId: member.id });
    if (!byCopy) {
      this.emit('migrated', instance, options);
      return moved;
    }
    const name = `lxd-move-of-${seededUuid(seededRandom(hashOf(`${this.#options.seed}/move/${instance.id}`)))}`;
    const context = { 'storage-pool': instance.pool, type: instance.type };
    this.emit('created', { ...moved, name }, { ...options, context });
    this.emit('deleted', instance, options);
    this.emit('renamed', moved, { ...options, context: { old_name: name } });
    return moved;
  }

  /** Sends the lifecycle event `instance-ACTION` from the instance's member. */
  emit(action: string, instance: Instance, { delayMs = 0, ...options }: EventOptions): void {
    const { events, memberOf, clock } = this.#options;
    if (delayMs > 0) return void clock.setTimeout(() => this.emit(action, instance, options), delayMs);
    const { name, project, memberId } = instance;
    const member = memberOf(memberId);
    // Instances outlive their daemon, but only the daemon sends events.
    if ((member?.power === 'down' || member?.frozen === true) && action === 'shutdown') return;
    const location = member?.name ?? '';
    events.lifecycle(`instance-${action}`, pathOfInstance(instance), location, { project, name, ...options });
  }

  /** Drops the instances of a removed member. */
  forget(member: Member): void {
    for (const { memberId, project, name } of this.list()) {
      if (memberId === member.id) this.#all.delete(keyOf(project, name));
    }
    this.#sorted = undefined;
  }

  #put(instance: Instance): void {
    this.#all.set(keyOf(instance.project, instance.name), instance);
    this.#sorted = undefined;
  }
}

const compare = (one: string, other: string): number => (one < other ? -1 : Number(one > other));
