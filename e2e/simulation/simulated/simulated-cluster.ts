import { sleep } from '#core/util/clock.ts';
import type { SimControl } from '#sim/control.ts';
import { ORIGIN } from '#sim/evacuation/steps.ts';
import { isUp } from '#sim/instances/instance.ts';
import type { Instance } from '#sim/instances/instance.ts';
import type { Member } from '#sim/member.ts';
import type { Cluster } from '#sim/request.ts';
import type { ClusterStep, Setup } from '../scenario.ts';
import type { MemberTruth, OwnHostTruth, TestedCluster, Truth } from '../truth.ts';
import { Hosts } from './hosts.ts';
import type { Undo } from './hosts.ts';
import { Operator } from './operator.ts';
import { readOwnHost, removesOwnHost } from './own-host.ts';
import { idOf, readTruth } from './read-truth.ts';

type InstanceStep = Extract<ClusterStep, { instance: string }>;
type MemberStep = Exclude<Extract<ClusterStep, { member: string }>, InstanceStep>;
type EvacuationStep = Extract<ClusterStep, { kind: 'evacuate' }>;

const SLOW_RESPONSE_MS = 1500;
const MAX_REPAIR_ROUNDS = 120;

type StartFailure = { error: string; log?: string; failsLate?: boolean };

const NO_ROOT_DISK: StartFailure = { error: 'Failed to mount the root disk' };
const CHANGE_ERRORS: Readonly<Record<'early' | 'late', StartFailure>> = {
  early: {
    error: 'Failed running: lxd forkstart /var/lib/lxd/containers lxc.conf: exit status 1',
    log: 'No such file or directory - Failed to exec "/sbin/init"',
  },
  late: { error: 'Error occurred when starting proxy device: bind: address already in use', failsLate: true },
};

const nothingToUndo: Undo = async () => {};
const permanent = (wasPossible: boolean): Undo | null => (wasPossible ? nothingToUndo : null);

const needsStart = (instance: Instance): boolean => !isUp(instance) && instance.stopCause !== 'requested';

/** The only path to the other members leads through the daemon of the first. */
const behindFirst = ([first, ...others]: readonly MemberTruth[]): MemberTruth[] =>
  first === undefined
    ? []
    : [first, ...others.map((each) => ({ ...each, isBlocked: !first.isDaemonUp || first.isBlocked }))];

/** Performs the steps of a scenario on the simulator. */
export class SimulatedCluster implements TestedCluster {
  readonly #control: SimControl;
  readonly #cluster: Cluster;
  readonly #hosts: Hosts;
  readonly #operator: Operator;
  readonly #runsOn: string | undefined;
  readonly #gateway: Setup['gateway'];
  /** The active faults that are either on or off, by kind and subject. */
  readonly #switches = new Map<string, Undo>();
  /** Steps that are being applied or undone. A repair waits for them. */
  readonly #changes: Promise<unknown>[] = [];

  constructor(control: SimControl, { runsOn, gateway, disorder }: Setup) {
    this.#gateway = gateway;
    this.#runsOn = runsOn;
    this.#control = control;
    this.#cluster = control.state();
    this.#hosts = new Hosts(control, disorder);
    this.#operator = new Operator(this.#cluster);
    if (this.#ownHost()?.instance !== undefined) this.#followOwnInstance();
  }

  truth(): Truth {
    const ownHost = this.#ownHost();
    const truth = readTruth(this.#cluster);
    const { upgrading } = this.#hosts;
    for (const member of truth.members)
      if (upgrading?.restarting.has(member.name)) member.upgrade = 'restarting';
    return {
      ...truth,
      isUpgrading: upgrading !== undefined,
      ...(this.#gateway === 'port' && { members: behindFirst(truth.members) }),
      areEventsLost: this.#switches.has('lose-events'),
      areResponsesSlow: this.#switches.has('slow-responses'),
      ...(ownHost && { ownHost }),
    };
  }

  async apply(step: ClusterStep): Promise<Undo | null> {
    const ownHost = this.#ownHost();
    if (ownHost && removesOwnHost(step, ownHost)) return null;
    const undo = await this.#track(this.#apply(step));
    return undo && (() => this.#track(undo()));
  }

  async repair(): Promise<void> {
    const { world, instances, clock, warnings } = this.#cluster;
    await Promise.all(this.#changes.splice(0));
    for (const undo of this.#switches.values()) await undo();
    await Promise.all(world.members().map((member) => this.#hosts.bringUp(member)));
    // Requests are rejected until there is a leader and it has heard from the members.
    for (let round = 0; !this.#isRepaired(); round++) {
      if (round === MAX_REPAIR_ROUNDS)
        throw new Error(`The cluster could not be repaired: ${JSON.stringify(this.truth())}`);
      await sleep(clock, 1000);
      if (world.members().some((member) => world.isOverdue(member))) continue;
      for (const member of world.members()) await this.#operator.maintain('restore', member);
      await Promise.all(instances.list().map((instance) => this.#recover(idOf(instance))));
    }
    for (const { name } of world.members()) warnings.resolve(name, 'Failed to autostart instance');
  }

  #ownHost(): OwnHostTruth | undefined {
    return this.#runsOn === undefined ? undefined : readOwnHost(this.#runsOn, this.#cluster, this.#hosts);
  }

  /** Inside the cluster, Rollcall always reaches its own host and shares that host's side of a partition. */
  async #updatePaths(): Promise<void> {
    const own = this.#member(this.#ownHost()?.member ?? '');
    for (const member of this.#cluster.world.members()) {
      const isSeparated = own !== undefined && (own.isPartitioned || member.isPartitioned);
      const hasNoRoute = this.#switches.has(`block/${member.name}`) || this.#switches.has('lose-network');
      const isBlocked = member !== own && (isSeparated || hasNoRoute);
      if (isBlocked !== member.isPathBlocked) await this.#control.blockPath(member.name, isBlocked);
    }
  }

  /** An evacuation or healing can move the instance at any time. */
  #followOwnInstance(): void {
    void this.#track(this.#updatePaths());
    this.#cluster.clock.setTimeout(() => this.#followOwnInstance(), 1000);
  }

  #isRepaired(): boolean {
    const { world, instances } = this.#cluster;
    return (
      world.databaseState() === 'ready' &&
      world.members().every(({ evacuation }) => evacuation === 'none') &&
      instances.list().every((instance) => !needsStart(instance) && !instance.config[ORIGIN])
    );
  }

  async #recover(id: string): Promise<void> {
    await this.#operator.moveBack(id);
    const instance = this.#operator.find(id);
    if (instance && needsStart(instance)) await this.#operator.start(id);
  }

  #track<Result>(change: Promise<Result>): Promise<Result> {
    this.#changes.push(change);
    return change;
  }

  #member(name: string): Member | undefined {
    return this.#cluster.world.members().find((member) => member.name === name);
  }

  async #apply(step: ClusterStep): Promise<Undo | null> {
    if ('instance' in step) return this.#applyToInstance(step);
    if ('member' in step) return this.#applyToMember(step);
    const control = this.#control;
    switch (step.kind) {
      case 'power-loss': {
        const members = step.members.flatMap((name) => this.#member(name) ?? []);
        const results = await Promise.all(members.map((member) => this.#hosts.takeDown(member, step.kind)));
        const undos = results.filter((undo) => undo !== null);
        return undos.length === 0
          ? null
          : async () => {
              await Promise.all(undos.map((undo) => undo()));
            };
      }
      case 'upgrade':
        return permanent(await this.#hosts.upgrade(step));
      case 'lose-events':
        return this.#switchOn(step.kind, control.loseEvents);
      case 'lose-network':
        return this.#switchOn(step.kind, () => this.#updatePaths());
      case 'slow-lists':
      case 'failing-lists': {
        const state = step.kind === 'slow-lists' ? 'slow' : 'failing';
        return this.#switchOn('lists', (on) => control.setInstanceLists(on ? state : 'normal'));
      }
      case 'incomplete-lists':
        return this.#switchOn(step.kind, (on) => control.omitFromLists(on ? step.share : 0));
      case 'reject-certificate':
        return this.#switchOn(step.kind, control.refuseCertificate);
      case 'slow-responses':
        return this.#switchOn(step.kind, async (on) => {
          for (const { name } of this.#cluster.world.members())
            await control.slow(name, on ? SLOW_RESPONSE_MS : 0);
        });
    }
  }

  async #applyToMember(step: MemberStep): Promise<Undo | null> {
    const control = this.#control;
    const { world } = this.#cluster;
    const member = this.#member(step.member);
    if (!member) return null;
    const key = `${step.kind}/${member.name}`;
    switch (step.kind) {
      case 'crash':
      case 'restart':
      case 'freeze':
      case 'reboot':
        return this.#hosts.takeDown(member, step.kind);
      case 'partition':
        if (!world.members().some((other) => other !== member && other.role === 'voter')) return null;
        return this.#switchOn(key, async (on) => {
          await control.partition(member.name, on);
          await this.#updatePaths();
        });
      case 'block':
        return this.#switchOn(key, () => this.#updatePaths());
      case 'pool-fills':
      case 'pool-runs-out': {
        const share = step.kind === 'pool-fills' ? 0.98 : 1;
        return this.#switchOn(`pool/${member.name}`, (on) =>
          control.fillPool(member.name, 'local', on ? share : null),
        );
      }
      case 'pool-unavailable':
        return this.#switchOn(key, (on) => control.setPoolAvailable(member.name, 'local', !on));
      case 'force-remove':
        if (member.power === 'up' || world.databaseState() !== 'ready') return null;
        await control.remove(member.name);
        return nothingToUndo;
      case 'restore':
        return permanent(await this.#operator.maintain('restore', member));
      case 'evacuate':
        return this.#evacuate(member, step);
    }
  }

  async #applyToInstance(step: InstanceStep): Promise<Undo | null> {
    const operator = this.#operator;
    const id = step.instance;
    const instance = operator.find(id);
    if (!instance) return null;
    const host = this.#cluster.world.get(instance.memberId);
    switch (step.kind) {
      case 'instance-dies':
      case 'qemu-killed':
        if (!isUp(instance)) return null;
        await this.#control[step.kind === 'qemu-killed' ? 'killQemu' : 'exitInstance'](instance);
        return async () => {
          if (['died', 'killed'].includes(operator.find(id)?.stopCause ?? '')) await operator.start(id);
        };
      case 'qemu-hangs':
        if (!isUp(instance)) return null;
        return this.#switchOn(`${step.kind}/${id}`, async (on) => {
          const current = operator.find(id);
          if (current && isUp(current)) await this.#control.hangQemu({ ...current, on });
        });
      case 'instance-reboots':
        if (!isUp(instance) || instance.isHung || !operator.canManage(host)) return null;
        await this.#control.rebootInstance(instance);
        return nothingToUndo;
      case 'start-fails':
        return this.#failStarts(id);
      case 'stop':
      case 'start':
      case 'rename':
        return permanent(await operator[step.kind](id));
      case 'command': {
        const allowStarts = step.fails ? await this.#failStarts(id) : null;
        const wasAccepted = await operator.cycle(id, step.command);
        await allowStarts?.();
        if (!wasAccepted) return null;
        return async () => {
          if (operator.find(id)?.stopCause === 'died') await operator.start(id);
        };
      }
      case 'change': {
        if (!(await operator.stop(id))) return null;
        await operator.change(id, step.change);
        await sleep(this.#cluster.clock, step.stoppedS * 1000);
        const allowStarts = step.fails && (await this.#failStarts(id, CHANGE_ERRORS[step.fails]));
        await operator.start(id);
        return async () => {
          await allowStarts?.();
          if (operator.find(id)?.stopCause === 'start-failed') await operator.start(id);
        };
      }
      case 'move': {
        const target = this.#member(step.member);
        return permanent(target !== undefined && (await operator.move(id, target)));
      }
      case 'delete': {
        const wasStopped = await operator.stop(id);
        const current = operator.find(id);
        if (!current || isUp(current) || !operator.canManage(host)) return permanent(wasStopped);
        await this.#control.deleteInstance(current);
        return nothingToUndo;
      }
    }
  }

  /** The operation fails halfway because one of the member's instances does not start. */
  async #evacuate(member: Member, { fails }: EvacuationStep): Promise<Undo | null> {
    const operator = this.#operator;
    if (!operator.canManage(member) || member.evacuation !== 'none') return null;
    const running = this.#cluster.instances
      .list()
      .filter((each) => each.memberId === member.id && isUp(each));
    const failing = running[Math.floor(running.length / 2)];
    const run = async (action: 'evacuate' | 'restore', shouldFail: boolean): Promise<boolean> => {
      const allowStarts = shouldFail && failing ? await this.#failStarts(idOf(failing)) : null;
      const wasAccepted = await operator.maintain(action, member);
      await allowStarts?.();
      return wasAccepted;
    };
    // An evacuation starts only the instances that it moves.
    if (failing && fails === 'evacuation')
      await this.#control.configureInstance({ ...failing, config: { 'cluster.evacuate': 'migrate' } });
    if (!(await run('evacuate', fails === 'evacuation'))) return null;
    return async () => {
      await run('restore', fails === 'restore');
      if (fails === 'evacuation') await Promise.all(running.map((each) => this.#recover(idOf(each))));
    };
  }

  #failStarts(id: string, failure: StartFailure = NO_ROOT_DISK): Promise<Undo | null> {
    return this.#switchOn(`start-fails/${id}`, async (on) => {
      const instance = this.#operator.find(id);
      if (instance) await this.#control.setStartError({ ...instance, ...(on ? failure : { error: '' }) });
    });
  }

  /** Returns null if the fault is already active. */
  async #switchOn(key: string, set: (on: boolean) => Promise<void>): Promise<Undo | null> {
    if (this.#switches.has(key)) return null;
    const undo = async (): Promise<void> => {
      if (this.#switches.get(key) !== undo) return;
      this.#switches.delete(key);
      await set(false);
    };
    this.#switches.set(key, undo);
    await set(true);
    return undo;
  }
}
