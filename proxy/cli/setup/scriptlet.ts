/** Runs the installer of `enroll --scriptlet`, which checks that the scriptlet is safe to install. */
import { delimiter, dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { scriptletCommand } from '../../domain/access/grant.ts';
import { type AdminClient, SNAP_DIRECTORIES } from '../../features/enroll/admin/client.ts';
import { readScriptlet } from '../../features/enroll/admin/installed-scriptlet.ts';
import { findProgram, runProgram, sudoUser } from '../../features/enroll/admin/program.ts';
import { scriptletOwner } from '../../features/enroll/scriptlet-source.ts';
import { prepareScriptlet } from '../../features/enroll/scriptlet.ts';
import type { Change } from './changes.ts';
import type { Setup } from './context.ts';
import { SetupError, orThrow } from './error.ts';
import { type Target, enrollRequest, enrolled } from './target.ts';

const installerFor = async (setup: Setup, target: Target): Promise<string> =>
  orThrow(await prepareScriptlet(enrollRequest(setup, enrolled(setup, target).name))).installer;

export const installScriptlet = (setup: Setup, target: Target, client: AdminClient): Change => ({
  target: 'cluster',
  description: 'Install the authorization scriptlet for the current trust store',
  async apply() {
    const program = findProgram(client.name, setup.env, SNAP_DIRECTORIES) ?? client.name;
    const remote = client.remote?.name ?? 'local';
    const invoker = client.remote && (await sudoUser(setup.env));
    const user =
      invoker && (await runProgram(program, ['info', '--', `${remote}:`], invoker)).ok
        ? invoker
        : { env: setup.env };
    const env = {
      ...user.env,
      PATH: [dirname(program), '/usr/bin', '/bin'].join(delimiter),
      INCUS_REMOTE: remote,
    };
    const installed = await runProgram('/bin/sh', ['-c', await installerFor(setup, target)], {
      ...user,
      env,
    });
    if (installed.ok) return 'Installed the authorization scriptlet.';
    const manual = `To run the installer yourself: ${scriptletCommand(enrolled(setup, target).key)}`;
    throw new SetupError(`the scriptlet's installer failed: ${installed.error}\n${manual}`);
  },
});

const trustRows = (source: string): Set<string> => new Set(source.match(/^ +"[\da-f]{64}":.*/gm));

/** Updates Rollcall's own scriptlet if the trust store has changed since it was installed. */
export async function planScriptletUpdate(
  setup: Setup,
  target: Target,
  client: AdminClient,
): Promise<Change[]> {
  const { source } = orThrow(await readScriptlet(client));
  if (scriptletOwner(source) === null) return [];
  const isCurrent = isDeepStrictEqual(trustRows(source), trustRows(await installerFor(setup, target)));
  return isCurrent ? [] : [installScriptlet(setup, target, client)];
}
