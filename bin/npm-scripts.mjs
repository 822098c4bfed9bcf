// Runs the npm scripts in package.json. Unlike rollcall.mjs, it also installs the development dependencies.

import './follow-npm.mjs';
import { launch } from './launch.mjs';

const [command, ...args] = process.argv.slice(2);

const proxy = ['--watch', '--watch-preserve-output', 'proxy/main.ts', 'start', ...args];
const vite = ['node_modules/vite/bin/vite.js'];

const vitest = (...options) => ['node_modules/vitest/vitest.mjs', 'run', ...options, ...args];
const playwright = (...options) => [
  ['e2e/packages/install-chromium.ts'],
  ['node_modules/@playwright/test/cli.js', 'test', ...options],
];

/** Arguments are meant for Vitest, so the browser tests run only if there are none. */
const tier = (unit, browser) => ({
  programs: args.length === 0 ? [unit, ...browser] : [unit],
  inSequence: true,
  input: true,
});

/** The tests and `check` run the build themselves, so that they can report a build error as one of their failures. */
const COMMANDS = {
  test: tier(vitest(), playwright('--project=quick')),
  'test:integration': tier(vitest('--mode=integration'), playwright('--project=integration')),
  'test:full': tier(vitest('--mode=full'), playwright()),
  'test:browser': { programs: playwright(...args), inSequence: true },
  'test:install': { programs: [['e2e/packages/install.ts', ...args]] },
  simulate: { programs: [['e2e/simulation/main.ts', ...args]] },
  check: { programs: [['bin/check/main.ts', ...args]] },
  format: { programs: [['node_modules/oxfmt/bin/oxfmt', ...args]] },
  script: { builds: true, programs: [args], input: true },
  licenses: { programs: [['bin/check/licenses.ts', ...args]] },
  sbom: { programs: [['packaging/sbom.ts', ...args]] },
  release: { builds: true, bundlesNode: true, programs: [['packaging/release.ts', ...args]] },
  build: { builds: true, programs: [] },
  package: { dependencies: 'production', builds: true, programs: [] },
  dev: { programs: [proxy, vite] },
};

if (command === 'script' && args.length === 0) {
  process.stderr.write('Usage: npm run script -- FILE [ARGUMENT...]\n');
  process.exitCode = 2;
} else if (Object.hasOwn(COMMANDS, command)) {
  process.exitCode = await launch({ dependencies: 'full', ...COMMANDS[command] });
} else {
  process.stderr.write(`Usage: node bin/npm-scripts.mjs ${Object.keys(COMMANDS).join(' | ')}\n`);
  process.exitCode = 2;
}
