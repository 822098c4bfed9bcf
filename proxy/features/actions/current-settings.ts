/** Reads the editable settings of a member or cluster group, with their ETag. */

import { z } from 'zod';
import { isAtLeast } from '#core/domain/is-at-least.ts';
import { stringMap, strings, text } from '#core/lxd/read/read.ts';
import { type Result, ok } from '#core/util/result.ts';
import type { Action, CurrentSettings } from '#core/wire/action.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { Acting } from './acting.ts';
import { type ServerVersion, at } from './requests.ts';

export type EditAction = Extract<Action, { kind: 'edit-member' | 'edit-group' }>;

const MemberSettings = z.object({
  roles: strings,
  failure_domain: text('default'),
  description: text(),
  config: stringMap,
  groups: strings,
});

const GroupSettings = z.object({
  description: text(),
  members: strings,
  /** Only Incus returns this field. */
  config: z.record(z.string(), z.string()).nullish(),
});

export async function readCurrentSettings(
  acting: Pick<Acting, 'readWithEtag'>,
  action: EditAction,
  server: ServerVersion,
): Promise<Result<CurrentSettings, Failure>> {
  if (action.kind === 'edit-member') {
    const member = await acting.readWithEtag(at`cluster/members/${action.member}`, MemberSettings);
    if (!member.ok) return member;
    return ok({ ...member.value.value, etag: member.value.etag, assignableRoles: assignableRoles(server) });
  }
  const group = await acting.readWithEtag(at`cluster/groups/${action.group}`, GroupSettings);
  if (!group.ok) return group;
  const { config, ...settings } = group.value.value;
  return ok({ ...settings, ...(config && { config }), etag: group.value.etag });
}

/** The roles that an operator can assign. The cluster assigns the database roles itself. */
export function assignableRoles({ product, version, apiExtensions }: ServerVersion): string[] {
  if (product === 'lxd') {
    const hasControlPlane = apiExtensions.has('clustering_control_plane') || isAtLeast(version, '6.8');
    return [hasControlPlane ? 'control-plane' : 'event-hub', 'ovn-chassis'];
  }
  // Incus added the `database-client` role in 6.18 and backported it to 6.0.6.
  const hasDatabaseClient =
    isAtLeast(version, '6.18') || (isAtLeast(version, '6.0.6') && !isAtLeast(version, '6.1'));
  return [...(hasDatabaseClient ? ['database-client'] : []), 'event-hub', 'ovn-chassis'];
}
