/** Runs the installer of `enroll --scriptlet`, which checks that the scriptlet is safe to install. */

import { isDeepStrictEqual } from 'node:util';
import type { AdminClient } from '../enroll/admin/client.ts';
import { readScriptlet } from '../enroll/admin/installed-scriptlet.ts';
import { hasCurrentRules, scriptletOwner } from '../enroll/scriptlet-source.ts';
import { installScriptletWithClient, prepareScriptlet } from '../enroll/scriptlet.ts';
import type { Change } from './changes.ts';
import type { Setup } from './context.ts';
import { orThrow } from './error.ts';
import { type Target, enrollRequest, enrolled } from './target.ts';

const installerFor = async (setup: Setup, target: Target): Promise<string> =>
  orThrow(await prepareScriptlet(enrollRequest(setup, enrolled(setup, target).name))).installer;

export const installScriptlet = (setup: Setup, target: Target, client: AdminClient): Change => ({
  target: 'cluster',
  description: 'Install the authorization scriptlet for the current trust store',
  async apply() {
    orThrow(await installScriptletWithClient(client, enrollRequest(setup, enrolled(setup, target).name)));
    return 'Installed the authorization scriptlet.';
  },
});

const trustRows = (source: string): Set<string> => new Set(source.match(/^ +"[\da-f]{64}":.*/gm));

/** Updates Rollcall's own scriptlet if its rules or the trust store have changed since it was installed. */
export async function planScriptletUpdate(
  setup: Setup,
  target: Target,
  client: AdminClient,
): Promise<Change[]> {
  const { source } = orThrow(await readScriptlet(client));
  if (scriptletOwner(source) === null) return [];
  const isCurrent =
    hasCurrentRules(source) &&
    isDeepStrictEqual(trustRows(source), trustRows(await installerFor(setup, target)));
  return isCurrent ? [] : [installScriptlet(setup, target, client)];
}
