import { idOf } from '../simulated/read-truth.ts';
import type { QuietFault } from './fault.ts';

/** Every instance takes a snapshot each minute, so the others show that a working schedule stays quiet. */
export const snapshotsFail: QuietFault = {
  subject: 'instance',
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
