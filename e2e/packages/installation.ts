/** Installs packages without leaving their services running or enabled. */

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, parse } from 'node:path';
import { z } from 'zod';
import { APT_INSTALL, type Run } from './apt.ts';
import type { Requirement } from './needs.ts';
import { FORBIDDING_ENV, addPolicy, removePolicy } from './service-policy.ts';

export type Machine = { root: string; run: Run };

/** Exists during an installation. Afterward, nothing else would tell new units from the machine's own. */
const PENDING = 'var/lib/rollcall-test-install.json';
const Pending = z.object({ packages: z.array(z.string()), newUnits: z.array(z.string()) });
type Pending = z.infer<typeof Pending>;

const UNIT_PREFIXES = ['etc', 'lib', 'usr/lib', 'usr/local/lib'];

/** Returns whether it succeeded. After a failure, `finishInstallation` tries again. */
export function install(machine: Machine, { debianPackages, units = [] }: Requirement): Promise<boolean> {
  const newUnits = units.filter((unit) => !hasUnit(machine.root, unit));
  const pending: Pending = { packages: [...debianPackages], newUnits };
  writeFileSync(join(machine.root, PENDING), JSON.stringify(pending), { flush: true });
  return finishInstallation(machine);
}

/** Completes the pending installation, if there is one, and returns whether none is left. */
export async function finishInstallation({ root, run }: Machine): Promise<boolean> {
  const path = join(root, PENDING);
  try {
    if (!existsSync(path)) return true;
    const { packages, newUnits } = Pending.parse(JSON.parse(readFileSync(path, 'utf8')));
    addPolicy(root);
    const options = { env: FORBIDDING_ENV };
    // If dpkg was killed, apt refuses to run until this has.
    await run(['dpkg', '--configure', '--pending'], options);
    const isInstalled = await run([...APT_INSTALL, ...packages], options);
    const isDisabled = await disable({ root, run }, newUnits);
    if (isInstalled && isDisabled) rmSync(path);
    return isInstalled && isDisabled;
  } finally {
    removePolicy(root);
  }
}

async function disable({ root, run }: Machine, units: readonly string[]): Promise<boolean> {
  const installed = units.filter((unit) => hasUnit(root, unit));
  // Most containers have no systemd, and start nothing at boot.
  if (installed.length === 0 || !existsSync(join(root, 'bin/systemctl'))) return true;
  return run(['systemctl', 'disable', '--quiet', ...installed]);
}

function hasUnit(root: string, unit: string): boolean {
  return (
    UNIT_PREFIXES.some((prefix) => existsSync(join(root, prefix, 'systemd/system', unit))) ||
    existsSync(join(root, 'etc/init.d', parse(unit).name))
  );
}
