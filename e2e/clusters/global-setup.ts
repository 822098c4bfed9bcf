/** Prepares a Vitest project that starts real daemons. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { ALL_NEEDS, type Need, whyMissing } from '../packages/needs.ts';
import { whyNoDaemons } from './privilege.ts';

const isRequired = (name: string): name is Need => name in ALL_NEEDS && name !== 'headlessShell';

// oxlint-disable-next-line import/no-default-export -- Vitest requires a default export
export default async function prepare({ name, vitest }: TestProject): Promise<void> {
  rmSync(join(import.meta.dirname, '../../test-results/daemons'), { recursive: true, force: true });
  const needs: Need[] = name === 'system' ? Object.keys(ALL_NEEDS).filter(isRequired) : ['lxd'];
  // Vitest counts skipped tests, but does not say why.
  for (const reason of [await whyNoDaemons(), whyMissing(...needs)])
    if (reason !== undefined) vitest.logger.warn(`Some ${name} tests are skipped: ${reason}`);
}
