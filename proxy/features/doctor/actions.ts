/** Checks the permissions of the actions certificate. */
import type { ClusterConfig } from '../../config/config.ts';
import { createLxdClient } from '../../lxd/client.ts';
import { mayMaintain, thoseWith, tryRights } from '../../lxd/read/rights.ts';
import { fetchServer } from '../../lxd/read/roll-call.ts';
import { within } from './collect.ts';
import { type Finding, about } from './finding.ts';
import type { Tools } from './tools.ts';

/** `origin` must be a reachable server of the cluster. */
export async function examineActions(
  { name, actions, serverFingerprint }: ClusterConfig,
  origin: string,
  { waiting, signal }: Pick<Tools, 'waiting' | 'signal'>,
): Promise<Finding[]> {
  if (actions === undefined) return [];
  const here = about(name, name);
  const client = createLxdClient({ ...actions, serverFingerprint });
  try {
    const server = await fetchServer(client, origin, { deadlineMs: waiting.answerMs, signal });
    if (!server.ok) {
      const what = `operators cannot run actions: ${server.error.message}`;
      return [
        here.problem(
          'actions',
          what,
          `enroll a new actions certificate: rollcall enroll --actions TOKEN --name ${name}`,
        ),
      ];
    }
    const rights = await within(waiting.listMs, tryRights(client, origin, server.value.value.apiExtensions));
    if (rights === null)
      return [here.note('actions', 'timed out checking the permissions of the actions certificate', null)];
    const what = `operators can change ${thoseWith('allowed', rights.writes).join(', ') || 'nothing'}`;
    if (mayMaintain(rights)) return [here.ok('actions', what)];
    const remedy = 'to evacuate members, use an unrestricted actions certificate (docs/actions.md)';
    return [here.warning('actions', what, remedy)];
  } finally {
    await client.close();
  }
}
