/**
 * Regenerates docs/screenshots, or only the sets that the arguments name. `board` and `maintenance`
 * use real three-member LXD clusters, which require root on Linux.
 */

import { argv, stderr } from 'node:process';
import { startContainers } from './screenshots/containers.ts';
import { captureDashboard } from './screenshots/dashboard.ts';
import { captureDemo } from './screenshots/demo.ts';
import { withEnvironment } from './screenshots/environment.ts';
import { captureMaintenance } from './screenshots/maintenance.ts';
import { captureSite } from './screenshots/site.ts';

/** Each set starts with a new, healthy cluster. */
const SUBJECTS = new Map([
  ['board', () => withEnvironment(captureDashboard, startContainers)],
  ['maintenance', captureMaintenance],
  ['demo', captureDemo],
  ['site', captureSite],
]);

const wanted = argv.slice(2);
const unknown = wanted.find((subject) => !SUBJECTS.has(subject));
if (unknown !== undefined) {
  stderr.write(`Unknown screenshot set ${unknown}. The sets are ${[...SUBJECTS.keys()].join(', ')}.\n`);
  process.exitCode = 2;
} else {
  for (const [subject, take] of SUBJECTS) {
    if (wanted.length === 0 || wanted.includes(subject)) await take();
  }
}
