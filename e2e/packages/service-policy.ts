/** Debian's packages start their services on installation, unless policy-rc.d forbids it. */

import { existsSync, lstatSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const POLICY = 'usr/sbin/policy-rc.d';
const SAVED_SUFFIX = '.before-rollcall';

/** Identifies this policy, and the one that the tests of 1.5.0 could leave behind. */
const MARKER = '# Tests bring up daemons of their own.';

/** The policy applies only with these variables, so it does no harm if the installer is killed. */
export const FORBIDDING_ENV = { ROLLCALL_INSTALLING: '1' };

const SCRIPT = `#!/bin/sh
${MARKER}
[ -z "$ROLLCALL_INSTALLING" ] || exit 101
[ ! -x "$0${SAVED_SUFFIX}" ] || exec "$0${SAVED_SUFFIX}" "$@"
`;

/** Unlike `existsSync`, this also finds a broken link, through which a write would create another file. */
const isTaken = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;

export function addPolicy(root: string): void {
  removePolicy(root);
  const policy = join(root, POLICY);
  const saved = policy + SAVED_SUFFIX;
  if (isTaken(saved))
    throw new Error(`${policy} and ${saved} both exist. Remove the one that you do not need.`);
  if (isTaken(policy)) renameSync(policy, saved);
  writeFileSync(policy, SCRIPT, { mode: 0o755 });
}

/** Restores the machine's own policy, if it had one. */
export function removePolicy(root: string): void {
  const policy = join(root, POLICY);
  const saved = policy + SAVED_SUFFIX;
  for (const path of [saved, policy])
    if (existsSync(path) && readFileSync(path, 'utf8').includes(MARKER)) rmSync(path);
  if (isTaken(saved) && !isTaken(policy)) renameSync(saved, policy);
}
