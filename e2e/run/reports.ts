import { readFile } from 'node:fs/promises';
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { z } from 'zod';
import { ROOT } from '../../bin/program.ts';

export type Totals = { passed: number; failed: number; skipped: number };

/** The lists have each test's location and name, and its first error or the reason to skip it. */
export type Report = { totals: Totals; failed: readonly string[]; skipped: readonly string[] };

const VitestReport = z.object({
  numPassedTests: z.int(),
  testResults: z.array(
    z.object({
      name: z.string(),
      status: z.string(),
      message: z.string(),
      assertionResults: z.array(
        z.object({
          fullName: z.string(),
          status: z.string(),
          failureMessages: z.array(z.string()),
          tags: z.array(z.string()).default([]),
        }),
      ),
    }),
  ),
});

const PlaywrightError = z.object({ message: z.string().optional() });

const PlaywrightSpec = z.object({
  file: z.string(),
  line: z.int(),
  title: z.string(),
  tests: z.array(
    z.object({
      status: z.string(),
      annotations: z.array(z.object({ description: z.string().optional() })).default([]),
      results: z.array(z.object({ errors: z.array(PlaywrightError) })),
    }),
  ),
});

const PlaywrightSuite = z.object({
  specs: z.array(PlaywrightSpec),
  get suites() {
    return z.array(PlaywrightSuite).optional();
  },
});

const PlaywrightReport = z.object({
  stats: z.object({ expected: z.int(), unexpected: z.int(), skipped: z.int() }),
  suites: z.array(PlaywrightSuite),
  errors: z.array(PlaywrightError),
});

/**
 * Reads vitest's JSON report. A file that fails to load or fails in a hook counts as one failed test,
 * although vitest counts none. Tests with `excludedTag` were not selected, so they do not count as skipped.
 */
export function readVitest(json: unknown, excludedTag?: string): Report {
  const report = VitestReport.parse(json);
  const failed: string[] = [];
  const skipped: string[] = [];
  for (const { name, status, message, assertionResults } of report.testResults) {
    const file = relative(ROOT, name);
    if (status === 'failed' && assertionResults.every((test) => test.status !== 'failed')) {
      failed.push(describe(file, message));
    }
    for (const { fullName, status: outcome, failureMessages, tags } of assertionResults) {
      if (outcome === 'failed') failed.push(describe(`${file}: ${fullName}`, failureMessages[0]));
      else if (outcome !== 'passed' && !tags.some((tag) => tag === excludedTag))
        skipped.push(`${file}: ${fullName}`);
    }
  }
  return {
    totals: {
      passed: report.numPassedTests,
      failed: failed.length,
      skipped: skipped.length,
    },
    failed,
    skipped,
  };
}

export function readPlaywright(json: unknown): Report {
  const { stats, suites, errors } = PlaywrightReport.parse(json);
  const specs = suites.flatMap(specsOf);
  const failed = errors.map(({ message }) => describe('browser tests', message));
  const skipped: string[] = [];
  for (const { file, line, title, tests } of specs) {
    const test = `${file}:${line}: ${title}`;
    for (const { status, results, annotations } of tests) {
      if (status === 'unexpected') failed.push(describe(test, results[0]?.errors[0]?.message));
      if (status === 'skipped') skipped.push(describe(test, annotations[0]?.description));
    }
  }
  return {
    totals: {
      passed: stats.expected,
      failed: stats.unexpected + errors.length,
      skipped: stats.skipped,
    },
    failed,
    skipped,
  };
}

function specsOf(suite: z.infer<typeof PlaywrightSuite>): z.infer<typeof PlaywrightSpec>[] {
  return [...suite.specs, ...(suite.suites ?? []).flatMap(specsOf)];
}

const MAX_MESSAGE_LENGTH = 400;

/** Formats a test and its error on one line. */
function describe(test: string, message = ''): string {
  const summary = stripVTControlCharacters(message).replaceAll(/\s+/g, ' ').trim();
  return summary === '' ? test : `${test}: ${summary.slice(0, MAX_MESSAGE_LENGTH)}`;
}

/** Returns null if the file is missing or truncated. */
export async function readReport(path: string, read: (json: unknown) => Report): Promise<Report | null> {
  try {
    return read(JSON.parse(await readFile(path, 'utf8')));
  } catch {
    return null;
  }
}
