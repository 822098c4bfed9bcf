/**
 * `node e2e/screenshots.ts [board|review]` regenerates docs/screenshots from a real three-member LXD cluster.
 * Requires root on Linux.
 */
import { argv, stderr } from 'node:process';
import { captureDashboard } from './screenshots/dashboard.ts';
import { captureReview } from './screenshots/review.ts';
import { withEnvironment } from './screenshots/environment.ts';

const SUBJECTS = new Map([
  ['board', captureDashboard],
  ['review', captureReview],
]);

const wanted = argv.slice(2);
const unknown = wanted.find((subject) => !SUBJECTS.has(subject));
if (unknown !== undefined) {
  stderr.write(`Unknown screenshot set ${unknown}. The sets are ${[...SUBJECTS.keys()].join(' and ')}.\n`);
  process.exitCode = 2;
} else {
  for (const [subject, take] of SUBJECTS) {
    // Each set starts with a new, healthy cluster.
    if (wanted.length === 0 || wanted.includes(subject)) await withEnvironment(take);
  }
}
