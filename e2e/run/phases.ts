import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Need } from '../packages.ts';
import { dependencyBin, ROOT, run, type RunOptions } from './program.ts';
import { readPlaywright, readReport, readVitest } from './reports.ts';
import type { Ending } from './totals.ts';

/** Which tests of a phase are run. */
export type Selection = {
  /** Also those whose file is called `*.slow.*`, which `npm test` leaves out. */
  slow: boolean;
  /** Parts of the paths of test files; none: all files. */
  filters: readonly string[];
};

/** The tests that one runner runs in one way. */
export type Phase = {
  name: string;
  title: string;
  /** The end of the names of its files. */
  suffix: RegExp;
  /** What the machine has to have for all of it; without one of these the tests concerned skip themselves. */
  needs: readonly Need[];
  /** Without this there is nothing that it could do. */
  cannotDoWithout?: Need;
  /** Whether it looks at the built pages. */
  web: boolean;
  run(selection: Selection, options: RunOptions): Promise<Ending>;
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
  title: 'contract tests, on the simulated and on real clusters',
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
  cannotDoWithout: 'chromium',
  web: true,
  run: playwright,
};

const SYSTEM: Phase = {
  name: 'system',
  title: 'whole-system tests, on real clusters',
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
  ],
  web: true,
  run: vitest('system'),
};

/** Each can be run by its name. */
export const PHASES: readonly Phase[] = [UNIT, CONTRACT, BROWSER, SYSTEM];

/** At once: real clusters keep the contract waiting most of the time. */
const UNIT_AND_CONTRACT: Phase = {
  ...CONTRACT,
  name: 'unit-and-contract',
  title: 'unit tests, and the contract on the simulated and on real clusters',
  suffix: /\.(?:test\.tsx?|contract\.ts)$/,
  run: vitest('unit', 'contract'),
};

/** What `npm test` runs, and what `npm run test:full` does, in the order of how soon and how clearly they tell what is wrong. */
export const DAILY: readonly Phase[] = [UNIT_AND_CONTRACT, BROWSER];
export const FULL: readonly Phase[] = [...DAILY, SYSTEM];

function vitest(...projects: readonly string[]): Phase['run'] {
  return async ({ slow, filters }, options) => {
    const report = await freshReport(projects.join('-'));
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
    const without = slow ? [] : ['--exclude=**/*.slow.*'];
    const chosen = projects.map((project) => `--project=${project}`);
    const args = ['run', ...chosen, ...without, ...reporters, ...filters];
    const exitCode = await run(dependencyBin('vitest'), args, options);
    return { exitCode, report: await readReport(report, readVitest) };
  };
}

async function playwright({ slow, filters }: Selection, options: RunOptions): Promise<Ending> {
  const report = await freshReport('specs');
  const env = { ...options.env, PLAYWRIGHT_JSON_OUTPUT_FILE: report };
  const projects = slow ? [] : ['--project=daily'];
  const args = ['test', '--reporter=list,json', ...projects, ...filters];
  const exitCode = await run(dependencyBin('playwright'), args, { ...options, env });
  return { exitCode, report: await readReport(report, readPlaywright) };
}

/** Where a report will be; one of an earlier run is removed, so that it is never taken for this one's. */
async function freshReport(name: string): Promise<string> {
  const path = join(REPORTS, `${name}.json`);
  await mkdir(REPORTS, { recursive: true });
  await rm(path, { force: true });
  return path;
}
