import { existsSync } from 'node:fs';
import { defineConfig } from '@playwright/test';

/** The same browser; the first draws no windows, and is faster. */
const DEBIAN_CHROMIUM = ['/usr/bin/chromium-headless-shell', '/usr/bin/chromium'];

/** The browser to test in: the one asked for, else Debian's, else the one that Playwright installed. */
const executablePath = process.env['ROLLCALL_CHROMIUM'] ?? DEBIAN_CHROMIUM.find(existsSync);

/** Chromium refuses to sandbox itself when it runs as root, as it does in most containers. */
const asRoot = process.getuid?.() === 0 ? ['--no-sandbox'] : [];

/** Nothing in a test may depend on what the browser does on the network of its own accord. */
const quiet = [
  '--disable-quic',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** What `npm test` leaves out: files by their name, single tests by their tag. */
const SLOW = /\.slow\.e2e\.ts|@slow/;
/** It takes minutes, and has a worker of its own: begun last, it would keep all others waiting. */
const LONGEST = /wall-months\.slow\.e2e\.ts/;

export default defineConfig({
  globalSetup: './e2e/fixtures/build.ts',
  // What renders pages is built: to transform it once more takes each worker twenty seconds.
  build: { external: ['**/dist/**'] },
  testDir: 'e2e/specs',
  testMatch: '**/*.e2e.ts',
  projects: [
    { name: 'longest', testMatch: LONGEST },
    { name: 'daily', grepInvert: SLOW },
    { name: 'slow', grep: SLOW, testIgnore: LONGEST },
  ],
  outputDir: 'test-results',
  fullyParallel: true,
  forbidOnly: process.env['CI'] !== undefined,
  retries: 0,
  workers: 3,
  // They end what hangs, and never decide what is right: a busy machine takes as long as it takes.
  timeout: 600_000,
  expect: { timeout: 60_000 },
  use: {
    // A trace takes as long as a short test: for one that fails, add --trace on.
    screenshot: 'only-on-failure',
    // Without a graphics card the processor draws whatever moves, sixty times a second; tests of motion ask for it.
    contextOptions: { reducedMotion: 'reduce' },
    launchOptions: {
      timeout: 600_000,
      args: [...quiet, '--disable-gpu', '--no-first-run', ...asRoot],
      ...(executablePath === undefined ? {} : { executablePath }),
    },
  },
});
