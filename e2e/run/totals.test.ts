import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT, formatTotals } from '../../bin/program.ts';
import { readPlaywright, readVitest } from './reports.ts';
import { add, summarizeRun } from './totals.ts';

const some = { passed: 3, failed: 0, skipped: 1 };
const nothing = { passed: 0, failed: 0, skipped: 0 };
const report = (totals = some) => ({ totals, failed: [], skipped: [] });
const strict = { maySkipAll: false, maySelectNone: false };

test('sums totals and formats them as one line', () => {
  expect(formatTotals(add([some, { passed: 1, failed: 2, skipped: 0 }]))).toBe(
    '4 passed, 2 failed, 1 skipped',
  );
  expect(formatTotals(add([]))).toBe('0 passed, 0 failed, 0 skipped');
});

test.each([
  ['a successful run passes', { exitCode: 0, report: report() }, false, 0],
  ['failed tests are not counted twice', { exitCode: 1, report: report({ ...some, failed: 2 }) }, false, 2],
  ['a crash that left no report fails', { exitCode: 0, report: null }, false, 1],
  ['a nonzero exit code fails even if all tests passed', { exitCode: 1, report: report() }, false, 1],
  ['a run without tests fails', { exitCode: 0, report: report(nothing) }, false, 1],
  ['a run without tests fails even if skips are expected', { exitCode: 0, report: report(nothing) }, true, 1],
  [
    'a run with only skipped tests fails',
    { exitCode: 0, report: report({ ...nothing, skipped: 9 }) },
    false,
    1,
  ],
  [
    'a run with only skipped tests passes if skips are expected',
    { exitCode: 0, report: report({ ...nothing, skipped: 9 }) },
    true,
    0,
  ],
])('%s', (_title, ending, maySkipAll, failed) => {
  expect(summarizeRun(ending, { ...strict, maySkipAll }).totals.failed).toBe(failed);
});

test('passes if a change affects no test of a kind', () => {
  const result = { exitCode: 0, report: report(nothing) };
  expect(summarizeRun(result, { ...strict, maySelectNone: true }).totals).toEqual(nothing);
});

test('reports a crash as a failed test', () => {
  expect(summarizeRun({ exitCode: 137, report: null }, strict).failed).toEqual([
    'the test runner exited with code 137 and no report',
  ]);
});

const passed = { fullName: 'adds', status: 'passed', failureMessages: [] };

test('counts a file that vitest could not load as a failure', () => {
  const { totals, failed } = readVitest({
    numPassedTests: 2,
    testResults: [
      { name: join(ROOT, 'web/a.test.ts'), status: 'passed', message: '', assertionResults: [passed] },
      {
        name: join(ROOT, 'web/b.test.ts'),
        status: 'failed',
        message: '',
        assertionResults: [
          passed,
          {
            fullName: 'subtracts',
            status: 'failed',
            failureMessages: ['\u001B[31mexpected 1\n  to be 2\u001B[39m'],
          },
        ],
      },
      {
        name: join(ROOT, 'web/c.test.ts'),
        status: 'failed',
        message: 'no such module',
        assertionResults: [],
      },
    ],
  });
  expect(totals).toEqual({ passed: 2, failed: 2, skipped: 0 });
  expect(failed).toEqual(['web/b.test.ts: subtracts: expected 1 to be 2', 'web/c.test.ts: no such module']);
});

test('reports failed browser tests and runner errors', () => {
  const spec = (title: string, status: string, message?: string) => ({
    file: 'wall.e2e.ts',
    line: 7,
    title,
    tests: [{ status, results: [{ errors: message === undefined ? [] : [{ message }] }] }],
  });
  const { totals, failed } = readPlaywright({
    stats: { expected: 5, unexpected: 1, skipped: 2 },
    suites: [
      {
        specs: [spec('is live', 'expected')],
        suites: [{ specs: [spec('is dark', 'unexpected', 'it is light'), spec('is wide', 'expected')] }],
      },
    ],
    errors: [{ message: 'no browser' }],
  });
  expect(totals).toEqual({ passed: 5, failed: 2, skipped: 2 });
  expect(failed).toEqual(['browser tests: no browser', 'wall.e2e.ts:7: is dark: it is light']);
});

test('does not count tests with the excluded tag as skipped', () => {
  const skipped = { ...passed, status: 'skipped' };
  const assertionResults = [passed, skipped, { ...skipped, tags: ['slow'] }];
  const json = {
    numPassedTests: 1,
    testResults: [{ name: join(ROOT, 'web/a.test.ts'), status: 'passed', message: '', assertionResults }],
  };
  expect(readVitest(json, 'slow')).toMatchObject({
    totals: { skipped: 1 },
    skipped: ['web/a.test.ts: adds'],
  });
  expect(readVitest(json).totals.skipped).toBe(2);
});
