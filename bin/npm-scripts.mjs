// Runs the npm scripts in package.json. Unlike rollcall.mjs, it also installs the development dependencies.

import './follow-npm.mjs';
import { launch } from './launch.mjs';

const [command, ...args] = process.argv.slice(2);

const proxy = ['--watch', '--watch-preserve-output', 'proxy/main.ts', 'start', ...args];
const vite = ['node_modules/vite/bin/vite.js'];

/** `test` and `check` run the build themselves, so that they can report a build error as one of their failures. */
const COMMANDS = {
  test: { programs: [['e2e/run.ts', ...args]] },
  'test:integration': { programs: [['e2e/run.ts', '--integration', ...args]] },
  'test:full': { programs: [['e2e/run.ts', '--full', ...args]] },
  simulate: { programs: [['e2e/simulation/main.ts', ...args]] },
  check: { programs: [['bin/check/main.ts', ...args]] },
  licences: { programs: [['bin/check/licenses.ts', ...args]] },
  sbom: { programs: [['packaging/sbom.ts', ...args]] },
  release: { builds: true, bundlesNode: true, programs: [['packaging/release.ts', ...args]] },
  build: { builds: true, programs: [] },
  package: { dependencies: 'production', builds: true, programs: [] },
  dev: { programs: [proxy, vite] },
};

if (Object.hasOwn(COMMANDS, command)) {
  process.exitCode = await launch({ dependencies: 'full', ...COMMANDS[command] });
} else {
  process.stderr.write(`Usage: node bin/npm-scripts.mjs ${Object.keys(COMMANDS).join(' | ')}\n`);
  process.exitCode = 2;
}
