/** The worker thread that runs scenarios on the virtual clock, one at a time. Started by `runner.ts`. */

import { parentPort } from 'node:worker_threads';
import { enableFreezing } from '#core/util/freeze.ts';
import type { Scenario } from './scenario.ts';
import { installVirtualEnvironment } from './virtual/install.ts';

enableFreezing();
const virtual = installVirtualEnvironment();
const { runSimulated } = await import('./run-simulated.ts');
// The product loads this on demand, and virtual time would pass while its files are read.
await import('undici');

// An error ends the thread, so that a failed run cannot affect the next one.
parentPort?.on('message', (scenario: Scenario) => {
  void virtual
    .run(scenario.seed, () => runSimulated(scenario))
    .then((result) => parentPort?.postMessage(result, []));
});
