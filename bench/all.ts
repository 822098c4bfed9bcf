/** Runs the benchmarks in sequence. Fails if one of them fails or exceeds a budget. */

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const BENCHMARKS = [
  'first-rows',
  'layout-shift',
  'proxy',
  'year',
  'incident-page',
  'survey',
  'usage-store',
  'cluster-load',
  'wall',
];

const failed = BENCHMARKS.filter(
  (name) =>
    spawnSync(process.execPath, [join(import.meta.dirname, `${name}.ts`)], { stdio: 'inherit' }).status !== 0,
);
if (failed.length > 0) {
  process.stderr.write(`Failed: ${failed.join(', ')}.\n`);
  process.exitCode = 1;
}
