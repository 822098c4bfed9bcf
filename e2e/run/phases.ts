import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Need } from '../packages.ts';
import { dependencyBin, ROOT, run, type RunOptions } from './program.ts';
import { readPlaywright, readReport, readVitest } from './reports.ts';
import type { RunnerResult } from './totals.ts';

export type Selection = {
  /** Includes `*.slow.*` files and tests tagged as slow, which `npm test` skips. */
  slow: boolean;
  /** Substrings of test file paths. An empty list selects all files. */
  filters: readonly string[];
};

export type Phase = {
  name: string;
  title: string;
  /** Matches the phase's test files. */
  suffix: RegExp;
  /** Optional dependencies. Tests that need a missing one are skipped. */
  needs: readonly Need[];
  /** A dependency that every test in the phase needs. */
  requires?: Need;
  /** Whether the phase needs the web build. */
  web: boolean;
  run(selection: Selection, options: RunOptions): Promise<RunnerResult>;
};

const REPORTS = join(ROOT, '.cache/reports');

const UNIT: Phase = {
  name: 'unit',
  title: 'unit tests',
  suffix: /\.test\.tsx?$/,
  needs: [],
  web: false,
  run: vitest('unit'),
};

const CONTRACT: Phase = {
  name: 'contract',
  title: 'contract tests (simulated and real clusters)',
  suffix: /\.contract\.ts$/,
  needs: ['lxd'],
  web: false,
  run: vitest('contract'),
};

const BROWSER: Phase = {
  name: 'specs',
  title: 'browser tests',
  suffix: /\.e2e\.ts$/,
  needs: ['chromium', 'lxd'],
  requires: 'chromium',
  web: true,
  run: playwright,
};

const SYSTEM: Phase = {
  name: 'system',
  title: 'system tests (real clusters)',
  suffix: /\.system\.ts$/,
  needs: [
    'lxd',
    'pylxd',
    'chromium',
    'nginx',
    'haproxy',
    'caddy',
    'debootstrap',
    'podman',
    'prometheus',
    'postgresql',
    'pgbouncer',
    'ansible',
  ],
  web: true,
  run: vitest('system'),
};

export const PHASES: readonly Phase[] = [UNIT, CONTRACT, BROWSER, SYSTEM];

/** Run together, because contract tests mostly wait for real clusters. */
const UNIT_AND_CONTRACT: Phase = {
  ...CONTRACT,
  name: 'unit-and-contract',
  title: 'unit and contract tests',
  suffix: /\.(?:test\.tsx?|contract\.ts)$/,
  run: vitest('unit', 'contract'),
};

/** The phases of `npm test` and `npm run test:full`, with the fastest and most specific first. */
export const DAILY: readonly Phase[] = [UNIT_AND_CONTRACT, BROWSER];
export const FULL: readonly Phase[] = [...DAILY, SYSTEM];

function vitest(...projects: readonly string[]): Phase['run'] {
  return async ({ slow, filters }, options) => {
    const report = await freshReport(projects.join('-'));
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
    const without = slow ? [] : ['--exclude=**/*.slow.*', '--tags-filter=!slow'];
    const chosen = projects.map((project) => `--project=${project}`);
    const args = ['run', ...chosen, ...without, ...reporters, ...filters];
    const exitCode = await run(dependencyBin('vitest'), args, options);
    return {
      exitCode,
      report: await readReport(report, (json) => readVitest(json, slow ? undefined : 'slow')),
    };
  };
}

async function playwright({ slow, filters }: Selection, options: RunOptions): Promise<RunnerResult> {
  const report = await freshReport('specs');
  const env = { ...options.env, PLAYWRIGHT_JSON_OUTPUT_FILE: report };
  const projects = slow ? [] : ['--project=daily'];
  const args = ['test', '--reporter=list,json', ...projects, ...filters];
  const exitCode = await run(dependencyBin('playwright'), args, { ...options, env });
  return { exitCode, report: await readReport(report, readPlaywright) };
}

/** Returns the report path and deletes any report from an earlier run. */
async function freshReport(name: string): Promise<string> {
  const path = join(REPORTS, `${name}.json`);
  await mkdir(REPORTS, { recursive: true });
  await rm(path, { force: true });
  return path;
}
