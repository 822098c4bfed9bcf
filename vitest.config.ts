import { defaultExclude, defineConfig, type TestUserConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Only catches hangs. It is long so that tests pass on a busy machine. */
const TIMEOUT_MS = 120_000;
/** Shorter than the test timeout, so that a failure names the condition. */
const EXPECT_OPTIONS = { poll: { timeout: 30_000, interval: 20 } };
/** Allows for a few heartbeat timeouts of a real cluster. A test that scripts a whole outage sets its own. */
const CLUSTER_TIMEOUT_MS = 120_000;
/** A simulated hour can take more than a minute while four workers share two cores. */
const SLOW_TIMEOUT_MS = 600_000;

const SLOW_FILES = ['**/*.slow.*', '**/*.system.ts'];

/** `--mode` selects the tier. `test` is Vitest's default, and has no test in common with `integration`. */
const EXCLUDED_BY_MODE: Readonly<Record<string, readonly string[]>> = {
  test: [...SLOW_FILES, '**/*.integration.*'],
  integration: [...SLOW_FILES, '**/!(*.integration.*).{ts,tsx}'],
  full: [],
  // Knip loads this file in Vite's two modes to find all tests.
  development: [],
  production: [],
};

function tierOf(mode: string): Required<Pick<TestUserConfig, 'exclude' | 'tags'>> {
  const excluded = EXCLUDED_BY_MODE[mode];
  if (excluded === undefined) throw new Error(`--mode: "${mode}" is not a tier. Use integration or full.`);
  const slow = { name: 'slow', description: 'Runs only in `npm run test:full`.', timeout: SLOW_TIMEOUT_MS };
  return {
    exclude: [...defaultExclude, ...excluded],
    tags: [mode === 'full' ? slow : { ...slow, skip: true }],
  };
}

const UNIT_OPTIONS: TestUserConfig = {
  setupFiles: ['./proxy/testing/setup.ts'],
  restoreMocks: true,
  unstubEnvs: true,
  unstubGlobals: true,
  // Speeds up the processes and worker threads that tests start repeatedly.
  env: { NODE_COMPILE_CACHE: `${import.meta.dirname}/.cache/compiled` },
  // More workers than cores, because some tests wait for sockets and processes.
  maxWorkers: 4,
  testTimeout: TIMEOUT_MS,
  hookTimeout: TIMEOUT_MS,
  expect: EXPECT_OPTIONS,
};

const DAEMON_SETUP = './e2e/clusters/global-setup.ts';

/** These files take the longest. They start first to shorten the whole run. */
const LONG_RUNNING =
  /\.slow\.|\/(?:lxd|simulation)\.integration\.|\/transcripts(?:\/pages)?\.test\.ts$|\/(?:package|release|launcher|actions|disturbed-actions|outage|postgres-proxies|postgres-takeover)\.system\.ts$|\/(?:placement|rolling-maintenance|instance-monitoring)\/[^/]+\.system\.ts$/;

class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isLong = ({ moduleId }: TestSpecification): boolean => LONG_RUNNING.test(moduleId);
    // oxlint-disable-next-line unicorn/no-array-sort -- this is the sequencer's method, not Array.prototype.sort
    const sorted = await super.sort(files);
    return [...sorted.filter(isLong), ...sorted.filter((file) => !isLong(file))];
  }
}

export default defineConfig(({ mode }) => ({
  test: {
    sequence: { sequencer: LongFirst },
    projects: [
      {
        resolve: { tsconfigPaths: true },
        test: {
          name: 'unit',
          ...tierOf(mode),
          ...UNIT_OPTIONS,
          include: ['{web,proxy,bench,bin,e2e,packaging}/**/*.test.{ts,tsx}', '*.test.ts'],
          // Reloading modules for each file takes longer than the tests, so tests must clean up shared state.
          isolate: false,
        },
      },
      {
        test: {
          name: 'contract',
          ...tierOf(mode),
          globalSetup: mode === 'test' ? [] : [DAEMON_SETUP],
          include: ['e2e/**/*.contract.ts'],
          // These tests mostly wait for heartbeats.
          maxWorkers: 4,
          testTimeout: CLUSTER_TIMEOUT_MS,
          hookTimeout: CLUSTER_TIMEOUT_MS,
        },
      },
      {
        test: {
          name: 'system',
          ...tierOf(mode),
          include: ['e2e/**/*.system.ts'],
          globalSetup: [DAEMON_SETUP, './e2e/fixtures/build.ts'],
          // They run after the other projects, whose load would make real daemons miss heartbeats.
          sequence: { groupOrder: 1 },
          // These tests often wait for their clusters, but four at once overload two cores and miss deadlines.
          maxWorkers: 3,
          testTimeout: CLUSTER_TIMEOUT_MS,
          hookTimeout: CLUSTER_TIMEOUT_MS,
        },
      },
    ],
  },
}));
