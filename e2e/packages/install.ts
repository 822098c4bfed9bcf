/** `npm run test:install`: installs the system packages of the tests. */

import { untilInterrupted } from '#bin/program.ts';
import { download, isRootOnDebian, run } from './apt.ts';
import { type Machine, finishInstallation, install } from './installation.ts';
import { ALL_NEEDS, INTEGRATION_NEEDS, type Requirement, isInstalled } from './needs.ts';

const USAGE = `Usage: npm run test:install [-- --full]

Installs the Debian packages for test:integration, or with --full those for test:full.`;
const UNFINISHED = 'The installation did not finish. Fix the error above, and run this command again.';

const print = (line: string): void => void process.stdout.write(`${line}\n`);

const argument = process.argv.slice(2).join(' ');
if (argument === '' || argument === '--full') {
  const failure = await installMissing(Object.values(argument === '' ? INTEGRATION_NEEDS : ALL_NEEDS));
  print(failure ?? 'The system packages of the tests are installed.');
  process.exitCode = failure === undefined ? 0 : 1;
} else {
  print(USAGE);
  process.exitCode = argument === '--help' ? 0 : 2;
}

/** Returns an error message, or undefined if everything is installed. */
async function installMissing(needs: readonly Requirement[]): Promise<string | undefined> {
  const findMissing = (): Requirement[] => needs.filter((need) => !isInstalled(need));
  const describeMissing = (remedy: string): string | undefined => {
    const packages = findMissing().flatMap(({ debianPackages }) => debianPackages);
    return packages.length === 0 ? undefined : `Not installed: ${packages.join(', ')}. ${remedy}`;
  };
  if (!isRootOnDebian())
    return describeMissing('Run this command as root on Debian, or install them yourself.');

  const machine: Machine = { root: '/', run };
  const signal = untilInterrupted();
  signal.addEventListener('abort', () => print('Stopping as soon as no package is half installed'));
  if (!(await finishInstallation(machine))) return UNFINISHED;
  // One at a time, so that a conflict with the machine's own software does not hold up the others.
  for (const need of findMissing()) {
    if (signal.aborted) break;
    print(`Installing ${need.debianPackages.join(', ')}`);
    if ((await download(need.debianPackages, signal)) && !(await install(machine, need))) return UNFINISHED;
  }
  return describeMissing('Fix any error above, and run this command again.');
}
