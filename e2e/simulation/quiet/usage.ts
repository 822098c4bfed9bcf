/** Faults that show only in the metrics of an instance. */

import { type Instance, isUp } from '#sim/instances/instance.ts';
import type { Sim } from '#sim/sim.ts';
import { KILL_INTERVAL_MS } from '../check/tolerances.ts';
import type { QuietStep } from '../scenario.ts';
import { idOf } from '../simulated/read-truth.ts';
import type { QuietFault } from './fault.ts';

/** Exceeds every generated limit. */
const TOO_MANY_BYTES = 2 ** 40;

function change(sim: Sim, step: QuietStep, changes: (instance: Instance) => Partial<Instance>): void {
  const { instances } = sim.control.state();
  const instance = instances.list().find((each) => idOf(each) === step.instance);
  if (instance) instances.update(instance, changes(instance));
}

const fills = (field: 'memoryUsage' | 'diskUsage'): QuietFault => ({
  subject: 'instance',
  prepare: (sim, step) => ({
    set: (isOn) => change(sim, step, () => ({ [field]: isOn ? TOO_MANY_BYTES : null })),
  }),
});

export const memoryFills = fills('memoryUsage');
export const diskFills = fills('diskUsage');

export const processesAreKilled: QuietFault = {
  subject: 'instance',
  isObservable: ({ version }) => version !== 'lxd-5.0',
  needsContainer: true,
  prepare(sim, step) {
    let timer: NodeJS.Timeout | undefined;
    const kill = (): void => change(sim, step, (each) => (isUp(each) ? { oomKills: each.oomKills + 1 } : {}));
    return {
      set(isOn) {
        clearInterval(timer);
        if (isOn) timer = setInterval(kill, KILL_INTERVAL_MS);
      },
      close: () => clearInterval(timer),
    };
  },
};
