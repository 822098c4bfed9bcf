import { existsSync } from 'node:fs';
import { defineConfig } from '@playwright/test';

/** The headless shell is faster, so it is preferred. */
const DEBIAN_CHROMIUM = ['/usr/bin/chromium-headless-shell', '/usr/bin/chromium'];

/** If undefined, Playwright uses its own browser. */
const executablePath = process.env['ROLLCALL_CHROMIUM'] ?? DEBIAN_CHROMIUM.find(existsSync);

/** Chromium's sandbox does not work as root, which is the default user in most containers. */
const rootFlags = process.getuid?.() === 0 ? ['--no-sandbox'] : [];

/** Disables background network traffic, which could affect tests. */
const offlineFlags = [
  '--disable-quic',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** These match file names and tags. The projects are the tiers of e2e/run.ts. */
const QUICK = /@quick/;
const SLOW = /\.slow\.e2e\.ts|@slow/;

export default defineConfig({
  globalSetup: './e2e/fixtures/build.ts',
  // Transforming the built server renderer again would take each worker 20 s.
  build: { external: ['**/dist/**'] },
  testDir: 'e2e/specs',
  testMatch: '**/*.e2e.ts',
  projects: [
    { name: 'quick', grep: QUICK },
    { name: 'integration', grepInvert: [QUICK, SLOW] },
    { name: 'slow', grep: SLOW },
  ],
  outputDir: 'test-results',
  fullyParallel: true,
  forbidOnly: process.env['CI'] !== undefined,
  retries: 0,
  workers: 3,
  // The timeouts only catch hangs. They are long so that tests pass on a busy machine.
  timeout: 120_000,
  expect: { timeout: 30_000 },
  use: {
    // Tracing takes as long as a short test. Add --trace on to debug a failure.
    screenshot: 'only-on-failure',
    // Animations use a lot of CPU without a GPU. Tests that need them override this option.
    contextOptions: { reducedMotion: 'reduce' },
    launchOptions: {
      args: [...offlineFlags, '--disable-gpu', '--no-first-run', ...rootFlags],
      ...(executablePath === undefined ? {} : { executablePath }),
    },
  },
});
