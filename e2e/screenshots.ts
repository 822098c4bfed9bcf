/**
 * `node e2e/screenshots.ts [board|review|maintenance|demo]` regenerates docs/screenshots. All sets except
 * `demo` use real three-member LXD clusters, which require root on Linux.
 */

import { argv, stderr } from 'node:process';
import { startContainers } from './screenshots/containers.ts';
import { captureDashboard } from './screenshots/dashboard.ts';
import { captureDemo } from './screenshots/demo.ts';
import { withEnvironment } from './screenshots/environment.ts';
import { captureMaintenance } from './screenshots/maintenance.ts';
import { captureReview } from './screenshots/review.ts';

/** Each set starts with a new, healthy cluster. */
const SUBJECTS = new Map([
  ['board', () => withEnvironment(captureDashboard, startContainers)],
  ['review', () => withEnvironment(captureReview, startContainers)],
  ['maintenance', captureMaintenance],
  ['demo', captureDemo],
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
