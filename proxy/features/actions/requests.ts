/** Defines the allowed write requests, and checks which actions a server supports. */

import * as z from 'zod/mini';
import type { WriteRequest } from '#core/cluster/calls.ts';
import { productName } from '#core/domain/members/member-status.ts';
import { rulesFor } from '#core/domain/placement/rules.ts';
import type { WriteMethod } from '#core/lxd/exchange.ts';
import { isName } from '#core/lxd/names.ts';
import type { ServerInfo } from '#core/lxd/read/cluster.ts';
import type { Action } from '#core/wire/action.ts';

export type ServerVersion = Pick<ServerInfo, 'product' | 'version' | 'apiExtensions'> &
  Partial<Pick<ServerInfo, 'clustered'>>;

export const SHUTDOWN_TIMEOUT_S = 60;

/** The config key in which an evacuation records the member that an instance came from. */
export const ORIGIN_KEY = 'volatile.evacuate.origin';

const text = z.string();
const texts = z.array(text);

/** Each `*` in `path` is replaced by one URL-encoded name. */
type Row<Body> = { method: WriteMethod; path: string; body: z.ZodMiniType<Body> };
const row = <Body>(method: WriteMethod, path: string, body: z.ZodMiniType<Body>): Row<Body> => ({
  method,
  path,
  body,
});
const NOTHING = z.undefined();

/** Every write request that an action can send. */
export const ALLOWED = {
  evacuate: row(
    'POST',
    'cluster/members/*/state',
    z.strictObject({
      action: z.literal('evacuate'),
      mode: z.exactOptional(z.enum(['stop', 'migrate', 'live-migrate', 'refresh-migrate'])),
    }),
  ),
  restore: row(
    'POST',
    'cluster/members/*/state',
    z.strictObject({ action: z.literal('restore'), mode: z.exactOptional(z.literal('skip')) }),
  ),
  editMember: row(
    'PUT',
    'cluster/members/*',
    z.strictObject({
      roles: texts,
      failure_domain: text,
      description: text,
      config: z.record(text, text),
      groups: texts,
    }),
  ),
  renameMember: row('POST', 'cluster/members/*', z.strictObject({ server_name: text })),
  removeMember: row('DELETE', 'cluster/members/*', NOTHING),
  removeDeadMember: row('DELETE', 'cluster/members/*?force=1', NOTHING),
  addMember: row('POST', 'cluster/members', z.strictObject({ server_name: text })),
  createGroup: row(
    'POST',
    'cluster/groups',
    z.strictObject({ name: text, description: text, members: texts }),
  ),
  // Use PUT, because on LXD 5.21 and Incus, PATCH fails unless the group has exactly one member.
  editGroup: row(
    'PUT',
    'cluster/groups/*',
    z.strictObject({ description: text, members: texts, config: z.exactOptional(z.record(text, text)) }),
  ),
  removeGroup: row('DELETE', 'cluster/groups/*', NOTHING),
  cancelOperation: row('DELETE', 'operations/*', NOTHING),
  acknowledgeWarning: row('PUT', 'warnings/*', z.strictObject({ status: z.literal('acknowledged') })),
  deleteWarning: row('DELETE', 'warnings/*', NOTHING),
  changeInstance: row(
    'PUT',
    'instances/*/state?project=*',
    z.strictObject({
      action: z.enum(['start', 'stop', 'restart', 'freeze', 'unfreeze']),
      timeout: z.literal(SHUTDOWN_TIMEOUT_S),
      force: z.boolean(),
    }),
  ),
  moveInstance: row(
    'POST',
    'instances/*?project=*&target=*',
    z.strictObject({ name: text, migration: z.literal(true) }),
  ),
  setOrigin: row(
    'PATCH',
    'instances/*?project=*',
    z.strictObject({ description: text, config: z.strictObject({ [ORIGIN_KEY]: text }) }),
  ),
};

/** Template tag for an API path. Interpolated names are URL-encoded. */
export const at = (parts: readonly string[], ...names: readonly string[]): string =>
  `/1.0/${parts.map((part, index) => part + encoded(names[index] ?? '')).join('')}`;

/** Like `encodeURIComponent`, but also encodes apostrophes, which URL parsers treat inconsistently. */
const encoded = (name: string): string => encodeURIComponent(name).replaceAll("'", '%27');

/** `names` has one entry for each `*` in the path. Throws if the body is not allowed. */
export function buildRequest<Body extends object | undefined>(
  { method, path, body }: Row<Body>,
  names: readonly string[],
  content: Body,
): WriteRequest {
  const json = body.parse(content);
  return { method, path: at(path.split('*'), ...names), ...(json === undefined ? {} : { json }) };
}

/** Returns the reason why this server does not support the action, or null if it does. */
export function notOffered(action: Action, server: ServerVersion): string | null {
  const invalid = namesIn(action).find((name) => !isName(name));
  if (invalid !== undefined) return `${JSON.stringify(invalid.slice(0, 80))} is not a valid name.`;
  if (server.clustered === false && ('member' in action || 'group' in action || 'to' in action))
    return 'This action needs a cluster, and the server is not clustered.';
  const missing = missingCapability(action, server);
  return missing === null ? null : `${productName(server)} ${server.version} cannot ${missing}.`;
}

const EVACUATION_MODE_EXTENSION = 'clustering_evacuation_mode';

const canRestoreWithoutInstances = (server: ServerVersion): boolean =>
  server.apiExtensions.has('clustering_restore_skip_mode') || rulesFor(server).restoreWithoutInstances;

/** Returns the action's options that cannot be changed, because this server does not support them. */
export function fixedIn({ kind }: Action, server: ServerVersion): string[] {
  if (kind === 'evacuate' && !server.apiExtensions.has(EVACUATION_MODE_EXTENSION)) return ['mode'];
  return kind === 'restore' && !canRestoreWithoutInstances(server) ? ['moveBack'] : [];
}

/**
 * Returns a phrase that completes the message "The server cannot ...", or null if the server supports the
 * action.
 */
function missingCapability(action: Action, server: ServerVersion): string | null {
  const unless = (extension: string, capability: string): string | null =>
    server.apiExtensions.has(extension) ? null : capability;
  switch (action.kind) {
    case 'evacuate':
      return action.mode === 'auto'
        ? unless('clustering_evacuation', 'evacuate members')
        : unless(EVACUATION_MODE_EXTENSION, 'override the evacuation mode of instances');
    case 'restore':
      if (action.moveBack) return unless('clustering_evacuation', 'restore members');
      return canRestoreWithoutInstances(server) ? null : 'restore a member without moving instances back';
    case 'create-group':
    case 'edit-group':
    case 'remove-group':
      return unless('clustering_groups', 'manage cluster groups');
    case 'acknowledge-warning':
    case 'delete-warning':
      return unless('warnings', 'manage warnings');
    default:
      return null;
  }
}

/** Returns the names in an action that are inserted into request paths. */
const namesIn = (action: Action): string[] => [
  ...('member' in action ? [action.member] : []),
  ...('group' in action ? [action.group] : []),
  ...('to' in action ? [action.to] : []),
  ...('instances' in action ? action.instances.flatMap(({ project, name }) => [project, name]) : []),
];
