/** Faults that show only in the metrics of an instance. */
import { MINUTE_MS } from '../../../proxy/domain/time.ts';
import { type Instance, isUp } from '../../../proxy/sim/instances/instance.ts';
import type { Sim } from '../../../proxy/sim/sim.ts';
import type { QuietStep } from '../scenario.ts';
import { idOf } from '../simulated/read-truth.ts';
import type { QuietFault } from './fault.ts';

/** The poll interval with its jitter, the server's cache and the sensor's scan interval. */
const READING_MS = 90_000;
const KILL_INTERVAL_MS = 30_000;
/** Exceeds every generated limit. */
const TOO_MANY_BYTES = 2 ** 40;

function change(sim: Sim, step: QuietStep, changes: (instance: Instance) => Partial<Instance>): void {
  const { instances } = sim.control.state();
  const instance = instances.list().find((each) => idOf(each) === step.instance);
  if (instance) instances.update(instance, changes(instance));
}

const fills = (field: 'memoryUsage' | 'diskUsage'): QuietFault => ({
  subject: 'instance',
  earliestMs: 5 * MINUTE_MS,
  reportedWithinMs: 5 * MINUTE_MS + 2 * READING_MS,
  resolvedWithinMs: READING_MS,
  prepare: (sim, step) => ({
    set: (isOn) => change(sim, step, () => ({ [field]: isOn ? TOO_MANY_BYTES : null })),
  }),
});

export const memoryFills = fills('memoryUsage');
export const diskFills = fills('diskUsage');

export const processesAreKilled: QuietFault = {
  subject: 'instance',
  earliestMs: 2 * KILL_INTERVAL_MS,
  reportedWithinMs: 3 * READING_MS,
  resolvedWithinMs: 15 * MINUTE_MS + 2 * READING_MS,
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
