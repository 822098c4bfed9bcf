import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Ends what hangs; a test that is only slow, on a busy machine, never takes so long. */
const HANGS_MS = 180_000;
/** The same for one condition that a test waits for: less, so that it is told which. */
const WAITING = { poll: { timeout: 150_000, interval: 20 } };
/** The same for real clusters: an incident on one takes two minutes where nothing else runs. */
const CLUSTER_HANGS_MS = 900_000;

const alias = {
  '~wire': `${import.meta.dirname}/proxy/wire`,
  '~domain': `${import.meta.dirname}/proxy/domain`,
};

/** Files that take minutes. They start first, so that the run does not end with one of them alone. */
const LONG =
  /\.slow\.|\/(?:package|launcher|placement|actions|disturbed-actions|cluster|postgres-proxies)\.system\.ts$/;

class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isLong = ({ moduleId }: TestSpecification): boolean => LONG.test(moduleId);
    // oxlint-disable-next-line unicorn/no-array-sort -- this sorts no array: it is the sequencer's own method
    const sorted = await super.sort(files);
    return [...sorted.filter(isLong), ...sorted.filter((file) => !isLong(file))];
  }
}

export default defineConfig({
  test: {
    sequence: { sequencer: LongFirst },
    projects: [
      {
        resolve: { alias },
        test: {
          name: 'unit',
          setupFiles: ['./proxy/testing/seed.ts'],
          include: ['{web,proxy,bench,e2e}/**/*.test.{ts,tsx}', '*.test.ts'],
          // Loading the code anew for each file takes longer than the tests do; none may leave anything behind.
          isolate: false,
          // Processes and threads that tests start again and again compile their code once.
          env: { NODE_COMPILE_CACHE: `${import.meta.dirname}/.cache/compiled` },
          // Some wait for sockets and processes.
          maxWorkers: 4,
          testTimeout: HANGS_MS,
          hookTimeout: HANGS_MS,
          expect: WAITING,
        },
      },
      {
        resolve: { alias },
        test: {
          name: 'contract',
          include: ['e2e/**/*.contract.ts'],
          // They wait for heartbeats most of the time.
          maxWorkers: 4,
          testTimeout: CLUSTER_HANGS_MS,
          hookTimeout: CLUSTER_HANGS_MS,
        },
      },
      {
        resolve: { alias },
        test: {
          name: 'system',
          include: ['e2e/**/*.system.ts'],
          globalSetup: './e2e/fixtures/build.ts',
          // Each waits for its cluster more than half of the time.
          maxWorkers: 5,
          testTimeout: CLUSTER_HANGS_MS,
          hookTimeout: CLUSTER_HANGS_MS,
        },
      },
    ],
  },
});
