/** Installs a missing Chromium where that is possible. Otherwise the browser tests say why they are skipped. */

import { untilInterrupted } from '#bin/program.ts';
import { APT_INSTALL, download, isRootOnDebian, run } from './apt.ts';
import { whyNoChromium } from './chromium.ts';
import { ALL_NEEDS } from './needs.ts';

if (whyNoChromium() !== undefined && isRootOnDebian()) {
  const packages = [...ALL_NEEDS.chromium.debianPackages, ...ALL_NEEDS.headlessShell.debianPackages];
  process.stdout.write(`Installing ${packages.join(', ')}\n`);
  if (await download(packages, untilInterrupted())) await run([...APT_INSTALL, ...packages]);
}
