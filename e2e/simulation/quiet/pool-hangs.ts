import type { QuietFault } from './fault.ts';

export const poolHangs: QuietFault = {
  subject: 'member',
  prepare(sim, step) {
    const { pools, world } = sim.control.state();
    const [pool, member] = [pools.find('local'), world.find(step.member)];
    if (!pool || !member) throw new Error(`${step.member} has no local pool`);
    return { set: (isOn) => pools.setHung(pool, member, isOn) };
  },
};
