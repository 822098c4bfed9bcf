/**
 * `npm test`, `npm run test:integration` and `npm run test:full`: installs the system packages, calls Vitest and Playwright, and adds up their
 * results. Started by bin/npm-scripts.mjs.
 */

import { spawnSync } from 'node:child_process';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  dependencyBin,
  formatElapsed,
  formatTotals,
  heading,
  ROOT,
  run,
  type RunOptions,
  untilInterrupted,
} from '../bin/program.ts';
import { ALL_NEEDS, type Need, preparePackages, skipEnvironment } from './packages.ts';
import { type Totals, readPlaywright, readReport, readVitest } from './run/reports.ts';
import { NONE, type RunnerResult, add, summarizeRun } from './run/totals.ts';

/** `quick` and `integration` have no test in common. `all` adds the slow tests to both. */
type Tier = 'quick' | 'integration' | 'all';

type Selection = {
  /** Vitest projects, or `specs` for Playwright. The groups run in sequence, because each uses two cores. */
  groups: readonly (readonly string[])[];
  tier: Tier;
  /** Substrings of the paths of test files. */
  filters: readonly string[];
  changedSince?: string;
};

const NEEDS: Readonly<Record<string, readonly Need[]>> = {
  unit: [],
  contract: ['lxd'],
  specs: ['chromium', 'lxd', 'curl', 'pylxd'],
  system: ALL_NEEDS,
};
/** Contract tests mostly wait for real clusters, so they run beside the unit tests. */
const GROUPS = [['unit', 'contract'], ['specs']];
const FULL = [...GROUPS, ['system']];
const LEFT_OUT = `
Not run: the files named *.integration.* and most browser tests (npm run test:integration),
and the slow and system tests (npm run test:full). Both need root for real clusters.`;
const REPORTS = join(ROOT, '.cache/reports');

const print = (line: string): void => void process.stdout.write(`${line}\n`);

const requested = parseArguments(process.argv.slice(2));
if (typeof requested === 'string') {
  process.stderr.write(`${requested}\n`);
  process.exitCode = 2;
} else {
  const totals = await runTests(requested);
  if (requested.tier === 'quick') print(LEFT_OUT);
  print(`\n${formatTotals(totals)}`);
  process.exitCode = totals.failed > 0 ? 1 : 0;
}

/** Returns an error message if the arguments are invalid. */
function parseArguments([first, ...rest]: readonly string[]): Selection | string {
  if (first === undefined) return { groups: GROUPS, tier: 'quick', filters: [] };
  if (first === '--integration' && rest.length === 0)
    return { groups: GROUPS, tier: 'integration', filters: [] };
  if (Object.hasOwn(NEEDS, first)) return { groups: [[first]], tier: 'all', filters: rest };
  if (first !== '--full') return `Unknown kind of test ${first}: use ${Object.keys(NEEDS).join(', ')}.`;
  const everything: Selection = { groups: FULL, tier: 'all', filters: [] };
  if (rest.length === 0) return everything;
  if (rest[0] !== '--changed' || rest.length > 2)
    return `npm run test:full takes --changed [COMMIT], not ${rest.join(' ')}.`;
  const commit = rest[1] ?? (git('merge-base', 'HEAD', 'origin/HEAD') || 'HEAD~1');
  const changedSince = git('rev-parse', '--verify', '--end-of-options', `${commit}^{commit}`);
  return changedSince === ''
    ? `Commit ${commit} not found. Pass the commit that your changes start from.`
    : { ...everything, changedSince };
}

/** Returns an empty string if the command fails. */
function git(...args: readonly string[]): string {
  const { status, stdout } = spawnSync('git', args, { cwd: ROOT, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : '';
}

async function runTests(selection: Selection): Promise<Totals> {
  const signal = untilInterrupted();
  const needs = new Set<Need>(
    selection.tier === 'quick' ? ['chromium'] : selection.groups.flat().flatMap((kind) => NEEDS[kind] ?? []),
  );
  const { missing, failures } = await preparePackages([...needs], print);
  for (const failure of failures) print(`FAILED: ${failure}`);
  for (const reason of missing.values()) print(`Some tests are skipped: ${reason}.`);
  const all: Totals[] = [{ ...NONE, failed: failures.length }];
  const options = { env: skipEnvironment(missing), signal };
  await mkdir(REPORTS, { recursive: true });
  for (const kinds of selection.groups) {
    // An interrupted run must not count as a success.
    if (signal.aborted) return add([...all, { ...NONE, failed: 1 }]);
    const title = kinds.join(' and ');
    process.stdout.write(heading(title));
    const startedMs = performance.now();
    const report = join(REPORTS, `${kinds.join('-')}.json`);
    await rm(report, { force: true });
    const result = await (title === 'specs'
      ? playwright(selection, report, options, missing.has('chromium'))
      : vitest(kinds, selection, report, options));
    const { totals, failed, skipped } = summarizeRun(result, {
      maySkipAll: missing.size > 0,
      maySelectNone: selection.changedSince !== undefined,
    });
    for (const what of skipped) print(`SKIPPED: ${what}`);
    for (const what of failed) print(`FAILED: ${title}: ${what}`);
    print(`--- ${title}: ${formatTotals(totals)} (${formatElapsed(startedMs)})`);
    all.push(totals);
  }
  return add(all);
}

async function vitest(
  projects: readonly string[],
  { tier, filters, changedSince }: Selection,
  report: string,
  options: RunOptions,
): Promise<RunnerResult> {
  const args = [
    ...projects.map((project) => `--project=${project}`),
    ...(tier === 'all' ? [] : ['--exclude=**/*.slow.*', '--tags-filter=!slow']),
    ...(tier === 'quick' ? ['--exclude=**/*.integration.*'] : []),
    ...(tier === 'integration' ? ['.integration.'] : []),
    ...(changedSince === undefined ? [] : [`--changed=${changedSince}`, '--passWithNoTests']),
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${report}`,
  ];
  const exitCode = await run(dependencyBin('vitest'), ['run', ...args, ...filters], options);
  return {
    exitCode,
    report: await readReport(report, (json) => readVitest(json, tier === 'all' ? undefined : 'slow')),
  };
}

/** Without a browser, the tests are only listed, and the report has each of them as skipped. */
async function playwright(
  { tier, filters, changedSince }: Selection,
  report: string,
  { env, signal }: RunOptions,
  lacksBrowser: boolean,
): Promise<RunnerResult> {
  const args = [
    ...(tier === 'all' ? [] : [`--project=${tier}`]),
    ...(changedSince === undefined ? [] : [`--only-changed=${changedSince}`, '--pass-with-no-tests']),
    ...(lacksBrowser ? ['--list', '--reporter=json'] : ['--reporter=list,json']),
  ];
  const options = { env: { ...env, PLAYWRIGHT_JSON_OUTPUT_FILE: report }, signal };
  const exitCode = await run(dependencyBin('playwright'), ['test', ...args, ...filters], options);
  return { exitCode, report: await readReport(report, readPlaywright) };
}
