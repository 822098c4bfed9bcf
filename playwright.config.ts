import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { IS_CI } from './e2e/fixtures/ci.ts';
import { CHROMIUM_PATH } from './e2e/packages/chromium.ts';

/** Chromium's sandbox does not work as root, which is the default user in most containers. */
const rootFlags = process.getuid?.() === 0 ? ['--no-sandbox'] : [];

/** Disables background network traffic, which could affect tests. */
const offlineFlags = [
  '--disable-quic',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** These match file names and tags. */
const QUICK = /@quick/;
const SLOW = /\.slow\.e2e\.ts|@slow/;

export default defineConfig({
  globalSetup: './e2e/fixtures/build.ts',
  // Transforming the built server renderer again would take each worker 20 s.
  build: { external: ['**/dist/**'] },
  testDir: 'e2e/specs',
  testMatch: '**/*.e2e.ts',
  // A run empties the folders of its projects. With a folder each, a tier keeps the traces of the one before.
  projects: [
    { name: 'quick', grep: QUICK, outputDir: 'test-results/quick' },
    { name: 'integration', grepInvert: [QUICK, SLOW], outputDir: 'test-results/integration' },
    { name: 'slow', grep: SLOW, outputDir: 'test-results/slow' },
  ],
  reporter: [['list'], ['./e2e/fixtures/skip-reporter.ts']],
  fullyParallel: true,
  forbidOnly: IS_CI,
  retries: 0,
  // Each worker runs a browser, a proxy and simulated clusters.
  workers: Math.min(availableParallelism(), 3),
  // The timeouts only catch hangs. They are long so that tests pass on a busy machine.
  timeout: 120_000,
  expect: { timeout: 30_000 },
  use: {
    // A trace's filmstrip is costly without a GPU, and its DOM snapshots already show each step.
    trace: { mode: 'retain-on-failure', screenshots: false },
    screenshot: 'only-on-failure',
    // Animations use a lot of CPU without a GPU. Tests that need them override this option.
    contextOptions: { reducedMotion: 'reduce' },
    launchOptions: {
      args: [...offlineFlags, '--disable-gpu', '--no-first-run', ...rootFlags],
      ...(CHROMIUM_PATH === undefined ? {} : { executablePath: CHROMIUM_PATH }),
    },
  },
});
