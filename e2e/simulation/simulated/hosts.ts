import type { SimControl } from '../../../proxy/sim/control.ts';
import type { Member } from '../../../proxy/sim/member.ts';
import { sleep } from '../../../proxy/core/util/clock.ts';
import type { OwnHostTruth } from '../truth.ts';

export type Undo = () => Promise<void>;

type HostFault = 'crash' | 'restart' | 'freeze' | 'reboot' | 'power-loss';

/** Takes daemons and hosts down. A more severe fault replaces a lesser one, whose end then has no effect. */
export class Hosts {
  readonly #control: SimControl;
  readonly #bootMs: number;
  /** The function that ends the current fault of each member. */
  readonly #faults = new Map<Member, Undo>();
  /** Members that are shutting down or starting, which the simulator cannot interrupt. */
  readonly #changing = new Set<Member>();
  readonly #stopped = new Map<Member, OwnHostTruth['stopped']>();

  constructor(control: SimControl, bootMs: number) {
    this.#bootMs = bootMs;
    this.#control = control;
  }

  howStopped(member: Member): OwnHostTruth['stopped'] {
    return this.#stopped.get(member) ?? null;
  }

  async takeDown(member: Member, fault: HostFault): Promise<Undo | null> {
    if (this.#changing.has(member) || !isPossible(member, fault)) return null;
    const undo = async (): Promise<void> => {
      if (this.#faults.get(member) === undo) await this.bringUp(member);
    };
    this.#faults.set(member, undo);
    if (fault === 'reboot') this.#stopped.set(member, 'cleanly');
    if (fault === 'power-loss') this.#stopped.set(member, 'abruptly');
    const { kill, stop, freeze, shutdown, cutPower } = this.#control;
    const actions = {
      crash: [kill],
      restart: [stop],
      freeze: [freeze],
      reboot: [shutdown, ...this.#withoutDaemon(), cutPower],
      'power-loss': [cutPower],
    };
    await this.#change(member, actions[fault]);
    return undo;
  }

  /** A member that was removed by force stays down. */
  async bringUp(member: Member): Promise<void> {
    this.#faults.delete(member);
    this.#stopped.delete(member);
    if (member.removed) return;
    const { boot, start, thaw } = this.#control;
    const booting = member.isHostOff && this.#bootMs > 0 ? [boot, ...this.#withoutDaemon()] : [];
    await this.#change(member, [...booting, member.frozen ? thaw : start]);
  }

  /** A host refuses connections while its system starts, and again while it stops. */
  #withoutDaemon(): (() => Promise<void>)[] {
    return this.#bootMs > 0 ? [() => sleep(this.#control.state().clock, this.#bootMs)] : [];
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
