/** `npm run licenses [LOCKFILE]`: lists the licenses of all dependencies and fails if one is not allowed. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../program.ts';

/** Permissive licenses that require at most attribution. */
const ALLOWED = /^(?:0BSD|Apache-2\.0|BlueOak-1\.0\.0|BSD-[23]-Clause|ISC|MIT|MIT-0|Zlib)$/;

/** Allowed for these packages only. */
const EXCEPTIONS: Readonly<Record<string, RegExp>> = {
  // Used unmodified: one builds the CSS, and the other runs in tests.
  'MPL-2.0': /^(?:lightningcss(?:-[a-z0-9-]+)?|axe-core)@/,
  // The font license allows bundling with any program.
  'OFL-1.1': /^@fontsource-variable\/ibm-plex-sans@/,
};

/**
 * Evaluates an SPDX expression, where AND takes precedence over OR. Invalid expressions are rejected. `id` is
 * `package@version`.
 */
function isAllowed(license: string, id: string): boolean {
  const isListed = (name: string): boolean => ALLOWED.test(name) || EXCEPTIONS[name]?.test(id) === true;
  const judge = (text: string): boolean =>
    text.split(' OR ').some((option) => option.split(' AND ').every(isListed));
  // Reduces the innermost parentheses to an allowed license or an empty string.
  const simpler = license.replace(/\(([^()]*)\)/, (_, inner: string) => (judge(inner) ? 'MIT' : ''));
  return simpler === license ? judge(license) : isAllowed(simpler, id);
}

type Package = { version: string; license?: string; link?: boolean };
type Lock = { packages: Record<string, Package> };
const lock: Lock = JSON.parse(readFileSync(process.argv[2] ?? join(ROOT, 'package-lock.json'), 'utf8'));

/** Keyed by `package@version`. Workspace packages are excluded. */
const licenses = new Map<string, string>();
for (const [path, { version, license, link }] of Object.entries(lock.packages))
  if (path.includes('node_modules/') && link !== true)
    licenses.set(`${path.replace(/^.*node_modules\//, '')}@${version}`, license ?? 'no license');

for (const [license, group] of Map.groupBy(licenses, ([, each]) => each))
  process.stdout.write(`${license}: ${group.map(([id]) => id).join(', ')}\n`);
for (const [id, license] of licenses) {
  if (isAllowed(license, id)) continue;
  process.stderr.write(`FAILED: ${id}: ${license} is not on the list in bin/check/licenses.ts\n`);
  process.exitCode = 1;
}
