import { MINUTE_MS } from '../../../proxy/domain/time.ts';
import { idOf } from '../simulated/read-truth.ts';
import type { QuietFault } from './fault.ts';

/** The shortest interval between two reads, plus a poll. */
const READING_MS = 70_000;

/** Every instance takes a snapshot each minute, so the others show that a working schedule stays quiet. */
export const snapshotsFail: QuietFault = {
  subject: 'instance',
  // The limit of 4 min counts from the last snapshot, which can be a minute older than the fault.
  earliestMs: 3 * MINUTE_MS,
  reportedWithinMs: 4 * MINUTE_MS + READING_MS,
  resolvedWithinMs: MINUTE_MS + READING_MS,
  prepare({ control }, step) {
    const { instances } = control.state();
    for (const instance of instances.list())
      instances.configure(instance, { 'snapshots.schedule': '* * * * *' });
    return {
      async set(isOn) {
        const instance = instances.list().find((each) => idOf(each) === step.instance);
        if (!instance) return;
        const ref = { name: instance.name, project: instance.project };
        await (isOn ? control.failSnapshots(ref) : control.repairSnapshots(ref));
      },
    };
  },
};
