/**
 * Fails on high or critical advisories for production dependencies. Skipped if the registry is unreachable.
 * Part of `npm run check`.
 */

import { spawnSync } from 'node:child_process';
import { ROOT } from '../program.ts';

type Advisory = { severity: string; title: string; url: string };
/** A string in `via` names another package that has the advisory. */
type Report = { message?: string; vulnerabilities?: Record<string, { via: (Advisory | string)[] }> };

const args = 'audit --json --omit=dev --audit-level=high --fetch-retries=0 --fetch-timeout=10000';
const options = { cwd: ROOT, encoding: 'utf8', shell: process.platform === 'win32' } as const;
const { status, stdout } = spawnSync('npm', args.split(' '), options);
const { message, vulnerabilities }: Report = JSON.parse(stdout || '{}');

if (vulnerabilities === undefined) {
  process.stdout.write(
    `Skipped: advisories could not be fetched from the registry (${message ?? 'npm audit failed'}).\n`,
  );
} else {
  for (const [name, { via }] of Object.entries(vulnerabilities)) {
    for (const advisory of via) {
      if (typeof advisory === 'string') continue;
      const { severity, title, url } = advisory;
      const isGrave = severity === 'high' || severity === 'critical';
      process.stdout.write(`${isGrave ? 'FAILED: ' : ''}${name}: ${severity}: ${title}, ${url}\n`);
    }
  }
  process.exitCode = status ?? 1;
}
