/** Checks the permissions of the actions certificate. */

import type { ClusterConfig } from '#core/config/config.ts';
import { scriptletUpdateAdvice } from '#core/domain/access/grant.ts';
import { shellArg } from '#core/domain/text/shell.ts';
import { createLxdClient } from '#core/lxd/client.ts';
import { fetchServer } from '#core/lxd/read/cluster.ts';
import { fetchGrant } from '#core/lxd/read/grant.ts';
import {
  isDeniedByScriptlet,
  mayMaintain,
  labelsWithResult,
  checkPermissions,
} from '#core/lxd/read/permissions.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { within } from './collect.ts';
import type { DoctorContext } from './context.ts';
import { type Finding, reporterFor } from './finding.ts';

/** `origin` must be a reachable server of the cluster. */
export async function examineActions(
  { key, name, actions, serverFingerprint }: ClusterConfig,
  origin: string,
  { timeouts, signal }: Pick<DoctorContext, 'timeouts' | 'signal'>,
): Promise<Finding[]> {
  if (actions === undefined) return [];
  const reporter = reporterFor(name, name);
  await using client = createLxdClient({ ...actions, serverFingerprint });
  const server = await fetchServer(client, origin, { deadlineMs: timeouts.responseMs, signal });
  if (!server.ok) {
    const what = `operators cannot run actions: ${server.error.message}`;
    return [
      reporter.problem(
        'actions',
        what,
        `remove the "actions" section and its files, then enroll a new actions certificate: ${INVOCATION.command} enroll --actions TOKEN --name ${shellArg(name, 'NAME')}`,
      ),
    ];
  }
  const rights = await within(
    timeouts.listMs,
    checkPermissions(client, origin, server.value.value.apiExtensions),
  );
  if (rights === null)
    return [reporter.note('actions', 'timed out checking the permissions of the actions certificate', null)];
  const what = `operators can change ${labelsWithResult('allowed', rights.writes).join(', ') || 'nothing'}`;
  if (mayMaintain(rights)) return [reporter.ok('actions', what)];
  const own = { fingerprint: client.clientFingerprint(), extensions: server.value.value.apiExtensions };
  const grant = await fetchGrant(client, origin, own, { deadlineMs: timeouts.responseMs, signal });
  if (grant.ok && isDeniedByScriptlet(rights, grant.value.value, own.extensions)) {
    const denied = 'operators cannot run actions: the authorization scriptlet denies the actions certificate';
    return [reporter.problem('actions', denied, scriptletUpdateAdvice(key, INVOCATION.command))];
  }
  const remedy = 'to evacuate members, use an unrestricted actions certificate (docs/actions.md)';
  return [reporter.warning('actions', what, remedy)];
}
