import { readFile } from 'node:fs/promises';
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { z } from 'zod';
import { ROOT } from './program.ts';

export type Totals = { passed: number; failed: number; skipped: number };

/** Each entry in `failed` has the test's location, name and first error. */
export type Report = { totals: Totals; failed: readonly string[] };

const VitestReport = z.object({
  numPassedTests: z.int(),
  numPendingTests: z.int(),
  numTodoTests: z.int(),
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
  const excluded = report.testResults
    .flatMap((file) => file.assertionResults)
    .filter(({ status, tags }) => status === 'skipped' && tags.some((tag) => tag === excludedTag));
  const failed: string[] = [];
  for (const { name, status, message, assertionResults } of report.testResults) {
    const file = relative(ROOT, name);
    if (status === 'failed' && assertionResults.every((test) => test.status !== 'failed')) {
      failed.push(describe(file, message));
    }
    for (const { fullName, status: outcome, failureMessages } of assertionResults) {
      if (outcome === 'failed') failed.push(describe(`${file}: ${fullName}`, failureMessages[0]));
    }
  }
  return {
    totals: {
      passed: report.numPassedTests,
      failed: failed.length,
      skipped: report.numPendingTests + report.numTodoTests - excluded.length,
    },
    failed,
  };
}

export function readPlaywright(json: unknown): Report {
  const { stats, suites, errors } = PlaywrightReport.parse(json);
  const specs = suites.flatMap(specsOf);
  const failed = errors.map(({ message }) => describe('browser tests', message));
  for (const { file, line, title, tests } of specs) {
    for (const { status, results } of tests) {
      if (status !== 'unexpected') continue;
      failed.push(describe(`${file}:${line}: ${title}`, results[0]?.errors[0]?.message));
    }
  }
  return {
    totals: {
      passed: stats.expected,
      failed: stats.unexpected + errors.length,
      skipped: stats.skipped,
    },
    failed,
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
