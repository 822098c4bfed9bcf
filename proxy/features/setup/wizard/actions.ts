/** Plans the separate certificate for actions. */

import { labelsWithResult } from '#core/lxd/read/permissions.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { enrollActions } from '../enroll/enroll-actions.ts';
import { enrollActionsWithClient } from '../enroll/enroll-with-client.ts';
import type { Change } from './changes.ts';
import { type Setup, readOptionFile } from './context.ts';
import { ask } from './dialog.ts';
import { SetupError, orThrow } from './error.ts';
import { type Target, enrollRequest, enrolled, findEnrolled, parseTrustToken, progressIn } from './target.ts';

const QUESTION =
  'Let operators run actions, such as evacuating a member? This stores a key with write access.';

export async function planActions(setup: Setup, target: Target): Promise<Change[]> {
  const { given, dialog } = setup;
  const isConfigured = findEnrolled(setup, target)?.actions !== undefined;
  if (isConfigured && progressIn(setup, target, 'actions').read().pair === undefined) return [];
  const token = readOptionFile(setup, 'actions-token-file');
  const isWanted = isConfigured
    ? target.admin !== null
    : given.switches.has('actions') || token !== undefined || (await dialog.confirm(QUESTION, false));
  if (token === undefined && !isWanted) return [];
  const source =
    token === undefined && target.admin !== null
      ? target.admin
      : await ask(dialog, token, {
          message: 'Trust token for actions (see docs/actions.md)',
          flag: '--actions-token-file',
          isSecret: true,
          parse: (text) => parseTrustToken(text, 'actions'),
        });
  return [
    {
      target: 'cluster',
      description: 'Trust a separate certificate with write access, for actions',
      async apply() {
        const request = enrollRequest(setup, enrolled(setup, target).name);
        const { mayMaintain, rights } = orThrow(
          await ('client' in source
            ? enrollActionsWithClient(source.client, request)
            : enrollActions({ ...request, token: source.token })),
        );
        if (mayMaintain) return 'Enabled actions.';
        // A standalone server has no members to evacuate.
        if (labelsWithResult('allowed', rights.writes).includes('instances'))
          return 'Enabled actions on instances.';
        throw new SetupError(
          `the actions certificate can change neither members nor instances; run ${INVOCATION.command} doctor for details`,
        );
      },
    },
  ];
}
