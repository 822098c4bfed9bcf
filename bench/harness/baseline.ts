/** Builds the release with which the benchmarks compare this checkout. */

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** The commit of the previous release, 2.0.0. */
const PREVIOUS_RELEASE = '1f0b1b14';
export const BASELINE_STORE_FORMAT = 11;
const ROOT = join(import.meta.dirname, '../..');

export const VERSIONS = ['baseline', 'current'] as const;
export type Version = (typeof VERSIONS)[number];

/** Returns the directory of each version. `$BASELINE` names another built checkout to compare with. */
export function prepareCheckouts(): Record<Version, string> {
  const given = process.env['BASELINE'];
  if (given) return { baseline: resolve(given), current: ROOT };
  const baseline = join(ROOT, '.cache/baseline', PREVIOUS_RELEASE);
  if (!existsSync(join(baseline, 'compiled/main.js'))) {
    mkdirSync(baseline, { recursive: true });
    const input = execFileSync('git', ['archive', PREVIOUS_RELEASE], { cwd: ROOT, maxBuffer: Infinity });
    execFileSync('tar', ['--extract'], { cwd: baseline, input });
    // Standard output is for the report.
    execFileSync('npm', ['run', 'build'], { cwd: baseline, stdio: ['ignore', 2, 2] });
  }
  return { baseline, current: ROOT };
}
