import { sleep } from '#core/util/clock.ts';
import type { SimControl } from '#sim/control.ts';
import type { Member } from '#sim/member.ts';
import type { Disorder, UpgradeStep } from '../scenario.ts';
import type { OwnHostTruth } from '../truth.ts';

export type Undo = () => Promise<void>;

type HostFault = 'crash' | 'restart' | 'freeze' | 'reboot' | 'power-loss';

/** Takes daemons and hosts down. A more severe fault replaces a lesser one, whose end then has no effect. */
export class Hosts {
  readonly #control: SimControl;
  readonly #bootMs: number;
  readonly #haltMs: number;
  /** The function that ends the current fault of each member. */
  readonly #faults = new Map<Member, Undo>();
  /** Members that are shutting down or starting, which the simulator cannot interrupt. */
  readonly #changing = new Set<Member>();
  readonly #stopped = new Map<Member, OwnHostTruth['stopped']>();
  /** Set during an upgrade. `restarting` names the members whose daemons are being replaced. */
  upgrading: { restarting: Set<string> } | undefined;

  constructor(control: SimControl, { bootS = 0, haltS = 0 }: Partial<Disorder> = {}) {
    this.#bootMs = bootS * 1000;
    this.#haltMs = haltS * 1000;
    this.#control = control;
  }

  howStopped(member: Member): OwnHostTruth['stopped'] {
    return this.#stopped.get(member) ?? null;
  }

  async takeDown(member: Member, fault: HostFault): Promise<Undo | null> {
    if (this.#changing.has(member) || !isPossible(member, fault)) return null;
    // A daemon handles the signal only after its start.
    if (fault === 'reboot' && this.#control.state().world.upgrades.isWaiting(member)) return null;
    const undo = async (): Promise<void> => {
      if (this.#faults.get(member) === undo) await this.bringUp(member);
    };
    this.#faults.set(member, undo);
    if (fault === 'reboot') this.#stopped.set(member, 'cleanly');
    if (fault === 'power-loss') this.#stopped.set(member, 'abruptly');
    const { kill, stop, freeze, shutdown, cutPower, state } = this.#control;
    const halting = this.#haltMs > 0 ? [() => sleep(state().clock, this.#haltMs)] : [];
    const actions = {
      crash: [kill],
      restart: [stop],
      freeze: [freeze],
      reboot: [shutdown, ...halting, cutPower],
      'power-loss': [cutPower],
    };
    await this.#change(member, actions[fault]);
    return undo;
  }

  /** Resolves once every member has been upgraded. */
  async upgrade({
    first,
    downS,
    pauseS,
    holdS = 0,
    keepsSchema,
    startsStopped,
  }: UpgradeStep): Promise<boolean> {
    const { stop, upgrade, state } = this.#control;
    const { world, clock } = state();
    const canStart = (member: Member): boolean =>
      startsStopped === true && member.power === 'down' && !member.isHostOff;
    const isReady = (member: Member): boolean =>
      (member.responsive || canStart(member)) && !this.#changing.has(member);
    const head = world.members().find(({ name }) => name === first);
    if (this.upgrading || !head) return false;
    world.upgrades.changesSchema = keepsSchema !== true || world.version.product !== 'incus';
    const restarting = new Set<string>();
    const replace = async (member: Member): Promise<void> => {
      this.#faults.delete(member);
      this.upgrading = { restarting: restarting.add(member.name) };
      await this.#change(member, [stop, () => sleep(clock, downS * 1000), upgrade]);
      restarting.delete(member.name);
    };
    const order = [...new Set([head, ...world.members().toReversed()])];
    const replacements: Promise<void>[] = [];
    for (const member of order) {
      const waitS = (pauseS < 0 ? downS + pauseS : pauseS) + (member === order.at(-1) ? holdS : 0);
      if (member !== head) await sleep(clock, waitS * 1000);
      while (!member.removed && !isReady(member)) await sleep(clock, 1000);
      if (member.removed) continue;
      replacements.push(replace(member));
      if (pauseS >= 0) await replacements.at(-1);
    }
    await Promise.all(replacements);
    this.upgrading = undefined;
    return true;
  }

  /** A member that was removed by force stays down. */
  async bringUp(member: Member): Promise<void> {
    this.#faults.delete(member);
    this.#stopped.delete(member);
    if (member.removed) return;
    const { boot, start, thaw, state } = this.#control;
    const booting =
      member.isHostOff && this.#bootMs > 0 ? [boot, () => sleep(state().clock, this.#bootMs)] : [];
    await this.#change(member, [...booting, member.frozen ? thaw : start]);
  }

  async #change(member: Member, actions: ((name: string) => Promise<void>)[]): Promise<void> {
    this.#changing.add(member);
    for (const act of actions) await act(member.name);
    this.#changing.delete(member);
  }
}

function isPossible(member: Member, fault: HostFault): boolean {
  if (fault === 'power-loss') return !member.isHostOff;
  return fault === 'crash' ? member.power === 'up' : member.responsive;
}
