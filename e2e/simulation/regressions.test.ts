import { expect, test } from 'vitest';
import { type RunFindings, failureCountLine, findRegressions } from './regressions.ts';

const WRONG_TIME = 'one-outage-one-incident/start-late/member';
const GREEN = 'no-false-green/green/member';
const SILENT = 'every-notification-arrives/not-notified/member';

const LIMITS = { failedPercent: 100, failedGatewayRuns: 1, harmfulRuns: 1 };
const KNOWN = [{ setup: {}, harmful: [GREEN] }];
const UNKNOWN = [expect.stringMatching(/^Seed 7 .* not a known failure/)];

const failed = (...kinds: string[]): RunFindings => ({ seed: 7, gateway: undefined, kinds, harmful: [] });
const harmful = (...kinds: string[]): RunFindings => ({ ...failed(...kinds), harmful: kinds });
const behindGateway = (run: RunFindings): RunFindings => ({ ...run, gateway: 'port' });

test('accepts runs that are not harmful up to the allowed rate', () => {
  const limits = { failedPercent: 25, failedGatewayRuns: 0, harmfulRuns: 0 };
  expect(findRegressions([failed(GREEN), failed(), failed(), failed()], limits, [])).toEqual([]);
  expect(findRegressions([failed(GREEN), failed(WRONG_TIME), failed(), failed()], limits, [])).toEqual([
    '50.0% of the runs without a gateway failed, more than 25%.',
  ]);
});

test.each([
  ['failed', failed(GREEN)],
  ['passed', failed()],
])('omits a run with a gateway that %s from the rate', (_result, run) => {
  const runs = [failed(GREEN), failed(), behindGateway(run)];
  expect(findRegressions(runs, { ...LIMITS, failedPercent: 50 }, [])).toEqual([]);
  expect(findRegressions(runs, { ...LIMITS, failedPercent: 49 }, [])).toEqual([
    expect.stringContaining('50.0%'),
  ]);
});

test('accepts failed runs with a gateway up to the allowed number', () => {
  expect(findRegressions([failed(GREEN, SILENT), failed()].map(behindGateway), LIMITS, [])).toEqual([]);
  expect(findRegressions([failed(GREEN), failed(SILENT)].map(behindGateway), LIMITS, [])).toEqual([
    expect.stringContaining('with a gateway is 2, more than 1'),
  ]);
});

test('prints the failures with and without a gateway separately', () => {
  const runs = [failed(GREEN), failed(SILENT), failed(), behindGateway(failed())];
  expect(failureCountLine(runs)).toBe('Failed without a gateway: 2 of 3. With a gateway: 0 of 1.');
});

test('counts harmful runs with and without a gateway together', () => {
  expect(findRegressions([harmful(GREEN), behindGateway(harmful(GREEN))], LIMITS, KNOWN)).toEqual([
    expect.stringContaining('harmful runs is 2'),
  ]);
});

test('accepts harmful runs that are known failures up to the allowed number', () => {
  expect(findRegressions([harmful(GREEN)], LIMITS, KNOWN)).toEqual([]);
  expect(findRegressions([harmful(GREEN), harmful(GREEN)], LIMITS, KNOWN)).toEqual([
    expect.stringContaining('2, more than 1'),
  ]);
});

test('rejects a run with one harmful kind that no known failure has', () => {
  expect(findRegressions([harmful(GREEN, SILENT)], LIMITS, KNOWN)).toEqual(UNKNOWN);
});

test('rejects a harmful run whose known failure is not harmful', () => {
  const known = [{ setup: {}, violations: [GREEN] }];
  expect(findRegressions([harmful(GREEN)], LIMITS, known)).toEqual(UNKNOWN);
});

test('applies a known failure with a gateway only to runs with one', () => {
  const known = [{ setup: { gateway: 'port' as const }, harmful: [GREEN] }];
  expect(findRegressions([{ ...harmful(GREEN), gateway: 'balancer' }], LIMITS, known)).toEqual([]);
  expect(findRegressions([harmful(GREEN)], LIMITS, known)).toEqual(UNKNOWN);
});

test('rejects a run that does not complete at any rate', () => {
  expect(findRegressions([failed('run-completes')], LIMITS, [])).toEqual(['A run did not complete.']);
});
