// Runs the npm scripts in package.json. Unlike rollcall.mjs, it also installs the development dependencies.
import './follow-npm.mjs';
import { launch, packageFile } from './launch.mjs';

const [command, ...args] = process.argv.slice(2);

const proxy = ['--watch', '--watch-preserve-output', packageFile('proxy/main.ts'), 'start', ...args];
const vite = [packageFile('node_modules/vite/bin/vite.js')];

/** `test` and `check` run the build themselves, so that they can report a build error as one of their failures. */
const COMMANDS = {
  test: { builds: false, programs: [[packageFile('e2e/run.ts'), ...args]] },
  'test:full': { builds: false, programs: [[packageFile('e2e/run.ts'), '--full', ...args]] },
  simulate: { builds: false, programs: [[packageFile('e2e/simulation/main.ts'), ...args]] },
  check: { builds: false, programs: [[packageFile('bin/check/main.ts'), ...args]] },
  licences: { builds: false, programs: [[packageFile('bin/check/licenses.ts'), ...args]] },
  sbom: { builds: false, programs: [[packageFile('packaging/sbom.ts'), ...args]] },
  release: { builds: true, programs: [[packageFile('packaging/release.ts'), ...args]] },
  build: { builds: true, programs: [] },
  package: { dependencies: 'production', builds: true, programs: [] },
  dev: { builds: false, programs: [proxy, vite] },
};

if (Object.hasOwn(COMMANDS, command)) {
  process.exitCode = await launch({ dependencies: 'full', ...COMMANDS[command] });
} else {
  process.stderr.write(`Usage: node bin/npm-scripts.mjs ${Object.keys(COMMANDS).join(' | ')}\n`);
  process.exitCode = 2;
}
